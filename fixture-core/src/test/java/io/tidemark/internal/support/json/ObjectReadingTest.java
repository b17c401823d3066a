package io.tidemark.internal.support.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ObjectReadingTest {
    private static final List<ObjectMapper> MAPPERS = Stream.of(
                    PropertyNamingStrategies.SNAKE_CASE,
                    PropertyNamingStrategies.KEBAB_CASE,
                    PropertyNamingStrategies.UPPER_CAMEL_CASE,
                    PropertyNamingStrategies.LOWER_CAMEL_CASE)
            .map(naming -> new ObjectMapper().setPropertyNamingStrategy(naming))
            .toList();

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Line(String itemName, int count) {}

    record Bill(String orderId, long totalCents, Set<Line> lines) {}

    record Annotated(
            @JsonAlias("order_id") String orderId,
            @JsonIgnore String note) {}

    @Test
    void objectIsEqualOrALostFieldIsNamed() throws Exception {
        Random random = new Random(1);
        int losses = 0;
        for (int round = 0; round < 100; round++) {
            Bill bill = new Bill(
                    random.nextBoolean() ? null : "o" + round,
                    random.nextInt(2),
                    IntStream.range(0, random.nextInt(4))
                            .mapToObj(count -> new Line(random.nextBoolean() ? null : "tea", count))
                            .collect(Collectors.toSet()));
            ObjectMapper writer = MAPPERS.get(random.nextInt(MAPPERS.size()));
            List<Object> known = MAPPERS.stream()
                    .filter(any -> random.nextBoolean())
                    .map(Object.class::cast)
                    .toList();
            String json = writer.writeValueAsString(bill);

            ObjectReading.Result read = new ObjectReading(Bill.class, known).read(json);

            assertThat(read.lostFields().isEmpty()).as("%s as %s", json, read).isEqualTo(bill.equals(read.value()));
            if (known.contains(writer)) {
                assertThat(read.value()).isEqualTo(bill);
            }
            losses += read.lostFields().isEmpty() ? 0 : 1;
        }
        assertThat(losses).as("objects that have lost a field").isStrictlyBetween(0, 100);
    }

    @Test
    void fieldThatTheClassDoesNotWantIsNotLost() throws Exception {
        assertThat(new ObjectReading(Annotated.class, List.of()).read("{\"order_id\":\"a\",\"note\":\"b\",\"more\":1}"))
                .isEqualTo(new ObjectReading.Result(new Annotated("a", null), Set.of()));
    }

    static class Versioned {
        public String schemaVersion = "1";
        public String orderId;
    }

    @Test
    void lostFieldWithAnInitialValueIsNotEmpty() throws Exception {
        ObjectReading objects = new ObjectReading(Versioned.class, List.of());

        ObjectReading.Result read = objects.read("{\"schema_version\":\"1\",\"order_id\":\"a\"}");

        assertThat(read.lostFields()).containsExactly("$.order_id", "$.schema_version");
        assertThat(objects.emptyFields(read)).containsExactly("$.order_id");
    }

    enum State {
        PAID
    }

    record Payment(State state, String note) {}

    @Test
    void defaultValueThatAnEnumLacksIsLeftOut() throws Exception {
        JsonValue forms =
                JsonForms.both(JsonReader.read("{}"), JsonReader.read("{\"state\":\"UNSPECIFIED\",\"note\":\"\"}"));

        assertThat(new ObjectReading(Payment.class, List.of()).read(forms).value())
                .isEqualTo(new Payment(null, ""));
    }

    @Test
    void anotherMapperDoesNotHideAnInvalidField() {
        assertThatThrownBy(() ->
                        new ObjectReading(Bill.class, List.copyOf(MAPPERS)).read("{\"lines\":[],\"totalCents\":1.5}"))
                .hasMessageContaining("totalCents");
    }
}
