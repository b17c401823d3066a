package io.tidemark.internal.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReplayNoticeTest {
    @Test
    void onlyARunWithoutThePlatformIsWarned() {
        StackTraceElement[] ofJUnit4 = {new StackTraceElement("org.junit.runners.ParentRunner", "run", null, 1)};

        assertThat(ReplayNotice.of(List.<StackTraceElement[]>of(ofJUnit4)))
                .get()
                .asString()
                .contains("replayed nothing", "JUnit Jupiter");
        assertThat(ReplayNotice.of(Thread.getAllStackTraces().values())).isEmpty();
    }
}
