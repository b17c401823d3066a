package io.tidemark.broker.simulation.group;

import io.tidemark.broker.simulation.transaction.TransactionOptions;
import io.tidemark.broker.simulation.world.FixtureProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * The options of the groups of a run, drawn from its seed. Most runs have no groups, and no run has both groups and
 * transactions. The options come from a separate random source, so that they do not affect the runs without groups.
 */
public final class GroupOptions {
    /**
     * A number that makes this random source differ from the others of the run. It is chosen so that the seeds which
     * detect the mutations of other parts have no groups.
     */
    private static final long SALT = 7_476L << 32;

    /** The same for the runs with streams groups. The seeds that detect mutations of other groups have none. */
    private static final long STREAMS_SALT = 26L << 33;

    private static final int ONE_RUN_IN = 5;
    private static final int MOST_MEMBERS = 7;

    /** The kinds of groups. The members of a mixed group use different protocols. */
    enum Kind {
        CONSUMER,
        CLASSIC,
        MIXED,
        SHARE,
        STREAMS
    }

    /** The kinds of groups in runs without streams groups. */
    private static final List<Kind> OTHERS = List.of(Kind.CONSUMER, Kind.CLASSIC, Kind.MIXED, Kind.SHARE);

    final List<Kind> groups = new ArrayList<>();
    final int membersOfGroup;

    /** About how long a member stays in its group. */
    final int stayMs;

    /** The percentage of heartbeats after which a member does nothing for a while. */
    final int stallPercent;

    final boolean hasStaticMembers;
    final int sessionTimeoutMs;
    final int assignmentIntervalMs;
    final int lockMs;
    final int deliveryLimit;
    final int offsetsPartitions;
    final int statePartitions;
    final int updatesPerSnapshot;

    /** Whether the links of a member close when it crashes. Otherwise it just falls silent. */
    final boolean crashesCloseLinks;

    private GroupOptions(SplittableRandom random, boolean hasStreamsGroup, boolean crashesCloseLinks) {
        this.crashesCloseLinks = crashesCloseLinks;
        int count = random.nextInt(1, 4);
        for (int i = 0; i < count; i++) {
            groups.add(OTHERS.get(random.nextInt(OTHERS.size())));
        }
        if (hasStreamsGroup) {
            groups.set(0, Kind.STREAMS);
        }
        membersOfGroup = Math.min(random.nextInt(2, 5), MOST_MEMBERS / count);
        stayMs = random.nextInt(600, 8_000);
        stallPercent = random.nextInt(2) == 0 ? 0 : random.nextInt(1, 8);
        hasStaticMembers = random.nextInt(4) == 0;
        sessionTimeoutMs = random.nextInt(1_200, 3_000);
        assignmentIntervalMs = random.nextInt(3) == 0 ? random.nextInt(100, 900) : 0;
        lockMs = random.nextInt(1_000, 2_500);
        deliveryLimit = random.nextInt(2, 6);
        offsetsPartitions = random.nextInt(1, 3);
        statePartitions = random.nextInt(1, 3);
        updatesPerSnapshot = random.nextInt(2) == 0 ? 500 : random.nextInt(1, 12);
    }

    /** Returns whether the run of a seed has groups. */
    public static boolean isDrawn(long seed) {
        return !TransactionOptions.isDrawn(seed) && source(seed).nextInt(ONE_RUN_IN) == 0;
    }

    /** Draws the options of a seed, which must have groups by {@link #isDrawn}. */
    public static GroupOptions draw(long seed) {
        return new GroupOptions(source(seed).split(), hasStreamsGroup(seed), FixtureProfile.isDrawn(seed));
    }

    /** Returns whether the run of a seed has a streams group. */
    public static boolean hasStreamsGroup(long seed) {
        return isDrawn(seed) && new SplittableRandom(seed ^ STREAMS_SALT).nextInt(3) == 0;
    }

    public boolean hasShareGroup() {
        return groups.contains(Kind.SHARE);
    }

    private static SplittableRandom source(long seed) {
        return new SplittableRandom(seed ^ SALT);
    }

    /** Returns the properties that all nodes need for these options. Kafka's timeouts are longer than a run. */
    public Map<String, String> properties() {
        Map<String, String> properties = new TreeMap<>();
        properties.put("offsets.topic.num.partitions", Integer.toString(offsetsPartitions));
        properties.put("group.initial.rebalance.delay.ms", "200");
        properties.put("group.streams.initial.rebalance.delay.ms", "200");
        properties.put("group.min.session.timeout.ms", "1000");
        for (String type : List.of("group.consumer.", "group.share.", "group.streams.")) {
            properties.put(type + "min.session.timeout.ms", "1000");
            properties.put(type + "session.timeout.ms", Integer.toString(sessionTimeoutMs));
            properties.put(type + "min.heartbeat.interval.ms", "100");
            properties.put(type + "heartbeat.interval.ms", "250");
            properties.put(type + "assignment.interval.ms", Integer.toString(assignmentIntervalMs));
        }
        // A fault may lose the config of a group, and the oracle expects it to finish every record.
        properties.put("tidemark.share.auto.offset.reset", "earliest");
        properties.put("group.share.min.record.lock.duration.ms", "1000");
        properties.put("group.share.record.lock.duration.ms", Integer.toString(lockMs));
        properties.put("group.share.delivery.count.limit", Integer.toString(deliveryLimit));
        properties.put("group.share.initialize.retry.interval.ms", "1000");
        properties.put("share.coordinator.state.topic.num.partitions", Integer.toString(statePartitions));
        properties.put("share.coordinator.snapshot.update.records.per.snapshot", Integer.toString(updatesPerSnapshot));
        return properties;
    }

    @Override
    public String toString() {
        return "groups " + groups + " of " + membersOfGroup + (hasStaticMembers ? " static" : "")
                + " members, which stay for about " + stayMs + " ms and stall after " + stallPercent
                + " % of their heartbeats; session timeout " + sessionTimeoutMs + " ms, assignments every "
                + assignmentIntervalMs + " ms, locks of " + lockMs + " ms, at most " + deliveryLimit
                + " deliveries; offsets on " + offsetsPartitions + " partitions, share states on " + statePartitions
                + " with a snapshot after " + updatesPerSnapshot + " updates";
    }
}
