package io.tidemark.internal.observe.quiet;

import java.util.List;
import java.util.stream.Collectors;

/** The reasons of a refusal by {@code whenProcessed} as values. The failed assertion has it among its suppressed exceptions. */
public final class NotProcessed extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Obstacle> obstacles;

    public NotProcessed(List<Obstacle> obstacles) {
        super(
                obstacles.stream()
                        .map(obstacle -> obstacle.kind() + " " + obstacle.subject())
                        .distinct()
                        .collect(Collectors.joining(", ")),
                null,
                false,
                false);
        this.obstacles = List.copyOf(obstacles);
    }

    public List<Obstacle> obstacles() {
        return obstacles;
    }
}
