package io.tidemark.chaos.internal.stores;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rows of a table at one moment. They lie in buckets, and states share each bucket that is equal.
 *
 * @param version the database's mark of the table's last change; empty if it has none
 */
record SqlRows(SqlShape shape, String version, Map<Integer, Bucket> buckets) {
    static final int BUCKETS = 1_024;

    /** @param checksum as the database has computed it; empty if it has not */
    record Bucket(String checksum, List<String> rows, long characters) {
        static final Bucket EMPTY = new Bucket("", List.of(), 0);

        /** Returns a bucket with these rows that shares all that it can with this one. */
        Bucket renewed(String newChecksum, List<String> newRows) {
            if (rows.equals(newRows)) {
                return checksum.equals(newChecksum) ? this : new Bucket(newChecksum, rows, characters);
            }
            Map<String, String> known = new HashMap<>();
            rows.forEach(row -> known.put(row, row));
            return new Bucket(
                    newChecksum,
                    newRows.stream().map(row -> known.getOrDefault(row, row)).toList(),
                    newRows.stream().mapToLong(String::length).sum());
        }
    }

    static SqlRows none(SqlShape shape) {
        return new SqlRows(shape, "", Map.of());
    }

    Bucket bucket(int number) {
        return buckets.getOrDefault(number, Bucket.EMPTY);
    }

    long size() {
        return buckets.values().stream().mapToLong(bucket -> bucket.rows.size()).sum();
    }

    long characters() {
        return buckets.values().stream().mapToLong(Bucket::characters).sum();
    }

    List<RowChange> changesTo(String name, SqlRows later) {
        List<String> mine = notIn(later);
        List<String> theirs = later.notIn(this);
        boolean isAlike = shape.columns().equals(later.shape.columns());
        return RowChange.between(
                name,
                (isAlike ? RowChange.without(mine, theirs) : mine)
                        .stream().map(shape::unpacked).toList(),
                (isAlike ? RowChange.without(theirs, mine) : theirs)
                        .stream().map(later.shape::unpacked).toList(),
                later.shape::idOf);
    }

    private List<String> notIn(SqlRows other) {
        return buckets.entrySet().stream()
                .filter(one -> !one.getValue().rows.equals(other.bucket(one.getKey()).rows))
                .flatMap(one -> one.getValue().rows.stream())
                .toList();
    }

    /** Returns these rows with another one in place of one. */
    SqlRows replacing(Map<String, String> row, Map<String, String> other) {
        String old = shape.packed(row);
        Map<Integer, Bucket> changed = new HashMap<>(buckets);
        changed.replaceAll((number, bucket) -> bucket.rows.contains(old)
                ? bucket.renewed(
                        "",
                        bucket.rows.stream()
                                .map(one -> one.equals(old) ? shape.packed(other) : one)
                                .toList())
                : bucket);
        return new SqlRows(shape, "", changed);
    }

    Optional<Map<String, String>> anyRow() {
        return buckets.values().stream()
                .flatMap(bucket -> bucket.rows.stream())
                .findFirst()
                .map(shape::unpacked);
    }
}
