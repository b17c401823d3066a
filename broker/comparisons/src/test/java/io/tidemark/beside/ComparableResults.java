package io.tidemark.beside;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ConsumerGroupListing;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TopicListing;
import org.apache.kafka.common.KafkaFuture;
import org.jspecify.annotations.Nullable;

/**
 * Writes the results of an admin client as text that is equal for two brokers. It leaves out generated ids, ports and
 * times, and of sizes it only tells whether they are zero.
 */
final class ComparableResults {
    private static final Pattern PORT = Pattern.compile("127\\.0\\.0\\.1:\\d+");
    private static final Pattern OWN_CONFIG = Pattern.compile("(cluster|tidemark)\\..*");

    private ComparableResults() {}

    /** Waits for the result if it is a future. */
    static String text(@Nullable Object result) throws ExecutionException, InterruptedException {
        if (result instanceof KafkaFuture<?> future) {
            return text(future.get());
        }
        if (result instanceof Map<?, ?> map) {
            Map<String, String> sorted = new TreeMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                sorted.put(text(entry.getKey()), text(entry.getValue()));
            }
            return sorted.toString();
        }
        if (result instanceof Collection<?> collection) {
            List<String> sorted = new ArrayList<>();
            for (Object element : collection) {
                sorted.add(text(element));
            }
            Collections.sort(sorted);
            return sorted.toString();
        }
        List<?> parts = parts(result);
        if (parts.isEmpty()) {
            return PORT.matcher(String.valueOf(result)).replaceAll("127.0.0.1:<port>");
        }
        List<String> texts = new ArrayList<>();
        for (Object part : parts) {
            texts.add(text(part));
        }
        return texts.toString();
    }

    /** Returns the comparable parts of a result, or an empty list if its own text is comparable. */
    @SuppressWarnings("removal")
    private static List<?> parts(@Nullable Object result) {
        if (result instanceof Config config) {
            return List.of(config.entries().stream()
                    .filter(entry -> !OWN_CONFIG.matcher(entry.name()).matches())
                    .toList());
        }
        if (result instanceof ConfigEntry entry) {
            // Tidemark can change fewer broker configs while it runs, so isReadOnly differs.
            return Arrays.asList(
                    entry.name(),
                    entry.value(),
                    entry.source(),
                    entry.type(),
                    entry.isSensitive(),
                    entry.synonyms().toString(),
                    entry.documentation() != null);
        }
        if (result instanceof TopicListing topic) {
            return List.of(topic.name(), topic.isInternal());
        }
        if (result instanceof TopicDescription topic) {
            return Arrays.asList(
                    topic.name(), topic.isInternal(), topic.partitions().toString(), topic.authorizedOperations());
        }
        if (result instanceof ConsumerGroupListing group) {
            return List.of(group.groupId(), group.groupState(), group.type(), group.isSimpleConsumerGroup());
        }
        if (result instanceof ConsumerGroupDescription group) {
            return Arrays.asList(
                    group.groupId(),
                    group.groupState(),
                    group.type(),
                    group.isSimpleConsumerGroup(),
                    group.partitionAssignor(),
                    group.coordinator(),
                    group.members(),
                    group.authorizedOperations());
        }
        if (result instanceof MemberDescription member) {
            return List.of(
                    member.clientId(),
                    member.host(),
                    member.groupInstanceId(),
                    member.assignment().topicPartitions(),
                    member.targetAssignment().isPresent());
        }
        return statistics(result);
    }

    private static List<?> statistics(@Nullable Object result) {
        if (result instanceof LogDirDescription folder) {
            return Arrays.asList(
                    folder.error(),
                    folder.replicaInfos(),
                    folder.totalBytes().isPresent(),
                    folder.usableBytes().isPresent());
        }
        if (result instanceof ReplicaInfo replica) {
            return List.of(Long.signum(replica.size()), replica.offsetLag(), replica.isFuture());
        }
        if (result instanceof QuorumInfo quorum) {
            return List.of(
                    quorum.leaderId(),
                    quorum.voters().stream()
                            .map(QuorumInfo.ReplicaState::replicaId)
                            .toList(),
                    quorum.observers().size(),
                    quorum.nodes().values().stream()
                            .flatMap(node -> node.endpoints().stream())
                            .map(endpoint -> endpoint.host() + ":" + endpoint.port())
                            .toList());
        }
        if (result instanceof ProducerState producer) {
            return List.of(producer.producerEpoch(), producer.lastSequence(), producer.currentTransactionStartOffset());
        }
        return List.of();
    }
}
