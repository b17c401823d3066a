package io.tidemark.internal.nodes.backends.apache;

import io.tidemark.broker.faults.network.SenderNames;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.transport.NodeClientId;
import java.util.Collection;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes the client ids that Apache Kafka uses between its nodes.
 *
 * @param controllerListeners the listeners to which nodes connect with their id as the client id
 */
record KafkaClientIds(Collection<String> controllerListeners) implements SenderNames {
    /** The purposes of links by the form of the client id, whose first number is the id of the node. */
    private static final Map<Pattern, String> PURPOSES = Map.of(
            Pattern.compile("broker-(\\d+)-fetcher-\\d+"), LinkPurpose.REPLICA_FETCHER,
            Pattern.compile("broker-(\\d+)-txn-marker-sender"), LinkPurpose.TRANSACTION_MARKERS,
            Pattern.compile("raft-client-(\\d+)"), "quorum",
            Pattern.compile("AddPartitionsManager-client-(\\d+)"), "transaction-verification",
            Pattern.compile("Persister-client-(\\d+)"), "share-persister",
            Pattern.compile("ShareGroupDLQManager-client-(\\d+)"), "share-dead-letters",
            Pattern.compile("NetworkPartitionMetadataClient-client-(\\d+)"), "partition-metadata");

    private static final Pattern NODE_ID = Pattern.compile("\\d+");
    private static final String TO_CONTROLLER = "controller";

    @Override
    public String of(String listener, String clientId) {
        if (controllerListeners.contains(listener) && NODE_ID.matcher(clientId).matches()) {
            return new NodeClientId(Integer.parseInt(clientId), TO_CONTROLLER).toString();
        }
        for (Map.Entry<Pattern, String> form : PURPOSES.entrySet()) {
            Matcher node = form.getKey().matcher(clientId);
            if (node.matches()) {
                return new NodeClientId(Integer.parseInt(node.group(1)), form.getValue()).toString();
            }
        }
        return clientId;
    }
}
