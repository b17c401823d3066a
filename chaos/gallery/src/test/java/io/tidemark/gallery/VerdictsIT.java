package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Finding;
import io.tidemark.chaos.exactlyonce.InjectedFaults;
import io.tidemark.chaos.exactlyonce.OpenQuestion;
import io.tidemark.requests.ClientFault;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a verdict accepts each correct application, and names the damage of each wrong one. */
@Tag("slow")
class VerdictsIT {
    private static final long FIRST_SEED = Long.getLong("io.tidemark.gallery.seed", 1);
    private static final int SEEDS = Integer.getInteger("io.tidemark.gallery.seeds", 1);
    private static final String FORMS = System.getProperty("io.tidemark.gallery.forms", "correct|wrong");
    private static final boolean GOES_ON = Boolean.getBoolean("io.tidemark.gallery.every.cause");
    static final boolean IS_SHORT = Boolean.getBoolean("io.tidemark.gallery.short");

    /** The pairs whose mistake does only one kind of damage, so that any other finding is false. */
    private static final Set<Pair> ONE_DAMAGE = Set.of(
            Pair.TRANSACTIONS,
            Pair.OFF_BY_ONE,
            Pair.OFFSETS_OUTSIDE_TRANSACTION,
            Pair.UNFENCED_TRANSACTION,
            Pair.READ_UNCOMMITTED,
            Pair.SECOND_LISTENER,
            Pair.UNCHECKED_FLUSH,
            Pair.UNORDERED_POOL);

    static Stream<Long> seeds() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).boxed();
    }

    static Stream<String> forms() {
        return Stream.of("correct", "wrong").filter(form -> form.matches(FORMS));
    }

    static Stream<Arguments> cases() {
        return seeds().flatMap(seed -> Pair.chosen()
                .flatMap(pair ->
                        faultsOf(pair).flatMap(fault -> forms().map(form -> Arguments.of(pair, fault, form, seed)))));
    }

    private static Stream<ClientFault> faultsOf(Pair pair) {
        return IS_SHORT
                ? Stream.of(ClientFault.values())
                        // BrokerOutageIT in chaos has the mistake for an outage.
                        .filter(fault -> fault != ClientFault.BROKER_OUTAGE && Pair.firstFor(fault) == pair)
                : Stream.of(pair.fault);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void verdictIsRight(Pair pair, ClientFault fault, String form, long seed) throws Exception {
        boolean hasMistake = form.equals("wrong");
        ExactlyOnceVerdict verdict = judge(
                pair,
                form,
                seed,
                "described",
                (cluster, database) ->
                        IS_SHORT ? pair.test(cluster, database).only(fault) : pair.test(cluster, database));

        if (hasMistake && KnownMiss.ALL.containsKey(pair) && verdict.conclusion() == Conclusion.HOLDS) {
            // It was put to the test all the same. KnownMissesIT shows that only the layout has hidden the mistake.
            assertThat(InjectedFaults.in(verdict)).as("%s", verdict).contains(fault);
            return;
        }
        String name = "%s, %s, seed %d".formatted(pair, form, seed);
        if (!hasMistake) {
            assertThat(verdict.conclusion()).as("%s: %s", name, verdict).isEqualTo(Conclusion.HOLDS);
        } else if (pair == Pair.RESET_TO_LATEST) {
            // If it skips every record of the new partition, it commits no offset there.
            assertThat(verdict.kinds())
                    .as("%s: %s", name, verdict)
                    .containsAnyOf(pair.damage, Finding.Kind.UNPROCESSED);
        } else if (ONE_DAMAGE.contains(pair)) {
            assertThat(verdict.kinds()).as("%s: %s", name, verdict).containsExactly(pair.damage);
            if (pair == Pair.UNFENCED_TRANSACTION) {
                assertThat(verdict.findings().get(0).evidence())
                        .anyMatch(line -> line.startsWith("appeared after") && line.contains("zombie"));
            }
        } else {
            assertThat(verdict.kinds()).as("%s: %s", name, verdict).contains(pair.damage);
        }
    }

    /** Judges two instances, prints one line, and keeps the report. */
    static ExactlyOnceVerdict judge(
            Pair pair, String form, long seed, String mode, BiFunction<Cluster, Database, ExactlyOnce> test)
            throws Exception {
        return judge(pair, form, seed, mode, Layout.USUAL, test);
    }

    static ExactlyOnceVerdict judge(
            Pair pair,
            String form,
            long seed,
            String mode,
            Layout layout,
            BiFunction<Cluster, Database, ExactlyOnce> test)
            throws Exception {
        long startNanos = System.nanoTime();
        // Each rebalance waits for a heartbeat. The interval of a share group is the broker's.
        Map<String, String> config = pair == Pair.SHARE_CONSUMER ? Map.of() : Map.of("heartbeat.interval.ms", "500");
        try (Database database = new Database();
                Cluster cluster =
                        pair.start(Cluster.builder().brokers(layout.brokers()).seed(seed), layout.partitions())) {
            ExactlyOnce chosen = test.apply(cluster, database);
            ExactlyOnceVerdict verdict = (GOES_ON ? chosen : chosen.stopAtFirstFinding())
                    .pipeline(
                            layout.instances(),
                            pair.application.pipeline(pair.ledgerUrl(database), form.equals("wrong"), config))
                    .verdict();
            Path reports = Files.createDirectories(Path.of("target", "verdicts"));
            Files.writeString(reports.resolve("%s-%s-%s-%d.txt".formatted(pair, form, mode, seed)), verdict.report());
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
            // One call, because printf would mix the lines of concurrent tests.
            System.out.println(pair + ", " + form + ", " + mode + ", seed " + seed + ": " + verdict.conclusion() + " "
                    + verdict.kinds()
                    + (verdict.questions().isEmpty()
                            ? ""
                            : " asks "
                                    + verdict.questions().stream()
                                            .map(OpenQuestion::difference)
                                            .toList())
                    + " after " + seconds + " s");
            return verdict;
        }
    }
}
