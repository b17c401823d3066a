package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.junit5.Replay;
import org.junit.jupiter.api.Test;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;

class UnreplayedAnnotationTest {
    public static class OfTestNg {
        @org.testng.annotations.Test
        public void plain() {}

        @org.testng.annotations.Test
        @Replay
        public void replayed() {}
    }

    @Test
    void aTestOfTestNgThatAsksForAReplayFails() {
        TestListenerAdapter results = new TestListenerAdapter();
        TestNG testNg = new TestNG(false);
        testNg.setVerbose(0);
        testNg.setTestClasses(new Class<?>[] {OfTestNg.class});
        testNg.addListener(results);

        testNg.run();

        assertThat(results.getPassedTests()).hasSize(1);
        assertThat(results.getFailedTests())
                .singleElement()
                .satisfies(result -> assertThat(result.getThrowable())
                        .hasMessageStartingWith("@Replay works only in a test of JUnit Jupiter"));
    }
}
