package io.tidemark.conformance.internals;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.conformance.cluster.SuiteNode;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.metadata.KRaftMetadataCache;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.MetadataVersion;

/** Copies the brokers and topics that one node knows into a metadata cache of Apache Kafka. */
public final class NodeMetadata {
    private NodeMetadata() {}

    public static KRaftMetadataCache of(SuiteNode node) {
        MetadataReport metadata = node.report().metadata();
        MetadataDelta delta =
                new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
        delta.replay(new FeatureLevelRecord()
                .setName(MetadataVersion.FEATURE_NAME)
                .setFeatureLevel(MetadataVersion.latestProduction().featureLevel()));
        metadata.brokers()
                .forEach((id, isActive) ->
                        delta.replay(registration(node.cluster().node(id)).setFenced(!isActive)));
        metadata.topics().values().forEach(topic -> add(topic, delta));
        KRaftMetadataCache cache = new KRaftMetadataCache(node.id(), () -> KRaftVersion.LATEST_PRODUCTION);
        cache.setImage(delta.apply(MetadataProvenance.EMPTY));
        return cache;
    }

    private static RegisterBrokerRecord registration(SuiteNode broker) {
        RegisterBrokerRecord registration = new RegisterBrokerRecord().setBrokerId(broker.id());
        for (String listener : broker.listenerNames()) {
            var endpoint = new RegisterBrokerRecord.BrokerEndpoint()
                    .setName(listener)
                    .setHost("localhost")
                    .setPort(broker.port(listener));
            registration.endPoints().add(endpoint);
        }
        return registration;
    }

    private static void add(MetadataReport.Topic topic, MetadataDelta delta) {
        Uuid id = Uuid.fromString(topic.id().toString());
        delta.replay(new TopicRecord().setName(topic.name()).setTopicId(id));
        topic.partitions()
                .forEach((number, partition) -> delta.replay(new PartitionRecord()
                        .setTopicId(id)
                        .setPartitionId(number)
                        .setReplicas(partition.replicas())
                        .setIsr(partition.isr())
                        .setLeader(partition.leader())
                        .setLeaderEpoch(partition.leaderEpoch())
                        .setPartitionEpoch(partition.partitionEpoch())));
    }
}
