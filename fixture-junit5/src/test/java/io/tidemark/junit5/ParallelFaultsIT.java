package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Chaos;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A failure names the tests whose faults may have caused it. */
class ParallelFaultsIT {
    private static final String WARNING = "This test ran in parallel with ";

    private static String evidenceOf(Class<?> tests) {
        InnerRun run = InnerRun.inParallel(tests);
        run.ended(1, 1, 0);
        return run.failure().getSuppressed()[0].getMessage();
    }

    @Test
    void namesTheOtherTestAndItsFault() {
        assertThat(evidenceOf(WithFault.class)).contains(WARNING + "[WithFault.passes]", "[Broker 1 was killed.]");
    }

    @Test
    void saysNothingWithoutAFault() {
        assertThat(evidenceOf(WithoutFault.class)).doesNotContain(WARNING);
    }

    @KafkaCluster
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    @Execution(ExecutionMode.CONCURRENT)
    static class WithoutFault {
        private final CyclicBarrier bothRun = new CyclicBarrier(2);

        void inject(Chaos chaos) {}

        @Test
        void passes(Chaos chaos) throws Exception {
            inject(chaos);
            bothRun.await(1, TimeUnit.MINUTES);
        }

        @Test
        void fails() throws Exception {
            bothRun.await(1, TimeUnit.MINUTES);
            throw new AssertionError();
        }
    }

    static class WithFault extends WithoutFault {
        @Override
        void inject(Chaos chaos) {
            chaos.kill(1);
        }
    }
}
