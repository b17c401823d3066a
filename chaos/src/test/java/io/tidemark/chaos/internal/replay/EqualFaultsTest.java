package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EqualFaultsTest {
    private static final Step PAYMENT = new Step(0, Role.SERVICE, "insert payment", "db", false);
    private static final Step OUTBOX = new Step(0, Role.SERVICE, "insert outbox", "db", false);
    private static final Step COMMIT = new Step(0, Role.SERVICE, "commit", "db", false, true);
    private static final Step MAIL = new Step(0, Role.SERVICE, "POST /mails", "mail", false);

    private final EqualFaults faults = new EqualFaults();

    private static WorkCycle cycle(Step... steps) {
        return new WorkCycle(List.of(steps), Set.of(), Set.of(), WorkCycle.Membership.CLASSIC, Set.of());
    }

    private Optional<String> equalOfKillAfter(Step step, WorkCycle cycle) {
        return faults.equalOf(new Trial(StepFaults.kill(true), step, null, ""), cycle, true);
    }

    @Test
    void killsAreOneOnlyWhenTheLastWasRolledBack() {
        WorkCycle cycle = cycle(PAYMENT, OUTBOX, COMMIT);
        assertThat(equalOfKillAfter(PAYMENT, cycle)).isEmpty();

        faults.onRolledBack(OUTBOX, cycle);

        assertThat(equalOfKillAfter(PAYMENT, cycle)).contains("a kill after insert outbox");
        assertThat(equalOfKillAfter(OUTBOX, cycle)).isEmpty();
        assertThat(equalOfKillAfter(COMMIT, cycle)).isEmpty();
    }

    @Test
    void requestWithinATransactionSeparatesItsKills() {
        WorkCycle cycle = cycle(PAYMENT, MAIL, OUTBOX, COMMIT);
        faults.onRolledBack(OUTBOX, cycle);

        assertThat(cycle.steps()).allMatch(step -> equalOfKillAfter(step, cycle).isEmpty());
    }

    @Test
    void killsWithinAKafkaTransactionAreOne() {
        Step send = new Step(0, Role.PRODUCE, "send", "bills", true);
        Step offsets = new Step(0, Role.COMMIT, "offsets", "", true);
        Step end = new Step(0, Role.END, "end", "", false);

        assertThat(equalOfKillAfter(send, cycle(send, offsets, end))).contains("a kill after offsets");
        assertThat(equalOfKillAfter(send, cycle(send, PAYMENT, offsets, end))).isEmpty();
    }
}
