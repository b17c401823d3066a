package io.tidemark.broker.quorum;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.log.LogConfig;
import io.tidemark.broker.raft.RaftSettings;
import io.tidemark.broker.raft.Voter;
import io.tidemark.broker.raft.VoterSet;
import io.tidemark.broker.types.Endpoint;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings of a node of the quorum, voter or observer.
 *
 * @param nodeId this node
 * @param clusterId the cluster
 * @param directoryId the id of the directory with the metadata log
 * @param voters the configured voters, in the order given
 * @param values the node's configs
 */
public record QuorumSettings(
        int nodeId, String clusterId, Uuid directoryId, List<QuorumVoter> voters, ConfigValues values) {

    public QuorumSettings {
        voters = List.copyOf(voters);
    }

    SortedSet<Integer> voterIds() {
        SortedSet<Integer> ids = new TreeSet<>();
        voters.stream().filter(voter -> voter.nodeId() >= 0).forEach(voter -> ids.add(voter.nodeId()));
        return ids;
    }

    /** Returns the configured voters whose ids are known. */
    VoterSet voterSet() {
        String listener = values.isGiven(BrokerConfigs.CONTROLLER_LISTENER_NAMES)
                ? values.listValue(BrokerConfigs.CONTROLLER_LISTENER_NAMES).getFirst()
                : "CONTROLLER";
        List<Voter> known = new ArrayList<>();
        for (QuorumVoter voter : voters) {
            if (voter.nodeId() >= 0) {
                Endpoint endpoint = new Endpoint(listener, voter.host(), voter.port(), SecurityProtocol.PLAINTEXT);
                known.add(new Voter(voter.nodeId(), Uuid.ZERO, List.of(endpoint), (short) 0, (short) 1));
            }
        }
        return VoterSet.of(known);
    }

    RaftSettings raft() {
        return new RaftSettings(
                nodeId,
                directoryId,
                values.intValue(BrokerConfigs.CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS),
                values.intValue(BrokerConfigs.CONTROLLER_QUORUM_ELECTION_BACKOFF_MAX_MS),
                fetchTimeoutMs(),
                retryBackoffMs());
    }

    /** Returns true for the one voter that starts the first election. It is the first one that other nodes ask. */
    boolean startsFirstElection() {
        return values.booleanValue(BrokerConfigs.CONTROLLER_QUORUM_EARLY_ELECTION_ENABLE)
                && !voters.isEmpty()
                && voters.getFirst().nodeId() == nodeId;
    }

    long fetchTimeoutMs() {
        return values.intValue(BrokerConfigs.CONTROLLER_QUORUM_FETCH_TIMEOUT_MS);
    }

    long retryBackoffMs() {
        return values.longValue(BrokerConfigs.CONTROLLER_QUORUM_RETRY_BACKOFF_MS);
    }

    long requestTimeoutMs() {
        return values.longValue(BrokerConfigs.CONTROLLER_QUORUM_REQUEST_TIMEOUT_MS);
    }

    int fetchMaxBytes() {
        return values.intValue(BrokerConfigs.CONTROLLER_QUORUM_FETCH_MAX_BYTES);
    }

    /** Returns the configs of the metadata log. It has no retention limits, since snapshots replace its old records. */
    LogConfig logConfig() {
        Map<String, String> configs = new TreeMap<>();
        configs.put("segment.bytes", Long.toString(values.longValue(BrokerConfigs.METADATA_LOG_SEGMENT_BYTES)));
        if (values.isGiven(BrokerConfigs.INTERNAL_METADATA_LOG_SEGMENT_BYTES)) {
            configs.put(
                    TopicConfigs.INTERNAL_SEGMENT_BYTES,
                    Long.toString(values.longValue(BrokerConfigs.INTERNAL_METADATA_LOG_SEGMENT_BYTES)));
        }
        configs.put("segment.ms", Long.toString(values.longValue(BrokerConfigs.METADATA_LOG_SEGMENT_MS)));
        configs.put("segment.index.bytes", Long.toString(1024 * 1024));
        configs.put("retention.bytes", "-1");
        configs.put("retention.ms", "-1");
        configs.put("max.message.bytes", Integer.toString(Integer.MAX_VALUE));
        // Deviation: Kafka creates the index files together with the log. They would be an eighth of the files of a
        // test's cluster, and this log hardly ever grows to its first index entry.
        return LogConfig.fromTopicConfigs(configs::get).withLateIndexes();
    }
}
