package io.tidemark.chaos.model;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.network.PortReservation;
import io.tidemark.internal.content.files.ClusterFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs generated sequences, and prints those that fail as Java. One kind has all calls of the fixture. The other has applications that
 * the test steps, so that it knows what each assertion must say about them. The system properties begin with {@code io.tidemark.model.}:
 *
 * <ul>
 *   <li>{@code from} and {@code sequences}: the first seed, and the number of seeds;
 *   <li>{@code with}: names of {@link Operation}s, separated by commas; seeds that draw none of them are left out;
 *   <li>{@code parallel}: how many sequences run at a time;
 *   <li>{@code claims}: how many assertions on records, and how many on the cluster, are tried after a call;
 *   <li>{@code during}: the percentage of changes to a healthy cluster during which a fault is injected, by default 75;
 *   <li>{@code shrink}: how many failures are shrunk, each for about two minutes at most; 0 for none.
 * </ul>
 */
@Isolated
class FixtureModelIT {
    private static final int SEQUENCES = 120;
    private static final int WITH_APPLICATIONS = 60;
    private static final int LEAST_FOR_OVERLAPS = 50;
    private static final long MOST_SEEDS_PER_SEQUENCE = 1_000;
    private static final int SHRINK_RUNS = 60;
    private static final Duration SHRINK_TIME = Duration.ofMinutes(2);
    /** Below the range from which clusters and the system take ports. */
    private static final int FIRST_PORT = 6_000;

    private static final int PORTS_PER_CLUSTER = 10;

    private static final Tally tally = new Tally();
    /** How many of the two kinds of sequences have passed with their usual seeds. */
    private static final AtomicInteger fullRuns = new AtomicInteger();

    private final Queue<Operation> performed = new ConcurrentLinkedQueue<>();
    /** The seeds that have reached each trap. */
    private final Map<Trap, Set<Long>> traps = new ConcurrentSkipListMap<>();

    private final Queue<Map.Entry<Operation, Overlap.Type>> overlaps = new ConcurrentLinkedQueue<>();
    private final AtomicInteger shrinksLeft = new AtomicInteger(Integer.getInteger("io.tidemark.model.shrink", 3));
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
            return kind() + ": " + cause.getMessage() + "\n" + transcript + "\n" + trace;
        }
    }

    @Test
    @Tag("slow")
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void fixtureBehavesAsItsModel() throws Exception {
        int sequences = runSeeds("fixtureBehavesAsItsModel", Sequence::draw, SEQUENCES, false);
        System.out.println(overlaps.size() + " faults took effect during a call in " + sequences + " sequences: "
                + overlaps.stream().collect(groupingBy(Map.Entry::getValue, TreeMap::new, counting())) + " "
                + overlaps.stream().collect(groupingBy(Map.Entry::getKey, TreeMap::new, counting())));
        if (Overlaps.areOn() && sequences >= LEAST_FOR_OVERLAPS) {
            assertThat(overlaps)
                    .as("the faults that took effect during a call")
                    .hasSizeGreaterThanOrEqualTo(sequences / 10);
        }
    }

    @Test
    @Tag("slow")
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void assertionsTellTheTruthAboutApplications() throws Exception {
        runSeeds("assertionsTellTheTruthAboutApplications", Sequence::drawWithApplications, WITH_APPLICATIONS, true);
        traps.forEach((trap, seeds) -> System.out.println(trap + " in " + seeds.size() + " sequences, such as "
                + seeds.stream().limit(5).toList()));
        if (hasUsualSeeds(WITH_APPLICATIONS)) {
            for (Trap trap : Trap.values()) {
                assertThat(traps.getOrDefault(trap, Set.of()))
                        .as("the seeds that reach %s", trap)
                        .contains(trap.seed);
            }
        }
    }

    @AfterAll
    static void everyAssertionHasATrueAndAFalseClaim() {
        if (fullRuns.get() == 2) {
            assertThat(tally.missing())
                    .as("the claims that no sequence has checked")
                    .isEmpty();
        }
    }

    /** Returns the number of sequences. */
    private int runSeeds(String test, LongFunction<Sequence> draw, int usual, boolean hasApplications)
            throws Exception {
        long from = Long.getLong("io.tidemark.model.from", 1);
        int sequences = Integer.getInteger("io.tidemark.model.sequences", usual);
        assertThat(sequences).as("io.tidemark.model.sequences").isPositive();
        List<Operation> wanted = wantedOperations();
        List<Sequence> drawn = LongStream.range(from, from + sequences * MOST_SEEDS_PER_SEQUENCE)
                .mapToObj(draw)
                .filter(sequence -> wanted.isEmpty()
                        || sequence.calls().stream().anyMatch(call -> wanted.contains(call.operation())))
                .limit(sequences)
                .toList();
        assertThat(drawn.size()).as("the sequences with one of %s", wanted).isEqualTo(sequences);
        runAll(
                drawn,
                "Repeat one with -Dit.test=FixtureModelIT#" + test
                        + " -Dio.tidemark.model.from=SEED -Dio.tidemark.model.sequences=1");
        wanted.forEach(operation -> System.out.println(
                operation + " was performed in " + Collections.frequency(performed, operation) + " sequences"));
        if (hasUsualSeeds(usual)) {
            assertThat(performed)
                    .as("the operations that were not skipped")
                    .containsAll(Stream.of(Operation.values())
                            .filter(operation -> operation.phase().isOfApplications() == hasApplications)
                            .toList());
            fullRuns.incrementAndGet();
        }
        return sequences;
    }

    private static List<Operation> wantedOperations() {
        return Stream.of(System.getProperty("io.tidemark.model.with", "").split(",", -1))
                .filter(name -> !name.isEmpty())
                .map(Operation::valueOf)
                .toList();
    }

    private static boolean hasUsualSeeds(int usual) {
        return wantedOperations().isEmpty()
                && Long.getLong("io.tidemark.model.from", 1) == 1
                && Integer.getInteger("io.tidemark.model.sequences", usual) >= usual;
    }

    private void runAll(List<Sequence> sequences, String advice) throws Exception {
        List<Callable<Optional<String>>> runs = sequences.stream()
                .<Callable<Optional<String>>>map(sequence -> () -> failureOf(sequence))
                .toList();
        List<String> failures = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("io.tidemark.model.parallel", 8));
        try {
            for (Future<Optional<String>> result : threads.invokeAll(runs)) {
                result.get().ifPresent(failures::add);
            }
        } finally {
            threads.shutdownNow();
        }
        System.out.println(tally);
        assertThat(failures)
                .withFailMessage(
                        "%s of %s sequences fail: %s%n%s%n%s",
                        failures.size(),
                        sequences.size(),
                        failures.stream()
                                .flatMap(failure -> failure.lines().limit(1))
                                .toList(),
                        advice,
                        String.join("\n", failures))
                .isEmpty();
    }

    private Optional<String> failureOf(Sequence sequence) {
        long seed = sequence.seed();
        if (seed % 50 == 0) {
            System.out.println("Running seed " + seed);
        }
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
        Trial trial =
                new Trial(sequence, sequence.shape().has(Shape.Option.FIXED_PORT) ? freePorts() : 0, saved, tally);
        Throwable thrown = catchThrowable(trial::run);
        ClusterFiles.delete(saved);
        performed.addAll(trial.performed);
        trial.traps.forEach(trap -> traps.computeIfAbsent(trap, key -> new ConcurrentSkipListSet<>())
                .add(sequence.seed()));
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
