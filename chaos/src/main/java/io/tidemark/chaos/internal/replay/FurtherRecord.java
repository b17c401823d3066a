package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.replay.loop.ReplayDriver.Further;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * The input of the runs that look for a dropped record. The records of the first topic all go to one partition, so that a commit of the
 * further record passes the others.
 *
 * @param earlier the input of the burst, without the further record
 */
record FurtherRecord(List<ProducerRecord<byte[], byte[]>> earlier, ProducerRecord<byte[], byte[]> record) {
    /**
     * Chooses one of the test's own records: that of another burst, or else the last of this one. Failing that, it makes a copy with
     * another key and id. A record with a new key is preferred, since one with a known key may overwrite what was lost.
     *
     * @param others the records of the test outside of the burst, the most suitable first
     * @param mayCopy false if the application calls a service, whose stub knows only the test's own records
     */
    static Optional<FurtherRecord> choose(
            List<ProducerRecord<byte[], byte[]>> input, List<ProducerRecord<byte[], byte[]>> others, boolean mayCopy) {
        ProducerRecord<byte[], byte[]> first = input.getFirst();
        List<ProducerRecord<byte[], byte[]>> all =
                input.stream().map(one -> beside(first, one)).toList();
        int last = all.size() - 1;
        return Stream.of(
                        others.stream().map(other -> new FurtherRecord(all, beside(first, other))),
                        Stream.of(new FurtherRecord(all.subList(0, last), all.get(last)))
                                .filter(any -> last > 0),
                        VariedRecords.of(first)
                                .filter(any -> mayCopy)
                                .map(copy -> new FurtherRecord(all, copy))
                                .stream())
                .flatMap(some -> some)
                .filter(further -> further.record.topic().equals(first.topic()) && further.isNew())
                .min(Comparator.comparing(FurtherRecord::hasKnownKey));
    }

    private static ProducerRecord<byte[], byte[]> beside(
            ProducerRecord<byte[], byte[]> first, ProducerRecord<byte[], byte[]> other) {
        Integer partition = (other.topic().equals(first.topic()) ? first : other).partition();
        return new ProducerRecord<>(
                other.topic(), partition, other.timestamp(), other.key(), other.value(), other.headers());
    }

    private boolean isNew() {
        return earlier.stream()
                .noneMatch(one -> Arrays.equals(one.key(), record.key()) && Arrays.equals(one.value(), record.value()));
    }

    private boolean hasKnownKey() {
        return record.key() != null && Arrays.equals(earlier.getFirst().key(), record.key());
    }

    /** Returns the name of its partition. */
    String partition() {
        return record.topic() + "-" + record.partition();
    }

    List<List<ProducerRecord<byte[], byte[]>>> portions(Further further) {
        return switch (further) {
            case AFTER_INPUT -> List.of(earlier, List.of(record));
            case WITH_INPUT ->
                List.of(Stream.concat(earlier.stream(), Stream.of(record)).toList());
            case WITHOUT_INPUT -> List.of(List.of(record));
            case ON_REQUEST -> List.of(earlier);
        };
    }
}
