package io.tidemark.chaos.internal.numbered.twins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.internal.content.fields.Times;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the comparison with twins and of totals. */
class CheckerTest extends Scripted {
    @Test
    void countsTheRowsOfEachInput() {
        learn(n -> put(
                "payment",
                "" + sequence++,
                "{\"order\": " + n + ", \"token\": \"" + random.nextLong() + "\", \"at\": \"" + Instant.now() + "\"}"));

        assertThat(trial(-1, -1)).isEmpty();
        assertThat(trial(3, 4))
                .containsExactly(
                        "record 10395015 left 2 rows in payment instead of 1",
                        "record 10395016 left no row in payment");
    }

    @Test
    void findsAnInputByItsUuid() {
        LongFunction<UUID> id = n -> UUID.nameUUIDFromBytes(("" + n).getBytes(UTF_8));
        input = n -> "{\"id\": \"" + id.apply(n) + "\"}";
        learn(n -> put("bills topic", "" + sequence++, "\"billed " + id.apply(n) + "\""));

        assertThat(trial(-1, 0)).containsExactly("record 10332012 left no record in bills topic");
    }

    @Test
    void filterIsNoLoss() {
        learn(n -> {
            if (amountOf(n) > 30) {
                put("large", "" + sequence++, "" + n);
            }
        });

        assertThat(trial(0, 3)).isEmpty();
        assertThat(trial(-1, 2)).containsExactly("record 10395014 left no row in large");
    }

    @Test
    void comparesABalanceAlsoIfTheAmountsAreRandom() {
        Map<Long, Integer> amounts = new HashMap<>();
        input = n -> "{\"amount\": " + amounts.computeIfAbsent(n, first -> 1 + random.nextInt(1_000)) + "}";
        learn(n -> add("account", "shop", -amounts.get(n)));

        assertThat(trial(-1, -1)).isEmpty();
        assertThat(trial(5, -1)).singleElement().asString().startsWith("account.v in row [shop] fell by ");
    }

    @Test
    void seesATransferThatLeavesTheSumAsItIs() {
        learn(n -> {
            add("account", "a", -30);
            add("account", "b", 30);
        });

        assertThat(trial(0, -1)).containsExactly("account.v in row [a] fell by 390 instead of 360");
    }

    @Test
    void rowsThatAStartAddsDoNotCountForTheSum() {
        learn(n -> add("account", "shop", 30));

        add("account", "new customer", 5_000);
        assertThat(trial(-1, -1)).isEmpty();
        add("account", "next customer", 5_000);
        assertThat(trial(0, -1)).containsExactly("account.v in row [shop] rose by 390 instead of 360");
    }

    @Test
    void rowsThatAStartAddsDoNotCountInALargeTableEither() {
        old = new OldRows(3_000, Map.of("v", BigDecimal.TEN));

        rowsThatAStartAddsDoNotCountForTheSum();
    }

    @Test
    void tableThatAStartChangesIsAskedAbout() {
        learn(n -> add("account", "shop", 30));

        add("account", "shop", 5_000);
        end(History.Kind.RESTART);

        assertThat(differences()).containsExactly("unchecked effects in account");
    }

    @Test
    void countsRowsThatDoNotNameTheirInput() {
        learn(n -> put("mail", "" + sequence++, "\"thank you\""));

        assertThat(trial(1, -1)).containsExactly("mail got 13 rows for 12 inputs, instead of 12");
    }

    @Test
    void lastValueMustBeThatOfTheLastInputOfItsKey() {
        learn(n -> put("latest", "c" + n % 5, "" + n));

        assertThat(trial(11, 0)).isEmpty();
        assertThat(trial(-1, 11)).containsExactly("record 10395023 left no row in latest");
    }

    @Test
    void attemptsAndTheNameOfTheInstanceAreQuestionsButOffsetsAreNot() {
        learn(n -> {
            put(
                    "inbox",
                    "" + n,
                    "{\"order\": " + n + ", \"attempts\": " + (samples.size() > 60 ? 2 : 1) + ", \"owner\": \"pod-"
                            + (n % 5 % 2 + samples.size() / 61) + "\"}");
            put("progress", "0", "" + offset);
            put("partitions", "0", "{\"offsets\": [" + offset + ", " + offset / 2 + "]}");
        });

        assertThat(trial(2, -1)).isEmpty();
        assertThat(model.disagreements()).isEmpty();
        assertThat(differences())
                .containsExactly("another value in inbox.v.attempts", "another value in inbox.v.owner");
    }

    @Test
    void equalRecordMayRepeatButNotAnotherDecision() {
        allowances = new Allowances(Set.of(), Set.of(), true, false);
        AtomicBoolean isRandom = new AtomicBoolean(true);
        learn(n -> put(
                "answers topic",
                "" + sequence++,
                "{\"order\": " + n + ", \"state\": \""
                        + (!isRandom.get() || sequence % 5 % 2 == 0 ? "accepted" : "rejected") + "\"}"));

        isRandom.set(false);
        assertThat(trial(0, -1)).isEmpty();
        isRandom.set(true);
        assertThat(trial(2, -1)).singleElement().asString().contains("in a later one v.state is [");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void twoRelaysRepeatRecordsWithoutAFault(boolean isAllowed) {
        allowances = new Allowances(Set.of(), Set.of(), isAllowed, false);
        learn(n -> IntStream.rangeClosed(0, random.nextInt(2))
                .forEach(relay -> contents.computeIfAbsent("bills topic", first -> new LinkedHashMap<>())
                        .put("" + sequence++, new Effect("c" + n % 5, Map.of("v", List.of("" + n)), ""))));

        assertThat(model.disagreements().keySet()).hasSize(isAllowed ? 0 : 1);
        assertThat(trial(-1, 0)).hasSize(isAllowed ? 1 : 0);
    }

    @Test
    void ignoredFieldMayDifferAndASecretIsNotShown() {
        allowances = new Allowances(Set.of("Users.V.note"), Set.of(), false, false);
        learn(n -> put(
                "users",
                "" + n,
                "{\"id\": " + n + ", \"note\": \"" + samples.size() / 61 + "\", \"password\": \""
                        + (n == 10_332_012 ? "hunter2" : "x") + "\"}"));

        assertThat(trial(-1, -1)).containsExactly("record 10332012 left 1 row in users, but v.password differs");
    }

    @Test
    void inputThatIsUnlikeItsTwinsIsNotCompared() {
        input = n -> "{\"id\": " + n + ", \"type\": \"" + (n == 10_332_013 ? "refund" : "order") + "\"}";
        learn(n -> put("payment", "" + n, "" + n));

        assertThat(trial(-1, 1)).isEmpty();
        assertThat(differences()).containsExactly("inputs that are unlike all undisturbed ones");
    }

    @Test
    void twinsThatDisagreeGiveNoRule() {
        learn(n -> {
            if (random.nextBoolean()) {
                put("winners", "" + n, "" + n);
            }
        });

        assertThat(model.isEmpty()).isTrue();
        assertThat(model.disagreements()).containsOnlyKeys("winners");
    }

    @Test
    void balanceThatLosesUpdatesDisagreesButAnAverageDoesNot() {
        learn(n -> {
            add("account", "shop", random.nextInt(5) == 0 ? 0 : 30);
            put("average", "shop", "" + (30 + 10.0 / ++sequence));
        });

        assertThat(model.disagreements()).containsOnlyKeys("account.v");
    }

    @Test
    void tableThatChangesByNoRuleIsAQuestion() {
        learn(n -> put("average", "shop", "" + (30 + 10.0 / ++sequence)));
        assertThat(questions())
                .singleElement()
                .satisfies(question ->
                        assertThat(question.difference()).isEqualTo("changes of average.v that follow no rule"));
    }

    @Test
    void rowInWhichOnlyTheClockMovesIsNoWork() {
        put("shedlock", "job", "{\"until\": \"" + Instant.ofEpochMilli(nowMs) + "\", \"by\": \"a\"}");
        Place before = snapshot().places().get("shedlock");
        Times times = new Times(nowMs, 0);
        put("shedlock", "job", "{\"until\": \"" + Instant.ofEpochMilli(nowMs + 5_000) + "\", \"by\": \"a\"}");
        assertThat(snapshot().places().get("shedlock").hasChangedSince(before, times))
                .isFalse();
        put("shedlock", "job", "{\"until\": \"" + Instant.ofEpochMilli(nowMs + 5_000) + "\", \"by\": \"b\"}");
        assertThat(snapshot().places().get("shedlock").hasChangedSince(before, times))
                .isTrue();
    }

    @Test
    void nextRunBeginsBehindTheNumbersOfTheLast() {
        learn(n -> put("payment", "" + n, "\"o-" + n + "\""));

        assertThat(rounds.after(right.places().values())).isEqualTo(10_332_012);
    }

    @Test
    void effectThatIsReadBeforeItsInputIsKnownIsFoundLater() {
        learn(n -> put("payment", "" + n, "" + n));
        round(-1, -1);
        Place payment = snapshot().places().get("payment");
        long last = samples.get(samples.size() - 1).number();

        assertThat(model.numbersIn(payment, right)).doesNotContain(last);
        assertThat(model.numbersIn(payment, snapshot())).contains(last);
    }
}
