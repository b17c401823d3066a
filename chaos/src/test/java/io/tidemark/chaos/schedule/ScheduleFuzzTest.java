package io.tidemark.chaos.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.rules.FuzzInputs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A text is refused with its line, or is a schedule that can be judged and whose own text gives it again. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class ScheduleFuzzTest {
    public static void fuzzerTestOneInput(byte[] input) {
        Schedule schedule;
        try {
            schedule = Schedule.parse(new String(input, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            assertThat(e.getMessage()).startsWith("Line ");
            return;
        }
        assertThat(Schedule.parse(schedule.toString())).isEqualTo(schedule);
        schedule.steps().forEach(Schedule.Step::nodes);
        schedule.stepsBeyondSurvivable();
    }

    private static List<byte[]> examples() throws IOException {
        try (InputStream in = ScheduleFuzzTest.class.getResourceAsStream("/released/schedule-2053e3af.txt")) {
            String released = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return Stream.concat(Stream.of(released), released.lines())
                    .map(text -> text.getBytes(StandardCharsets.UTF_8))
                    .toList();
        }
    }

    @Test
    void readsAScheduleAsEditorsSaveIt() {
        assertThat(Schedule.parse("\uFEFFat  200 ms\tkill 2\u00A0\r# then\r\n\rat\u00A0300 ms cut 1   2"))
                .hasToString("at 200 ms kill 2\nat 300 ms cut 1 2\n");
    }

    @Test
    void longLinesNeedNoDeepStack() {
        fuzzerTestOneInput(("at 1 ms kill" + " 1".repeat(50_000)).getBytes(StandardCharsets.UTF_8));
        assertThat(ArgumentType.GROUPS.fits("1" + ",1".repeat(50_000) + "/2".repeat(50_000)))
                .isTrue();
    }

    @Test
    void passesItsExamplesAndFindings() throws Exception {
        FuzzInputs.replay(ScheduleFuzzTest.class, ScheduleFuzzTest::fuzzerTestOneInput, examples());
    }
}
