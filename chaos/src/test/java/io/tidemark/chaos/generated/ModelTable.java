package io.tidemark.chaos.generated;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Times;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Shows a table of a model as the judge's readers show a real one: from its first write on, and a large one without its old rows. */
final class ModelTable {
    private static final int MOST_WHOLE_ROWS = 2_000;

    private static final Pattern NUMBER_OF_AN_INPUT = Pattern.compile("(ord-)?\\d{6,}");

    private final Table table;
    private final ModelStores stores;
    private final boolean isRedis;
    private final Map<Map<String, String>, Effect> effects = new IdentityHashMap<>();
    private final List<Effect> old = new ArrayList<>();

    /** The rows that a large table had at its first reading, unless they have the number of an input. */
    private final Set<Map<String, String>> digested = Collections.newSetFromMap(new IdentityHashMap<>());

    ModelTable(Table table, ModelStores stores, boolean isRedis) {
        this.table = table;
        this.stores = stores;
        this.isRedis = isRedis;
        if (isLarge()) {
            stores.rows(table).stream()
                    .filter(row -> !NUMBER_OF_AN_INPUT
                            .matcher(row.getOrDefault("order_id", ""))
                            .matches())
                    .forEach(digested::add);
        } else {
            IntStream.range(0, table.oldRows())
                    .forEach(index -> old.add(
                            effectOf(table.key().isEmpty() ? "-" + index : Table.OLD + index, table.oldRow(index))));
        }
    }

    private boolean isLarge() {
        return table.oldRows() > MOST_WHOLE_ROWS;
    }

    Place read() {
        List<Effect> all = new ArrayList<>(old);
        Map<String, BigDecimal> sums = new TreeMap<>();
        long count = isLarge() ? stores.oldRows(table) : 0;
        if (isLarge()) {
            add(table.oldRow(0), count, sums);
        }
        for (Map.Entry<String, Map<String, String>> row :
                stores.rowsByKey(table).entrySet()) {
            if (digested.contains(row.getValue())) {
                count++;
                add(row.getValue(), 1, sums);
            } else {
                all.add(effects.computeIfAbsent(row.getValue(), first -> effectOf(row.getKey(), first)));
            }
        }
        return new Place(
                table.name(),
                "db",
                Place.Kind.TABLE,
                List.copyOf(all),
                table.key().isEmpty() ? Set.of("seq") : Set.of(),
                Set.of(),
                isLarge() ? new OldRows(count, sums) : OldRows.NONE);
    }

    private void add(Map<String, String> row, long times, Map<String, BigDecimal> sums) {
        row.forEach((column, value) -> {
            Table.Type type = table.columns().get(column);
            if (type != Table.Type.TEXT) {
                long number = type == Table.Type.NUMBER
                        ? Long.parseLong(value)
                        : (long) Times.secondsOf(value).orElseThrow();
                sums.merge(pathOf(column), BigDecimal.valueOf(number * times), BigDecimal::add);
            }
        });
    }

    private String pathOf(String column) {
        return isRedis ? "value." + column : column;
    }

    private Effect effectOf(String key, Map<String, String> row) {
        Map<String, List<String>> fields = new TreeMap<>();
        row.forEach((column, value) -> fields.put(pathOf(column), List.of(value)));
        if (table.key().isEmpty()) {
            fields.put("seq", List.of(key));
        } else if (isRedis) {
            fields.put("key", List.of(table.name() + ":" + key));
        }
        return new Effect(key, fields, "a row of " + table.name() + " with the key " + key);
    }
}
