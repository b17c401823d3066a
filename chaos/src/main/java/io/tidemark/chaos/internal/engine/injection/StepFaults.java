package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.requests.ClientFault;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The list of all faults. Those that find the most mistakes in the least time come first. */
public final class StepFaults {
    private StepFaults() {}

    public static List<StepFault> all() {
        return List.of(
                Kills.AFTER,
                Kills.BEFORE,
                Kills.duringSlowStep(false),
                Kills.duringSlowStep(true),
                Kills.timed(1),
                Kills.timed(2),
                Kills.timed(3),
                ServiceFaults.error(),
                ServiceFaults.lostResponse(),
                RequestFaults.failedSend(),
                RequestFaults.abortableError(),
                RequestFaults.slowRequest(),
                Kills.orderlyStop(),
                ServiceFaults.brokenConnection(),
                RequestFaults.lostResponse(),
                RequestFaults.retriableError(),
                Outages.serviceAway(),
                ServiceFaults.failedDeadLetter(),
                NewMembers.duringStep(),
                NewMembers.afterFetch(),
                LeaderFaults.move(),
                LeaderFaults.crash(),
                Zombie.fault(),
                RequestFaults.transactionTimeout(),
                Backlogs.errorOfService(),
                Outages.repeatedErrors(),
                LeaderFaults.coordinatorMove(),
                RequestFaults.slowSend(),
                InputFaults.timestamps(false),
                InputFaults.timestamps(true),
                InputFaults.tombstones(),
                InputFaults.duplicates(),
                InputFaults.unreadable(),
                InputFaults.addedPartition());
    }

    /**
     * Returns the faults of a verdict, which has further ones that need more input than a test sends.
     *
     * @param triesAllRebalances true for all sequences of events in a group, instead of a fixed list
     * @param chosen the kinds that the test asks for
     */
    public static List<StepFault> ofVerdict(boolean triesAllRebalances, Set<ClientFault> chosen) {
        return Stream.of(
                        all().stream(),
                        Stream.of(Backlogs.failedSend()),
                        new Rebalances(triesAllRebalances, chosen).faults(),
                        BrokerOutage.faults())
                .flatMap(faults -> faults)
                .toList();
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
        return isAfterwards ? Kills.AFTER : Kills.BEFORE;
    }

    public static StepFault killBetweenRecords() {
        return Kills.BETWEEN_RECORDS;
    }

    public static StepFault newMember() {
        return NewMembers.duringStep();
    }
}
