package io.tidemark.chaos.internal.numbered.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.tables.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeldTableTest {
    private static final Table EMPTY =
            new Table("t", List.of(new Table.Column("doc", false, false)), List.of(), List.of());

    private final HeldTable table = new HeldTable("db", cell -> false);

    @Test
    void smallTableIsHeldWhole() {
        Place place = read(Collections.nCopies(HeldTable.MOST_WHOLE_ROWS, "1"));

        assertThat(place.effects()).hasSize(HeldTable.MOST_WHOLE_ROWS);
        assertThat(place.old()).isEqualTo(OldRows.NONE);
    }

    @Test
    void fewRowsWithManyFieldsAreHeldAsDigests() {
        assertThat(read(Collections.nCopies(100, "[" + "1,".repeat(1_000) + "1]"))
                        .effects())
                .isEmpty();
    }

    @Test
    void countAndSumsStayExactWhileEqualRowsComeAndGo() {
        Random random = new Random(1);
        List<Integer> amounts =
                new ArrayList<>(random.ints(3_000, 0, 50).boxed().toList());
        for (int step = 0; step < 20; step++) {
            Place place = read(amounts.stream().map(n -> "{\"n\": " + n + "}").toList());

            assertThat(place.effects()).hasSizeLessThanOrEqualTo(step);
            assertThat(place.old().count() + place.effects().size()).isEqualTo(amounts.size());
            assertThat(place.effects().stream()
                            .map(Effect::fields)
                            .map(fields -> new BigDecimal(fields.get("doc.n").get(0)))
                            .reduce(place.old().sums().get("doc.n"), BigDecimal::add))
                    .isEqualByComparingTo("" + amounts.stream().mapToInt(n -> n).sum());
            switch (random.nextInt(3)) {
                case 0 -> amounts.add(random.nextInt(50));
                case 1 -> amounts.remove(random.nextInt(amounts.size()));
                default -> amounts.set(random.nextInt(amounts.size()), 100 + step);
            }
        }
    }

    @Test
    void timesAreAddedAsSeconds() {
        List<String> cells = new ArrayList<>(Collections.nCopies(3_000, ""));
        cells.addAll(List.of("1970-01-02", "1970-01-01T01:00:01.5+01:00", "00:01:00", "0000-00-00"));

        assertThat(read(cells).old().sums().get("doc")).isEqualByComparingTo("86461");
    }

    @Test
    void tableWithTooManyChangesIsGivenUp() {
        read(List.of());
        HeldTable.Reading reading = table.beginReading(List.of("doc"), Long.MAX_VALUE);

        assertThat(IntStream.range(0, 60_000).allMatch(n -> reading.add(List.of("" + n))))
                .isFalse();
        assertThat(table.excess()).contains("50000 rows");
        assertThat(table.place()).isNull();
    }

    private Place read(List<String> cells) {
        HeldTable.Reading reading;
        do {
            reading = table.beginReading(List.of("doc"), Long.MAX_VALUE);
            cells.stream().map(List::of).forEach(reading::add);
        } while (!reading.end(EMPTY, Comparator.comparing(row -> row.get(0))));
        return Objects.requireNonNull(table.place());
    }
}
