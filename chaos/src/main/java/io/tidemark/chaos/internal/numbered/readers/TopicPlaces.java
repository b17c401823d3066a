package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.content.RecordDecoding;
import io.tidemark.chaos.internal.engine.content.RecordFields;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the committed records that have come to topics since it was created. */
final class TopicPlaces {
    private static final int MOST_RECORDS = 100_000;

    private final Cluster cluster;
    private final RecordDecoding decoding;
    private final Map<String, Long> starts = new HashMap<>();
    /** The offset from which each partition has to be read. */
    private final Map<String, Long> positions = new HashMap<>();

    /** The last stable offset at which each partition was last read, and when. */
    private final Map<String, Look> looks = new HashMap<>();

    private final Map<String, Place> places = new TreeMap<>();
    private final Map<String, String> gaps = new HashMap<>();

    private record Look(long stableOffset, long nanos) {}

    TopicPlaces(Cluster cluster, RecordDecoding decoding) {
        this.decoding = decoding;
        this.cluster = cluster;
        cluster.partitions()
                .forEach(partition ->
                        starts.put(partition.name(), partition.highWatermark().orElse(0)));
        positions.putAll(starts);
    }

    /** Returns the topics that have grown. */
    Set<String> grown() {
        return cluster.partitionsNow().stream()
                .filter(partition -> partition.highWatermark().orElse(0) > starts.getOrDefault(partition.name(), 0L))
                .map(PartitionState::topic)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns why a topic is no longer read; empty if it is. */
    String gapOf(String topic) {
        return gaps.getOrDefault(topic, "");
    }

    List<Place> read(Predicate<String> topics) {
        for (PartitionState partition : cluster.partitionsNow()) {
            if (topics.test(partition.topic())
                    && partition.lastStableOffset().orElse(0) > positions.getOrDefault(partition.name(), 0L)) {
                if (partition.lastStableOffset().getAsLong() > MOST_RECORDS) {
                    gaps.put(
                            partition.topic(),
                            "a partition of " + partition.topic() + " has more than " + MOST_RECORDS + " records");
                } else if (!gaps.containsKey(partition.topic())) {
                    read(partition);
                }
            }
        }
        return places.values().stream()
                .filter(place -> topics.test(place.name()) && !gaps.containsKey(place.name()))
                .toList();
    }

    private void read(PartitionState partition) {
        long from = positions.getOrDefault(partition.name(), 0L);
        // The markers of transactions keep the position below the last stable offset.
        Look last = looks.get(partition.name());
        if (last != null
                && last.stableOffset() == partition.lastStableOffset().getAsLong()
                && !SystemTime.hasPassed(Timing.MOMENT, last.nanos())) {
            return;
        }
        looks.put(partition.name(), new Look(partition.lastStableOffset().getAsLong(), SystemTime.nanos()));
        List<ReplicaRecord> records;
        try {
            records =
                    cluster.partition(partition.topic(), partition.partition()).readCommittedRecords();
        } catch (ClusterException | IllegalStateException e) {
            // Its leader has just gone, and the next look finds the new one.
            cluster.requireNoHalt();
            return;
        }
        List<Effect> effects = new ArrayList<>(Optional.ofNullable(places.get(partition.topic()))
                .map(Place::effects)
                .orElse(List.of()));
        long end = from;
        for (ReplicaRecord record : records) {
            if (record.offset() >= from) {
                effects.add(new Effect(
                        record.key() == null
                                ? ""
                                : RecordFields.numberIn(record.key())
                                        .orElse(RecordText.shown(ReplicaRecords.exactKey(record))),
                        decoding.fieldsOfOutput(partition.topic(), record),
                        partition.name() + " offset " + record.offset()));
                end = record.offset() + 1;
            }
        }
        // A new leader may not know yet how far the log is stable, so only its records move the position.
        positions.put(partition.name(), end);
        if (end > from) {
            places.put(
                    partition.topic(),
                    new Place(partition.topic(), "", Place.Kind.TOPIC, List.copyOf(effects), Set.of()));
        }
    }
}
