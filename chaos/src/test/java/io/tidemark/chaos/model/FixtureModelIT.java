package io.tidemark.chaos.model;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.files.ClusterFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs generated sequences, and prints those that fail as Java. Its system properties begin with {@code tidemark.model.}:
 *
 * <ul>
 *   <li>{@code from} and {@code sequences}: the first seed, and the number of seeds;
 *   <li>{@code parallel}: how many sequences run at a time;
 *   <li>{@code claims}: how many assertions on records, and how many on the cluster, are tried after a call;
 *   <li>{@code during}: the percentage of changes to a healthy cluster during which a fault is injected, by default 75;
 *   <li>{@code shrink}: how many failures are shrunk, each for about two minutes at most; 0 for none.
 * </ul>
 */
@Isolated
class FixtureModelIT {
    private static final int SEQUENCES = 120;
    private static final int LEAST_FOR_OVERLAPS = 50;
    private static final int SHRINK_RUNS = 60;
    private static final Duration SHRINK_TIME = Duration.ofMinutes(2);
    /** Below the range from which clusters and the system take ports. */
    private static final int FIRST_PORT = 6_000;

    private static final int PORTS_PER_CLUSTER = 10;

    private final Set<Operation> performed = ConcurrentHashMap.newKeySet();
    private final Queue<Map.Entry<Operation, Overlap.Type>> overlaps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger shrinksLeft = new AtomicInteger(Integer.getInteger("tidemark.model.shrink", 3));
    private final AtomicLong nextPorts = new AtomicLong(ProcessHandle.current().pid());

    @TempDir
    Path folder;

    private record Failure(Transcript transcript, Throwable cause) {
        String kind() {
            return cause.getClass().getSimpleName() + " at " + transcript.lastMethods();
        }

        @Override
        public String toString() {
            StringWriter trace = new StringWriter();
            cause.printStackTrace(new PrintWriter(trace));
            return kind() + "\n" + transcript + "\n" + trace;
        }
    }

    @Test
    @Tag("slow")
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void fixtureBehavesAsItsModel() throws Exception {
        long from = Long.getLong("tidemark.model.from", 1);
        int sequences = Integer.getInteger("tidemark.model.sequences", SEQUENCES);
        assertThat(sequences).as("tidemark.model.sequences").isPositive();
        List<Callable<Optional<String>>> seeds = LongStream.range(from, from + sequences)
                .<Callable<Optional<String>>>mapToObj(seed -> () -> failureOf(seed))
                .toList();
        List<String> failures = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("tidemark.model.parallel", 8));
        try {
            for (Future<Optional<String>> result : threads.invokeAll(seeds)) {
                result.get().ifPresent(failures::add);
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.println(overlaps.size() + " faults took effect during a call in " + sequences + " sequences: "
                + overlaps.stream().collect(groupingBy(Map.Entry::getValue, TreeMap::new, counting())) + " "
                + overlaps.stream().collect(groupingBy(Map.Entry::getKey, TreeMap::new, counting())));
        assertThat(failures)
                .withFailMessage(
                        "%s of %s sequences fail. Repeat one with -Dtidemark.model.from=SEED -Dtidemark.model.sequences=1%n%s",
                        failures.size(), sequences, String.join("\n", failures))
                .isEmpty();
        if (Overlaps.areOn() && sequences >= LEAST_FOR_OVERLAPS) {
            assertThat(overlaps)
                    .as("the faults that took effect during a call")
                    .hasSizeGreaterThanOrEqualTo(sequences / 10);
        }
        if (from == 1 && sequences >= SEQUENCES) {
            assertThat(performed).as("the operations that were not skipped").contains(Operation.values());
        }
    }

    private Optional<String> failureOf(long seed) {
        if (seed % 50 == 0) {
            System.out.println("Running seed " + seed);
        }
        Sequence sequence = Sequence.draw(seed);
        return run(sequence).map(first -> {
            System.out.println("Seed " + seed + ": " + first);
            return "Seed " + seed
                    + (shrinksLeft.getAndDecrement() > 0
                            ? ", shrunk: " + shrink(sequence, first)
                            : " is in the log: " + first.kind());
        });
    }

    private Failure shrink(Sequence sequence, Failure first) {
        AtomicReference<Failure> smallest = new AtomicReference<>(first);
        long deadlineNanos = System.nanoTime() + SHRINK_TIME.toNanos();
        sequence.shrink(
                candidate -> {
                    if (System.nanoTime() - deadlineNanos > 0) {
                        return false;
                    }
                    Optional<Failure> same =
                            run(candidate).filter(failure -> failure.kind().equals(first.kind()));
                    same.ifPresent(smallest::set);
                    return same.isPresent();
                },
                SHRINK_RUNS);
        return smallest.get();
    }

    private Optional<Failure> run(Sequence sequence) {
        Path saved = folder.resolve(UUID.randomUUID().toString());
        Trial trial = new Trial(sequence, sequence.shape().has(Shape.Option.FIXED_PORT) ? freePorts() : 0, saved);
        Throwable thrown = catchThrowable(trial::run);
        ClusterFiles.delete(saved);
        performed.addAll(trial.performed);
        overlaps.addAll(trial.overlaps);
        return Optional.ofNullable(thrown).map(cause -> new Failure(trial.transcript, cause));
    }

    /** Returns the first of some free ports in a row. */
    private int freePorts() {
        return IntStream.generate(() -> FIRST_PORT + PORTS_PER_CLUSTER * (int) (nextPorts.getAndIncrement() % 200))
                .limit(200)
                .filter(first ->
                        IntStream.range(first, first + PORTS_PER_CLUSTER).allMatch(FixtureModelIT::isFree))
                .findFirst()
                .orElseThrow();
    }

    private static boolean isFree(int port) {
        try (PortReservation reservation = PortReservation.reserve("127.0.0.1", port)) {
            return reservation.port() == port;
        } catch (IOException e) {
            return false;
        }
    }
}
