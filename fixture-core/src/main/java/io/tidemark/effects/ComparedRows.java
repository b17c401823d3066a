package io.tidemark.effects;

import io.tidemark.effects.Judgement.Kind;
import io.tidemark.effects.Table.Column;
import io.tidemark.secrets.SecretRule;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A table without the columns that an idempotent listener may change.
 *
 * @param rows by primary key, or by their order if there is none
 */
record ComparedRows(String name, List<Column> columns, Map<List<String>, List<String>> rows) {
    static ComparedRows of(Table table) {
        List<Column> all = table.columns();
        List<Integer> keys = IntStream.range(0, all.size())
                .filter(index -> table.keyColumns().contains(all.get(index).name()))
                .boxed()
                .toList();
        List<Integer> compared = IntStream.range(0, all.size())
                .filter(index -> !all.get(index).isGenerated()
                        && !Names.isBookkeeping(all.get(index).name()))
                .boxed()
                // Bytes may be new each time, so they decide the order of rows last.
                .sorted(Comparator.comparing(index -> all.get(index).isEncoded()))
                .toList();
        Map<List<String>, List<String>> byKey = new LinkedHashMap<>();
        if (keys.isEmpty()) {
            // An update may move a row. The order must not depend on what is left out.
            table.rows().stream()
                    .map(row -> select(row, compared))
                    .sorted(Table.ROW_ORDER)
                    .forEachOrdered(row -> byKey.put(List.of(Integer.toString(byKey.size())), row));
        } else {
            table.rows().forEach(row -> byKey.put(select(row, keys), select(row, compared)));
        }
        return new ComparedRows(table.name(), select(all, compared), byKey);
    }

    private static <T> List<T> select(List<T> all, List<Integer> indexes) {
        return indexes.stream().map(all::get).toList();
    }

    /** Rows that were replaced by equally many with new keys are no change: that is one way to write idempotently. */
    List<Change> changesSince(ComparedRows before) {
        int added = rows.size() - before.rows.size();
        if (added != 0) {
            String count = Math.abs(added) == 1 ? "a row" : Math.abs(added) + " rows";
            return List.of(new Change(
                    Kind.DAMAGE,
                    "table " + name,
                    added > 0 ? "added " + count + " to " + name : "deleted " + count + " from " + name,
                    Names.doubtAbout(name)));
        }
        return IntStream.range(0, columns.equals(before.columns) ? columns.size() : 0)
                .mapToObj(index -> changeOf(index, before))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Change> changeOf(int index, ComparedRows before) {
        for (Map.Entry<List<String>, List<String>> row : rows.entrySet()) {
            String now = row.getValue().get(index);
            String old = before.rows.getOrDefault(row.getKey(), row.getValue()).get(index);
            if (!now.equals(old) && !Fields.isTime(now)) {
                return Optional.of(change(columns.get(index), beginningOf(old), beginningOf(now)));
            }
        }
        return Optional.empty();
    }

    /** Text is never shown: any column may hold a secret. Nothing is concluded from bytes, or from the end of a long text. */
    private Change change(Column column, String old, String now) {
        String place = name + "." + column.name();
        boolean isShown = column.isNumber() && !SecretRule.hidesField(place) && !old.isEmpty() && !now.isEmpty();
        boolean mayBeGenerated = Names.mayBeGenerated(column.name())
                || column.isEncoded()
                || now.equals(old)
                || (column.isNumber()
                        ? column.name().endsWith("_id")
                        : !now.startsWith(old) && now.chars().anyMatch(Character::isDigit));
        return new Change(
                Kind.DAMAGE,
                "column " + place,
                "changed " + place + (isShown ? " from " + old + " to " + now : ""),
                mayBeGenerated ? "the value may be generated anew each time" : "");
    }

    private static String beginningOf(String value) {
        return value.substring(0, Math.min(value.length(), Fields.LONGEST_VALUE));
    }
}
