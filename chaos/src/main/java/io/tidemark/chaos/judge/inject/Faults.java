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
                new Kill(true),
                new Kill(false),
                new KillDuringSlowStep(false),
                new KillDuringSlowStep(true),
                new TimedKill(1),
                new TimedKill(2),
                new TimedKill(3),
                new ServiceError(),
                new BrokenConnection(true),
                new FailedSend(),
                new AbortableError(),
                new SlowRequest(),
                new OrderlyStop(),
                new BrokenConnection(false),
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
                new UnorderedTimestamps(false),
                new UnorderedTimestamps(true),
                new Tombstones(),
                new DuplicateInput(),
                new UnreadableInput(),
                new AddedPartitions());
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
        return new Kill(isAfterwards);
    }

    public static StepFault newMember() {
        return new NewMember();
    }
}
