package io.tidemark.broker.raft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs whole quorums in virtual time from a seed. Messages are lost, delayed and reordered; the network splits; nodes
 * crash, lose what was not forced, and restart. After each event, the invariants of {@link SimulatedQuorum} are
 * checked. Then all faults end, and the quorum has to elect a leader, to commit, and to have the same log on every
 * node. A failure prints its seed.
 */
@Execution(ExecutionMode.CONCURRENT)
class RaftSimulationTest {
    private static final int SEEDS = Integer.getInteger("io.tidemark.raft.seeds", 100);
    private static final long FIRST_SEED = Long.getLong("io.tidemark.raft.first.seed", 1);

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void keepsItsPromisesUnderFaultsAndComesBackWhenHealed(int voters) {
        long committed = 0;
        int elections = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            SimulatedQuorum quorum = new SimulatedQuorum(voters, seed, false);
            try {
                run(quorum);
            } catch (AssertionError | RuntimeException e) {
                throw failure(voters, seed, e);
            }
            committed += quorum.committedCount();
            elections += quorum.elections();
        }
        assertThat(committed / SEEDS).as("records committed per seed").isGreaterThan(20);
        assertThat(elections / SEEDS).as("elections per seed").isGreaterThan(1);
    }

    private static void run(SimulatedQuorum quorum) {
        quorum.injectFaults(15_000);
        quorum.heal(16_000);
    }

    /** Runs the seed again with a trace. */
    private static AssertionError failure(int voters, long seed, Throwable cause) {
        SimulatedQuorum again = new SimulatedQuorum(voters, seed, true);
        try {
            run(again);
        } catch (AssertionError | RuntimeException expected) {
            // Only the trace is needed.
        }
        return new AssertionError(
                voters + " voters, seed " + seed + " (alone: -Dio.tidemark.raft.seeds=1 -Dio.tidemark.raft.first.seed="
                        + seed + "): " + cause.getMessage() + "\n" + again.trace(),
                cause);
    }

    @Test
    void theSameSeedIsTheSameRun() {
        SimulatedQuorum first = new SimulatedQuorum(3, 42, false);
        run(first);
        SimulatedQuorum second = new SimulatedQuorum(3, 42, false);
        run(second);

        assertThat(second.hash()).isEqualTo(first.hash());
    }

    @Test
    void aQuietQuorumElectsOnceAndKeepsItsLeader() {
        SimulatedQuorum quorum = new SimulatedQuorum(3, 1, false);

        quorum.heal(60_000);

        assertThat(quorum.elections()).isEqualTo(1);
    }
}
