package io.tidemark.assertions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.assertions.AwaitedInput.Gaps;
import io.tidemark.internal.observe.quiet.Obstacle;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AwaitedInputTest {
    private final AtomicBoolean isProven = new AtomicBoolean();

    @Test
    void workThatAFurtherGroupCausesAfterTheProofIsAwaitedButNoFailure() {
        assertThat(verdictOn(Weight.BESIDE)).isInstanceOf(Verdict.MetSoFar.class);
        assertThat(verdictOn(Weight.BETWEEN)).isInstanceOf(Verdict.NotYet.class);
        assertThat(verdictOn(Weight.IN_PROGRESS)).isInstanceOf(Verdict.MetSoFar.class);
        assertThat(verdictOn(Weight.BETWEEN)).isInstanceOf(Verdict.MetSoFar.class);
    }

    private Verdict verdictOn(Weight weight) {
        Obstacle obstacle = new Obstacle(Obstacle.Kind.UNFINISHED, "audit", "has not finished", weight);
        return AwaitedInput.judge(new Gaps(List.of(obstacle), "bills", false), Weight.IN_PROGRESS, isProven);
    }
}
