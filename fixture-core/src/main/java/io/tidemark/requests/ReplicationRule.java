package io.tidemark.requests;

import io.tidemark.broker.faults.request.FetchAction;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.ApiStatus;
import java.util.Arrays;

/**
 * Stops the replication of selected partitions to a follower, from a chosen offset on. The follower continues to fetch,
 * gets answers without these records, and keeps its session with the controller. Its other partitions are still
 * replicated. Once it has left the ISR, it stays out, also below {@code min.insync.replicas}. Immutable and thread-safe.
 *
 * <pre>{@code
 * RequestFault stalled = cluster.requests().replicationOf(3).partition("orders", 0).stallAt(100);
 * // broker 3 has the offsets up to 99; the high watermark stays at 100 until broker 3 leaves the ISR
 * stalled.heal();
 * }</pre>
 */
@ApiStatus.Stable
public final class ReplicationRule {
    private static final int EVERY_PARTITION = -1;

    private final RequestRule fetches;
    private final String followers;
    private final String topic;
    private final int partition;

    ReplicationRule(RequestRule requests, int... followerIds) {
        this(
                requests.on(ApiKey.FETCH).fromNodes(named(requests, followerIds)),
                Arrays.toString(followerIds),
                "",
                EVERY_PARTITION);
    }

    private static int[] named(RequestRule requests, int... followerIds) {
        if (followerIds.length == 0) {
            throw requests.refused(new IllegalArgumentException("A stall needs a follower; name at least one broker"));
        }
        return followerIds;
    }

    private ReplicationRule(RequestRule fetches, String followers, String topic, int partition) {
        this.fetches = fetches;
        this.followers = followers;
        this.topic = topic;
        this.partition = partition;
    }

    /** Limits the rule to one topic, with all its partitions. */
    public ReplicationRule topic(String onlyTopic) {
        return new ReplicationRule(fetches, followers, onlyTopic, EVERY_PARTITION);
    }

    /** Limits the rule to one partition. */
    public ReplicationRule partition(String onlyTopic, int onlyPartition) {
        return new ReplicationRule(fetches, followers, onlyTopic, onlyPartition);
    }

    /**
     * Stops the replication: from now on the follower gets no records.
     *
     * @throws IllegalStateException if neither a topic nor a partition was selected
     */
    public RequestFault stall() {
        return stallAt(0);
    }

    /**
     * Stops the replication at an offset: the follower gets no batch that contains this offset or a later one. It keeps
     * the records that it already has.
     *
     * @throws IllegalStateException if neither a topic nor a partition was selected
     */
    public RequestFault stallAt(long offset) {
        if (topic.isEmpty()) {
            throw fetches.refused(new IllegalStateException("A stall of broker " + followers
                    + " needs a topic or a partition; chaos.stallReplication(id) stalls all of them"));
        }
        RequestRule rule = partition == EVERY_PARTITION ? fetches.topic(topic) : fetches.partition(topic, partition);
        String what = "stall replication" + (offset == 0 ? "" : " at offset " + offset);
        String records = offset == 0 ? "the records" : "the records from offset " + offset + " on";
        return rule.declare(
                what, "withholds " + records + " from the response to %s", new FetchAction.WithholdRecords(offset));
    }
}
