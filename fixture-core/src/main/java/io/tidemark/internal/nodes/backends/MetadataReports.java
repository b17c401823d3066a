package io.tidemark.internal.nodes.backends;

import io.tidemark.broker.faults.control.MetadataReport;
import io.tidemark.broker.faults.control.MetadataReport.Partition;
import io.tidemark.broker.faults.control.MetadataReport.Resource;
import io.tidemark.broker.faults.control.MetadataReport.Topic;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.metadata.PartitionRegistration;
import io.tidemark.broker.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts the metadata of a node to plain values. A test that waits takes snapshots all the time, so only topics that
 * have changed since the last image are converted again. Thread-safe.
 *
 * <pre>{@code
 * MetadataReport report = new MetadataReports().of(image);
 * }</pre>
 */
public final class MetadataReports {
    private volatile Converted last = new Converted(MetadataImage.EMPTY, MetadataReport.EMPTY);

    private record Converted(MetadataImage image, MetadataReport report) {}

    @SuppressWarnings("ReferenceEquality") // images are immutable, and comparing their content would take longer
    public MetadataReport of(MetadataImage image) {
        Converted before = last;
        if (before.image() == image) {
            return before.report();
        }
        SortedMap<Integer, Boolean> brokers = new TreeMap<>();
        image.cluster()
                .brokers()
                .keySet()
                .forEach(id -> brokers.put(id, image.cluster().isActive(id)));
        Map<Integer, Long> epochs = new HashMap<>();
        image.cluster().brokers().forEach((id, broker) -> epochs.put(id, broker.epoch()));
        Map<Resource, SortedMap<String, String>> configs = new HashMap<>();
        image.configs()
                .forEach((resource, values) -> configs.put(new Resource(resource.type(), resource.name()), values));
        MetadataReport report = new MetadataReport(image.lastOffset(), brokers, epochs, topics(image, before), configs);
        last = new Converted(image, report);
        return report;
    }

    @SuppressWarnings("ReferenceEquality") // as above
    private static SortedMap<String, Topic> topics(MetadataImage image, Converted before) {
        if (image.topics() == before.image().topics()) {
            return before.report().topics();
        }
        SortedMap<String, Topic> topics = new TreeMap<>();
        image.topics().byName().forEach((name, topic) -> {
            Topic known = before.image().topics().topic(name) == topic
                    ? before.report().topic(name)
                    : null;
            topics.put(name, known == null ? converted(topic) : known);
        });
        return topics;
    }

    private static Topic converted(TopicImage topic) {
        SortedMap<Integer, Partition> partitions = new TreeMap<>();
        topic.partitions().forEach((number, registration) -> partitions.put(number, converted(registration)));
        return new Topic(topic.name(), topic.id(), partitions);
    }

    private static Partition converted(PartitionRegistration partition) {
        return new Partition(
                partition.replicas(),
                partition.isr(),
                partition.elr(),
                partition.leader(),
                partition.leaderEpoch(),
                partition.partitionEpoch());
    }
}
