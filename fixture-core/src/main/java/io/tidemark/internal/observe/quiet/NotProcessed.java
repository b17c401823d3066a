package io.tidemark.internal.observe.quiet;

import io.tidemark.internal.support.text.Listing;
import io.tidemark.internal.support.text.RecordText;
import java.util.List;

/** The reasons of a refusal by {@code whenProcessed} as values. The failed assertion has it among its suppressed exceptions. */
public final class NotProcessed extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int MOST_SHOWN = 10;

    private final transient List<Obstacle> obstacles;

    public NotProcessed(List<Obstacle> obstacles) {
        super(
                Listing.of(
                        obstacles.stream()
                                .map(obstacle -> obstacle.kind() + " " + RecordText.line(obstacle.subject()))
                                .distinct()
                                .toList(),
                        MOST_SHOWN),
                null,
                false,
                false);
        this.obstacles = List.copyOf(obstacles);
    }

    public List<Obstacle> obstacles() {
        return obstacles;
    }
}
