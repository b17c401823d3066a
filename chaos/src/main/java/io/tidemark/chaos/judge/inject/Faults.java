package io.tidemark.chaos.judge.inject;

import io.tidemark.requests.ClientFault;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The list of all faults. Those that find the most mistakes in the least time come first. */
public final class Faults {
    private Faults() {}

    public static List<StepFault> all() {
        return List.of(
                Kill.AFTER,
                Kill.BEFORE,
                new KillDuringSlowStep(false),
                new KillDuringSlowStep(true),
                new TimedKill(1),
                new TimedKill(2),
                new TimedKill(3),
                new ServiceError(),
                BrokenConnection.AFTER_WORK,
                new FailedSend(),
                new AbortableError(),
                new SlowRequest(),
                new OrderlyStop(),
                BrokenConnection.BEFORE_WORK,
                new LostAnswer(),
                new RetriableError(),
                new ServiceAway(),
                new FailedDeadLetter(),
                new NewMember(),
                new NewMemberAfterFetch(),
                new LeaderMove(),
                new LeaderCrash(),
                new Zombie(),
                new TransactionTimeout(),
                new ErrorInBacklog(),
                new RepeatedErrors(),
                new CoordinatorMove(),
                new SlowSend(),
                InputFault.timestamps(false),
                InputFault.timestamps(true),
                InputFault.tombstones(),
                InputFault.duplicates(),
                InputFault.unreadable(),
                InputFault.addedPartition());
    }

    /** Returns the kinds that every application must survive. */
    public static Set<ClientFault> byDefault() {
        return EnumSet.complementOf(EnumSet.of(
                ClientFault.MOVE_COORDINATOR,
                ClientFault.SLOW_SEND,
                ClientFault.UNORDERED_TIMESTAMPS,
                ClientFault.TOMBSTONES,
                ClientFault.DUPLICATE_INPUT,
                ClientFault.UNREADABLE_INPUT,
                ClientFault.ADDED_PARTITIONS));
    }

    public static StepFault kill(boolean isAfterwards) {
        return isAfterwards ? Kill.AFTER : Kill.BEFORE;
    }

    public static StepFault newMember() {
        return new NewMember();
    }
}
