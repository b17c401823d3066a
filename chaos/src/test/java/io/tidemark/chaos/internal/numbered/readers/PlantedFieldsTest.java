package io.tidemark.chaos.internal.numbered.readers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.content.RecordFields;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Baseline;
import io.tidemark.chaos.internal.numbered.twins.Checker;
import io.tidemark.chaos.internal.numbered.twins.Deviation;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Sample;
import io.tidemark.chaos.internal.numbered.twins.Snapshot;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.tables.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants made-up secrets in each kind of field that a verdict compares, and lets that of the last input differ. */
class PlantedFieldsTest {
    private static final List<String> NAMES = List.of(
            "Authorization", "password", "X-API-Key", "Cookie", "accessToken", "CLIENT_SECRET", "passphrase", "cvv");

    private final RowEffects rows = new RowEffects();

    enum Source {
        HEADER,
        KEY,
        VALUE,
        COLUMN,
        JSON_COLUMN,
        REDIS_FIELD,
        REDIS_KEY,
        HTTP_QUERY,
        HTTP_BODY
    }

    @ParameterizedTest
    @EnumSource
    void aSecretIsComparedLikeAnyValueButNotShown(Source source) {
        Random random = new Random(1);
        Deviation plain = deviation(source, "state", "paid", "open");

        assertThat(plain.what()).contains("[open] instead of [paid]");

        for (String name : NAMES) {
            String secret = "madeUp" + Long.toString(random.nextLong(), 36);
            Deviation hidden = deviation(source, name, secret, secret + "x");

            assertThat(hidden.sentence() + hidden.evidence())
                    .as(name)
                    .contains("differs")
                    .doesNotContain("madeUp");
            assertThat(hidden.damage()).isEqualTo(plain.damage());
            assertThat(hidden.input()).isEqualTo(plain.input());
        }
    }

    @Test
    void aBarCodeIsShownButNotAColumnNamedKey() {
        assertThat(deviation(Source.VALUE, "barCode", "paid", "open").what()).contains("[open] instead of [paid]");
        assertThat(deviation(Source.COLUMN, "key", "paid", "open").what()).contains("differs");
    }

    @Test
    void secretKeysWithOneHashCodeStayDifferent() {
        Table sessions = table("sessions", List.of("cookie"), 1);

        assertThat(List.of("madeUpAa", "madeUpBB"))
                .map(cookie -> rows.effectOf(sessions, List.of(cookie)).key())
                .doesNotHaveDuplicates()
                .noneMatch(key -> key.contains("madeUp"));
    }

    @Test
    void aMemberOfASetOfSecretsIsNotShown() {
        assertThat(redis("tokens", "madeUp", "").where()).doesNotContain("madeUp");
        assertThat(redis("seen", "order-1", "").where()).contains("order-1");
    }

    private Deviation deviation(Source source, String name, String usual, String last) {
        List<Sample> samples = new ArrayList<>();
        List<Effect> effects = new ArrayList<>();
        List<Snapshot> snapshots = new ArrayList<>();
        long number = 0;
        for (int count = 1; count <= 5 * Rounds.SIZE; count++) {
            number = Rounds.ofSeed(1).from(number + 1);
            String id = "order-" + number;
            samples.add(new Sample(
                    new Input(number, "", InputFate.THERE, "orders-0", count, false), Map.of("value", List.of(id))));
            effects.add(effect(source, id, name, count == 5 * Rounds.SIZE ? last : usual));
            if (count % Rounds.SIZE == 0) {
                Place.Kind kind = source == Source.KEY ? Place.Kind.TOPIC : Place.Kind.TABLE;
                Place place = new Place("bills", "", kind, List.copyOf(effects), Set.of());
                snapshots.add(new Snapshot(0, List.copyOf(samples), Map.of("bills", place), Map.of(), Map.of(), false));
            }
        }
        List<Deviation> found = new Checker(
                        new Baseline(0, snapshots.subList(0, 4), List.of(), Set.of()),
                        new Allowances(Set.of(), Set.of(), false, false),
                        Policy.ALLOWS_NOTHING)
                .deviationsBetween(snapshots.get(3), snapshots.get(4));
        assertThat(found).as(name).hasSize(1);
        return found.get(0);
    }

    private Effect effect(Source source, String id, String name, String value) {
        String json = "{\"login\": {\"" + name + "\": \"" + value + "\"}}";
        return switch (source) {
            case HEADER -> sent(id, id, name, value);
            case KEY -> sent(json, id, "type", "bill");
            case VALUE -> sent(id, json, "type", "bill");
            case COLUMN -> rows.effectOf(table("bills", List.of("id", name), 1), List.of(id, value));
            case JSON_COLUMN -> rows.effectOf(table("bills", List.of("id", "data"), 1), List.of(id, json));
            case REDIS_FIELD -> redis(id, name, value);
            case REDIS_KEY -> redis(name + ":" + id, "", value);
            case HTTP_QUERY -> posted("/bills?" + name + "=" + value, id);
            case HTTP_BODY -> posted("/bills/" + id, json);
        };
    }

    private static Effect sent(String key, String value, String header, String content) {
        ProducerRecord<byte[], byte[]> record =
                new ProducerRecord<>("bills", key.getBytes(UTF_8), value.getBytes(UTF_8));
        record.headers().add(header, content.getBytes(UTF_8));
        return new Effect(key, RecordFields.of(List.of(record)), "");
    }

    private static Effect posted(String target, String body) {
        return new Effect(
                "", RequestPlaces.fieldsOf(new HttpCall("POST", target, "", body.getBytes(UTF_8), false, 200)), "");
    }

    private Effect redis(String key, String field, String value) {
        return rows.effectOf(table(key, List.of("key", "field", "value"), 2), List.of(key, field, value));
    }

    private static Table table(String name, List<String> columns, int keyCount) {
        return new Table(
                name,
                columns.stream()
                        .map(column -> new Table.Column(column, false, false))
                        .toList(),
                columns.subList(0, keyCount),
                List.of());
    }
}
