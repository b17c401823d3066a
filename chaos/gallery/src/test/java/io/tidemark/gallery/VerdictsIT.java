package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the default verdict accepts each correct application, and names the damage of each wrong one. */
class VerdictsIT {
    private static final long FIRST_SEED = Long.getLong("tidemark.gallery.seed", 1);
    private static final int SEEDS = Integer.getInteger("tidemark.gallery.seeds", 1);
    private static final String PAIRS = System.getProperty("tidemark.gallery.pairs", ".*");

    static Stream<Arguments> cases() {
        return LongStream.range(FIRST_SEED, FIRST_SEED + SEEDS).boxed().flatMap(seed -> Stream.of(Pair.values())
                .filter(pair -> pair.name().matches(PAIRS))
                .flatMap(pair -> Stream.of(Arguments.of(pair, false, seed), Arguments.of(pair, true, seed))));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void verdictIsRight(Pair pair, boolean hasMistake, long seed) throws Exception {
        // Each rebalance waits for a heartbeat. The interval of a share group is the broker's.
        Map<String, String> config = pair == Pair.SHARE_CONSUMER ? Map.of() : Map.of("heartbeat.interval.ms", "500");
        long startNanos = System.nanoTime();
        try (Database database = new Database();
                Cluster cluster = pair.start(Cluster.builder().brokers(2).seed(seed), 2)) {
            ExactlyOnceVerdict verdict = pair.test(cluster, database)
                    .pipeline(2, pair.application.pipeline(database.url(), hasMistake, config))
                    .verdict();

            String name = "%s, %s, seed %d".formatted(pair, hasMistake ? "wrong" : "correct", seed);
            System.out.printf(
                    "%s: %s %s after %d kills and %d s%n",
                    name,
                    verdict.conclusion(),
                    verdict.kinds(),
                    verdict.kills(),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
            if (hasMistake) {
                assertThat(verdict.kinds()).as("%s: %s", name, verdict).contains(pair.damage);
            } else {
                assertThat(verdict.conclusion()).as("%s: %s", name, verdict).isEqualTo(Conclusion.HOLDS);
            }
        }
    }
}
