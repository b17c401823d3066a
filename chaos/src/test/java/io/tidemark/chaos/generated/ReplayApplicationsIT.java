package io.tidemark.chaos.generated;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Replays generated shops with a real cluster, H2 and HTTP. {@code -Dio.tidemark.judge.from} and {@code -Dio.tidemark.judge.seeds} choose
 * other seeds, as {@code .ci/soak replay-applications} does.
 */
@Tag("long")
class ReplayApplicationsIT {
    /** They mostly wait. */
    private static final int AT_A_TIME = Integer.getInteger("io.tidemark.judge.threads", 3);

    @Test
    void reportEqualsTheTruthInEachPlace() throws InterruptedException {
        Map<Guarantee, Integer> places =
                Seeds.checkReplays("replay-applications", Seeds.chosenOr(LongStream.of(2, 3, 59)), AT_A_TIME, seed -> {
                    try (DatabaseServer server = new DatabaseServer(DatabaseServer.Product.H2, 1)) {
                        return RealShop.replay(seed, server);
                    }
                });

        if (Long.getLong("io.tidemark.judge.from") == null) {
            assertThat(places.keySet())
                    .as("the true guarantees, of which one must show that a fault has done harm")
                    .anyMatch(guarantee -> guarantee != Guarantee.EXACTLY_ONCE && guarantee != Guarantee.NOT_SEEN);
        }
    }
}
