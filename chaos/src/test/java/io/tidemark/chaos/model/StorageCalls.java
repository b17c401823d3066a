package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.model.Transcript.arguments;

import io.tidemark.PartitionHandle;
import io.tidemark.assertions.SegmentsAssert;
import io.tidemark.assertions.TiersAssert;
import java.nio.file.Path;
import java.util.List;

/** Moves two records to remote storage, and compares the assertions on segments with the files. */
final class StorageCalls {
    private StorageCalls() {}

    static void archive(Trial trial) {
        if (!trial.shape.has(Shape.Option.TIERED)) {
            return;
        }
        String topic = trial.newName("archive");
        trial.call(
                "cluster.createTopic('" + topic
                        + "', topic -> topic.replicationFactor(1).config('remote.storage.enable', 'true'))",
                () -> trial.cluster.createTopic(
                        topic, spec -> spec.replicationFactor(1).config("remote.storage.enable", "true")));
        List<String> values = List.of("a", trial.pick(List.of("a", "b")));
        values.forEach(value -> trial.call(
                "Wire.writeToLeader(cluster, " + arguments(List.of(topic, 0, value)) + ")",
                () -> Wire.writeToLeader(trial.cluster, topic, 0, value)));
        PartitionHandle partition = trial.cluster.partition(topic, 0);
        String java = "cluster.partition('" + topic + "', 0)";
        check(trial, partition, java, List.of(0L), true);
        trial.call(java + ".tiers().awaitCopied(1)", () -> partition.tiers().awaitCopied(1));
        check(trial, partition, java, List.of(0L, 2L), !values.get(1).equals("a"));
        trial.call(java + ".tiers().evictLocal()", () -> partition.tiers().evictLocal());
        check(trial, partition, java, List.of(2L), true);
    }

    private static void check(
            Trial trial, PartitionHandle partition, String java, List<Long> baseOffsets, boolean isCompacted) {
        Claims claims = new Claims(trial);
        boolean isLocal = baseOffsets.contains(0L);
        boolean isRemote = baseOffsets.contains(2L);
        Claims.About<TiersAssert> tiers =
                claims.about("assertThat(" + java + ".tiers())", () -> assertThat(partition.tiers()));
        tiers.passesIf(isLocal, "hasLocal(1)", it -> it.hasLocal(1));
        tiers.passesIf(isRemote, "hasRemote(1)", it -> it.hasRemote(1));
        tiers.passesIf(!isRemote, "hasOnlyLocal(1)", it -> it.hasOnlyLocal(1));
        tiers.passesIf(!isLocal, "hasOnlyRemote(1)", it -> it.hasOnlyRemote(1));

        int broker = partition.leader();
        Path folder = trial.cluster.broker(broker).logDirectory().resolve(partition.topic() + "-0");
        List<Long> sizes = baseOffsets.stream()
                .map(offset -> folder.resolve(fileOf(offset)).toFile().length())
                .toList();
        long bytes = sizes.stream().mapToLong(size -> size).sum();
        Claims.About<SegmentsAssert> segments = claims.about(
                "assertThat(" + java + ".segments(" + broker + "))", () -> assertThat(partition.segments(broker)));
        segments.passesOnlyFor(baseOffsets.size(), "hasSegments", SegmentsAssert::hasSegments);
        segments.passes("hasBaseOffsets(" + arguments(baseOffsets) + ")", it -> it.hasBaseOffsets(array(baseOffsets)));
        segments.passesIf(!isRemote, "hasBaseOffsets(0)", it -> it.hasBaseOffsets(0));
        segments.passesIf(isRemote, "hasFiles('" + fileOf(2) + "')", it -> it.hasFiles(fileOf(2)));
        segments.passesOnlyFor(bytes, "hasSize", (it, size) -> it.hasSize(size));
        segments.passes("hasSizes(" + arguments(sizes) + ")", it -> it.hasSizes(array(sizes)));
        segments.passesIf(sizes.size() == 1, "hasSizes(" + bytes + ")", it -> it.hasSizes(bytes));
        segments.passes("hasSizeAtMost(" + bytes + ")", it -> it.hasSizeAtMost(bytes));
        segments.fails("hasSizeAtMost(" + (bytes - 1) + ")", it -> it.hasSizeAtMost(bytes - 1));
        segments.passesIf(isCompacted, "isCompacted()", SegmentsAssert::isCompacted);
        claims.checkAll();
    }

    private static String fileOf(long baseOffset) {
        return "%020d.log".formatted(baseOffset);
    }

    private static long[] array(List<Long> numbers) {
        return numbers.stream().mapToLong(number -> number).toArray();
    }
}
