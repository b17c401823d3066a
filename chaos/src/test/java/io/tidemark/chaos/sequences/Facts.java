package io.tidemark.chaos.sequences;

import io.tidemark.broker.protocol.message.DescribeProducersRequest;
import io.tidemark.broker.protocol.message.DescribeProducersResponse;
import io.tidemark.broker.protocol.message.DescribeTransactionsRequest;
import io.tidemark.broker.protocol.message.DescribeTransactionsResponse;
import io.tidemark.broker.protocol.message.OffsetFetchRequest;
import io.tidemark.broker.protocol.message.OffsetFetchResponse;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.internal.content.files.ReplicaFiles;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaState;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the state of a stage as facts, such as {@code t03 isr: [2, 4]}. The name of each begins with its topic. */
final class Facts {
    private Facts() {}

    static SortedMap<String, String> of(Stage stage, List<PartitionState> partitions) {
        SortedMap<String, String> facts = new TreeMap<>();
        for (PartitionState partition : partitions) {
            String topic = partition.topic();
            facts.put(topic + " leader", partition.leader().orElse(-1) + " in epoch " + partition.leaderEpoch());
            facts.put(
                    topic + " replicas",
                    partition.replicaIds() + " isr " + partition.isr() + " elr " + partition.elr());
            facts.put(
                    topic + " offsets",
                    "high watermark " + partition.highWatermark().orElse(-1) + ", last stable "
                            + partition.lastStableOffset().orElse(-1));
            for (ReplicaState replica : partition.replicas()) {
                ReplicaSnapshot log = replica.log();
                if (log != null && stage.faults.isAlive(replica.brokerId())) {
                    facts.put(topic + " log on " + replica.brokerId(), batches(stage, replica.brokerId(), log));
                }
            }
        }
        Stage.BROKERS.stream()
                .filter(stage.faults::isAlive)
                .forEach(broker -> addProducers(stage, broker, partitions, facts));
        List<String> topics = partitions.stream().map(PartitionState::topic).toList();
        stage.ask(new DescribeTransactionsRequest().setTransactionalIds(topics))
                .as(DescribeTransactionsResponse.class)
                .transactionStates()
                .forEach(state -> facts.put(
                        state.transactionalId() + " transaction",
                        state.transactionState() + " " + state.producerId() + "/" + state.producerEpoch()));
        OffsetFetchRequest commits = new OffsetFetchRequest()
                .setGroups(List.of(new OffsetFetchRequest.OffsetFetchRequestGroup()
                        .setGroupId(Stage.GROUP)
                        .setTopics(null)));
        stage.askCoordinator(() -> stage.cluster.broker(1).send(commits, 9))
                .as(OffsetFetchResponse.class)
                .groups()
                .get(0)
                .topics()
                .forEach(topic -> topic.partitions()
                        .forEach(commit -> facts.put(
                                topic.name() + " commit",
                                commit.committedOffset() + " of epoch " + commit.committedLeaderEpoch())));
        return facts;
    }

    /** Describes a log by its bounds and the first offset of each batch, with the leader epoch where that changes. */
    private static String batches(Stage stage, int broker, ReplicaSnapshot log) {
        StringBuilder text = new StringBuilder(log.logStartOffset() + ".." + log.logEndOffset());
        int[] leaderEpoch = {-1};
        ReplicaFiles.forEachBatch(
                stage.cluster
                        .broker(broker)
                        .logDirectory()
                        .resolve(log.topicPartition().toString()),
                batch -> {
                    if (batch.nextOffset() > log.logStartOffset()) {
                        if (batch.partitionLeaderEpoch() != leaderEpoch[0]) {
                            leaderEpoch[0] = batch.partitionLeaderEpoch();
                            text.append(" e").append(leaderEpoch[0]).append(':');
                        }
                        text.append(' ').append(batch.baseOffset());
                        if (batch.producerId() >= 0) {
                            // A marker, or a batch of a transactional or an idempotent producer, with the producer
                            // epoch.
                            text.append(batch.isControl() ? 'm' : batch.isTransactional() ? 't' : 'i')
                                    .append(batch.producerEpoch());
                        }
                    }
                });
        return text.toString();
    }

    private static void addProducers(
            Stage stage, int broker, List<PartitionState> partitions, Map<String, String> facts) {
        DescribeProducersRequest request = new DescribeProducersRequest()
                .setTopics(partitions.stream()
                        .filter(partition -> partition.replica(broker) != null)
                        .map(partition -> new DescribeProducersRequest.TopicRequest()
                                .setName(partition.topic())
                                .setPartitionIndexes(List.of(0)))
                        .toList());
        for (DescribeProducersResponse.TopicResponse topic : stage.cluster
                .broker(broker)
                .send(request)
                .as(DescribeProducersResponse.class)
                .topics()) {
            List<String> producers = topic.partitions().get(0).activeProducers().stream()
                    .map(producer ->
                            producer.producerId() + "/" + producer.producerEpoch() + " at " + producer.lastSequence()
                                    + (producer.currentTxnStartOffset() < 0
                                            ? ""
                                            : " open from " + producer.currentTxnStartOffset()))
                    .sorted()
                    .toList();
            if (!producers.isEmpty()) {
                facts.put(topic.name() + " producers on " + broker, String.join(", ", producers));
            }
        }
    }
}
