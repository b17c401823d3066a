package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.chaos.internal.engine.effects.Effect;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.types.ObjectId;
import org.junit.jupiter.api.Test;

class FunctionTableTest {
    private record Payment(String id, BigDecimal amount, List<Object> lines) {}

    private static List<Effect> read(Callable<? extends Iterable<?>> rows) {
        return new FunctionTable("store", rows).read(0, true).orElseThrow().effects();
    }

    @Test
    void mapsObjectsAndJsonHaveTheSameFields() throws Exception {
        String json = "{\"id\": \"p-1\", \"amount\": 1.5, \"lines\": [{\"sku\": 7}]}";
        List<Object> lines = List.of(Map.of("sku", 7));
        List<Object> rows = List.of(
                json,
                json.getBytes(UTF_8),
                new ObjectMapper().readTree(json),
                Document.parse(json),
                new Payment("p-1", new BigDecimal("1.5"), lines));

        assertThat(read(() -> rows))
                .hasSameSizeAs(rows)
                .containsOnly(new Effect(
                        "p-1",
                        Map.of("id", List.of("p-1"), "amount", List.of("1.5"), "lines[].sku", List.of("7")),
                        "a row of store with the key p-1"));
    }

    @Test
    void idsAndDatesAreSingleValuesAndCyclesEnd() {
        Document row =
                new Document("_id", new ObjectId("65f1c0ffee0ddba11ad0beef")).append("at", Date.from(Instant.EPOCH));
        row.append("self", row);

        assertThat(read(() -> List.of(row)).get(0).fields())
                .isEqualTo(Map.of(
                        "_id",
                        List.of("65f1c0ffee0ddba11ad0beef"),
                        "at",
                        List.of("1970-01-01T00:00:00Z"),
                        "self",
                        List.of("null")));
    }

    @Test
    void orderOfTheRowsIsNoChange() {
        assertThat(read(() -> List.of("a", "b"))).isEqualTo(read(() -> List.of("b", "a")));
    }

    @Test
    void endlessResultIsUnread() {
        FunctionTable table = new FunctionTable("store", () ->
                (Iterable<Integer>) () -> Stream.generate(() -> 1).iterator());

        assertThat(table.read(0, true)).isEmpty();
        assertThat(table.write().unread()).contains("more than 20000 rows");
    }

    @Test
    void failureIsNoEmptyTableAndShowsNoPassword() {
        assertThatThrownBy(() -> read(() -> {
                    throw new IOException("no answer from mongodb://shop:hunter2@localhost/");
                }))
                .hasMessageContainingAll("reading(\"store\"", "no answer")
                .hasMessageNotContaining("hunter2")
                .hasNoCause();
        assertThatThrownBy(() -> read(() -> null)).hasMessageContaining("returned null");
    }
}
