package io.tidemark.chaos.internal.replay.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.loop.Awaited.Pending;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Consumer;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Decision;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Facts;
import io.tidemark.chaos.internal.replay.loop.EndOfReplay.Stage;
import io.tidemark.chaos.internal.replay.loop.OneReplay.Purpose;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Has a test for each case in which a replay waits or ends. The patience is 60 s, and a replay without a fault takes no time. */
class EndOfReplayTest {
    private static final Target ORDERS = new Target(Target.Kind.TABLE, "orders");
    private static final List<Difference> OTHER_VALUE =
            List.of(new Difference(ORDERS, Guarantee.CHANGED, Difference.Form.OTHER_VALUE, ""));

    enum Output {
        EXPECTED,
        SURPLUS,
        LACKING,
        PENDING;

        Awaited awaited() {
            return switch (this) {
                case EXPECTED -> Awaited.NOTHING;
                case SURPLUS -> new Awaited(OTHER_VALUE, Pending.NOTHING, Set.of(ORDERS));
                case LACKING -> new Awaited(OTHER_VALUE, Pending.NOTHING);
                case PENDING -> new Awaited(OTHER_VALUE, Pending.UNFINISHED_ROW);
            };
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # purpose,      stage,                 restarted, committed, output,   consumer, known, wait,   decision
            CONTROL,        WITHOUT_FAULT,         false,     true,      EXPECTED, POLLS,    false, 150,    RESTART
            CONTROL,        WITHOUT_FAULT,         true,      true,      EXPECTED, POLLS,    false, 1000,   END
            USUAL,          WITHOUT_FAULT,         false,     true,      EXPECTED, POLLS,    false, 150,    END
            FIRST,          WITHOUT_FAULT,         false,     true,      EXPECTED, POLLS,    true,  150,    END
            OTHER_INPUT,    WITHOUT_FAULT,         false,     true,      EXPECTED, POLLS,    false, 1000,   END
            FIRST,          WITHOUT_FAULT,         false,     true,      EXPECTED, POLLS,    false, 10000,  END
            FIRST,          WITHOUT_FAULT,         false,     false,     PENDING,  POLLS,    false, 10000,  END
            USUAL,          WITHOUT_FAULT,         false,     false,     PENDING,  POLLS,    false, 61000,  END
            FIRST,          WITHOUT_FAULT,         false,     false,     PENDING,  IS_BUSY,  false, 183000, END
            FURTHER_RECORD, BEFORE_FURTHER_RECORD, false,     false,     LACKING,  POLLS,    false, 1000,   SEND_FURTHER_RECORD
            FURTHER_RECORD, BEFORE_FURTHER_RECORD, false,     false,     LACKING,  IS_BUSY,  false, 61000,  SEND_FURTHER_RECORD
            USUAL,          AFTER_FAULT,           false,     true,      EXPECTED, POLLS,    false, 150,    END
            USUAL,          AFTER_FAULT,           false,     true,      SURPLUS,  POLLS,    false, 1000,   END
            USUAL,          AFTER_FAULT,           false,     false,     PENDING,  IS_GONE,  false, 1000,   RESTART
            USUAL,          AFTER_FAULT,           false,     true,      LACKING,  POLLS,    false, 1000,   RESTART
            USUAL,          AFTER_FAULT,           true,      true,      LACKING,  POLLS,    false, 1000,   END
            USUAL,          AFTER_FAULT,           false,     true,      PENDING,  POLLS,    false, 61000,  RESTART
            USUAL,          AFTER_FAULT,           false,     false,     SURPLUS,  POLLS,    false, 61000,  RESTART
            USUAL,          AFTER_FAULT,           true,      true,      PENDING,  POLLS,    true,  1000,   END
            """)
    void silentReplayWaitsExactlyAsLongAsTheManualSays(
            Purpose purpose,
            Stage stage,
            boolean hasRestarted,
            boolean isCommitted,
            Output output,
            Consumer consumer,
            boolean isKnown,
            long waitMs,
            Decision decision) {
        LongFunction<Decision> after = ms -> EndOfReplay.decide(
                new Facts(
                        purpose, stage, hasRestarted, isCommitted, output.awaited(), consumer, isKnown, false, ms, ms),
                new LearnedWaits(60_000));

        assertThat(after.apply(waitMs - 1)).isEqualTo(Decision.WAIT);
        assertThat(after.apply(waitMs)).isEqualTo(decision);
    }
}
