package io.tidemark.chaos.internal.numbered.twins;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests harm that a right sum, a tolerance or a generated value could hide, beside correct applications that look alike. */
class ExactValuesTest extends Scripted {
    private static final String HOOKS = "api POST /hooks";
    private static final String OTHER_TIME = "repeats at api POST /hooks with another v.timestamp";

    private final Map<String, BigDecimal> balances = new HashMap<>();
    private float single;

    private void credit(String owner, String amount) {
        credit(owner, owner, amount);
    }

    private void credit(String key, String owner, String amount) {
        BigDecimal balance = balances.merge(key, new BigDecimal(amount), BigDecimal::add);
        put("wallet", key, "{\"owner\": \"" + owner + "\", \"balance\": " + balance + "}");
    }

    private void learnWallets() {
        input = n -> "{\"id\": " + n + ", \"customer\": \"c" + n % 5 + "\"}";
        learn(n -> {
            credit("c" + n % 5, "30");
            moveFee(n);
        });
    }

    private void moveFee(long number) {
        credit("c" + number % 5, "-10");
        credit("shop", "10");
    }

    @Test
    void transferThatIsRepeatedShowsInItsRowAlthoughTheSumIsRight() {
        learnWallets();
        assertThat(trial(-1, -1)).isEmpty();

        moveFee(0);

        assertThat(trial(-1, -1)).singleElement().asString().startsWith("wallet.v.balance in row [c0] rose by ");
    }

    @ParameterizedTest
    @CsvSource({"pod-0, pod-1", "0, 1"})
    void rowsOfInstancesMayShareARightSumInAnyWay(String first, String second) {
        input = n -> "{\"id\": " + n + ", \"express\": " + n % 2 + "}";
        learn(n -> credit(n % 2 == 0 ? first : second, "30"));

        application = n -> credit(first, "30");

        assertThat(trial(-1, -1)).isEmpty();
    }

    @Test
    void customerMayGetARowInTheNextWindow() {
        input = n -> "{\"id\": " + n + ", \"customer\": \"c" + n % 5 + "\"}";
        learn(n -> credit("first hour " + n % 5, "c" + n % 5, "30"));

        application = n -> credit("next hour " + n % 5, "c" + n % 5, "30");

        assertThat(trial(-1, -1)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"100000, 10, 1200130", "100000.00, 0.10, 1200001.3", "1000000.01, 0.01, 12000000.25"})
    void smallFeeShowsBesideLargeAmounts(String amount, String fee, String change) {
        learn(n -> {
            credit("shop", amount);
            credit("shop", fee);
        });
        assertThat(trial(-1, -1)).isEmpty();

        credit("shop", fee);

        assertThat(trial(-1, -1)).singleElement().asString().contains("rose by " + change + " instead of ");
    }

    @ParameterizedTest
    @CsvSource({"30.1", "0.25", "99999.99"})
    void floatMayLoseDigitsAsItGrows(float amount) {
        learn(n -> {
            single += amount;
            put("account", "shop", Float.toString(single));
        });
        for (int round = 0; round < 60; round++) {
            assertThat(trial(-1, -1)).isEmpty();
        }

        assertThat(trial(0, -1)).hasSize(1);
    }

    @Test
    void feeThatIsRoundedForEachInputIsNoFinding() {
        Map<Long, Integer> amounts = new HashMap<>();
        input = n -> "{\"amount\": " + amounts.computeIfAbsent(n, first -> 1_000_000 + random.nextInt(1_000_000)) + "}";
        learn(n -> add("account", "shop", amounts.get(n) * 3 / 100));

        assertThat(trial(-1, -1)).isEmpty();
        assertThat(trial(0, -1)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"v, false", "other, true"})
    void columnThatAStatementIncrementsIsNoCursor(String counter, boolean isCursor) {
        writes.add(new Write("update shop", "db", Set.of("shop"), Set.of(), "", Set.of(), Set.of(counter)));
        learn(n -> put("shop", "main", "" + offset));

        assertThat(new Evidence(snapshot().places().get("shop"), model.baseline(), allowances)
                        .about("v")
                        .isPresent())
                .isEqualTo(isCursor);
    }

    private void storeAndMail(long number, String field, LongFunction<String> mailed) {
        String code = new UUID(random.nextLong(), random.nextLong()).toString();
        put("voucher", "" + number, "{\"order\": " + number + ", \"" + field + "\": \"" + code + "\"}");
        put(
                "mail POST /mails",
                "" + number,
                "{\"order\": " + number + ", \"text\": \"Your code is "
                        + mailed.apply(number).replace("CODE", code) + ".\"}");
    }

    @Test
    void generatedCodeIsTheSameInBothPlaces() {
        learn(n -> storeAndMail(n, "code", any -> "CODE"));
        assertThat(trial(0, -1)).isEmpty();

        trial(n -> storeAndMail(n, "code", any -> "0e0e0e0e-1111-2222-3333-444444444444"));

        assertThat(findings())
                .singleElement()
                .asString()
                .contains("has another value in mail POST /mails.v.text than in voucher.v.code");
        allowing("repeats at mail POST /mails with another v.text");
        assertThat(findings()).hasSize(1);
        allowing("another value in mail POST /mails.v.text than in voucher.v.code");
        assertThat(findings()).isEmpty();
    }

    @Test
    void idOfATraceMayDifferBetweenPlaces() {
        learn(n -> storeAndMail(n, "trace_id", any -> "CODE"));

        trial(n -> storeAndMail(n, "trace_id", any -> "0e0e0e0e-1111-2222-3333-444444444444"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void lossInAnIntermediateTopicIsAQuestionOfItsOwn() {
        String repeats = "further or other records in the intermediate topic seats topic";
        String losses = "losses in the intermediate topic seats topic";
        traits.put("seats topic", Set.of(Place.Trait.READ_BACK));
        learn(n -> {
            put("booking", "" + n, "" + n);
            append("seats topic", "" + n);
        });
        trial(0, -1);
        trial(n -> put("booking", "" + n, "" + n));

        assertThat(differences()).containsExactly(repeats, losses);
        allowing(repeats);
        assertThat(differences()).containsExactly(losses);
        allowing("differences in the intermediate topic seats topic");
        assertThat(differences()).containsExactly(losses);
    }

    @Test
    void sumThatFallsShortInACacheIsALoss() {
        traits.put("quota", Set.of(Place.Trait.EXPIRING));
        LongConsumer book = n -> put("booking", "" + n, "" + n);
        learn(book.andThen(n -> add("quota", "shop", 30)));
        allowing("differences in the cache quota");
        trial(0, -1);
        assertThat(differences()).isEmpty();

        trial(book);

        assertThat(differences()).containsExactly("losses in the cache quota");
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeats at api POST /hooks", "repeats at api POST /hooks with the same header webhook-id"})
    void lineForARepeatDoesNotCoverOneWithANewIdInAHeader(String line) {
        traits.put(HOOKS, Set.of(Place.Trait.ANSWERED_WITH_200));
        learn(n -> post("" + n, Map.of("webhook-id", "id-" + n)));
        trial(0, -1);
        assertThat(differences()).containsExactly("repeats at api POST /hooks with the same header webhook-id");
        allowing(line);
        assertThat(differences()).isEmpty();

        application = n -> post("" + n, Map.of("webhook-id", newId()));
        trial(0, -1);

        assertThat(differences()).contains("repeats at api POST /hooks with another header webhook-id");
    }

    @Test
    void serviceThatMayGetRepeatsMustGetEqualOnes() {
        allowances = new Allowances(Set.of(), Set.of(HOOKS), false, false);
        learn(n -> post("" + n, Map.of("order-id", "id-" + n, "webhook-id", newId())));
        trial(0, -1);

        assertThat(differences()).containsExactly("repeats at api POST /hooks with another header webhook-id");
    }

    @Test
    void idOfAnAttemptMayDifferOnlyBesideTheKeyThatTheLineNames() {
        traits.put(HOOKS, Set.of(Place.Trait.ANSWERED_WITH_200));
        learn(n -> post("" + n, Map.of("webhook-id", "id-" + n, "x-request-id", newId())));
        trial(0, -1);
        String line = "repeats at api POST /hooks with the same header webhook-id";

        allowing("repeats at api POST /hooks");
        assertThat(differences()).containsExactly(line);
        allowing(line);
        assertThat(differences()).isEmpty();
    }

    @Test
    void equalRequestsOfOneInputMayEachHaveTheirOwnId() {
        allowances = new Allowances(Set.of(), Set.of(HOOKS), false, false);
        learn(n -> List.of("a-", "b-").forEach(part -> post("" + n, Map.of("webhook-id", part + n))));
        trial(0, -1);

        assertThat(differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"voucher, true", "trace_id, false"})
    void lineForTheSameKeyDoesNotCoverAnotherGeneratedValue(String field, boolean isAsked) {
        learn(n -> post("{\"idempotency_key\": " + n + ", \"" + field + "\": \"" + newId() + "\"}", Map.of()));
        allowing("repeats at api POST /hooks with the same v.idempotency_key");
        trial(0, -1);

        assertThat(findings()).isEmpty();
        assertThat(differences())
                .isEqualTo(isAsked ? List.of("repeats at api POST /hooks with another v.voucher") : List.of());
    }

    @Test
    void serviceThatMayGetRepeatsIsAskedAboutAnotherTime() {
        allowances = new Allowances(Set.of(), Set.of(HOOKS), false, false);
        learn(n -> post(point(n), Map.of("order-id", "id-" + n)));
        trial(0, -1);

        assertThat(findings()).isEmpty();
        assertThat(differences()).containsExactly(OTHER_TIME);
        assertThat(questions().getFirst().text()).startsWith("To keep a time equal");
        allowing(OTHER_TIME);
        assertThat(differences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lineForARepeatDoesNotCoverAnotherTime(boolean mayOnlyRead) {
        traits.put(HOOKS, mayOnlyRead ? Set.of(Place.Trait.ANSWERED_WITH_200) : Set.of());
        learn(n -> post(point(n), Map.of()));
        allowing((mayOnlyRead ? "" : "equal ") + "repeats at api POST /hooks");
        trial(0, -1);

        assertThat(findings()).isEmpty();
        assertThat(differences()).containsExactly(OTHER_TIME);
    }

    @Test
    void timeMayDifferBesideTheHeaderThatTheLineNames() {
        traits.put(HOOKS, Set.of(Place.Trait.ANSWERED_WITH_200));
        learn(n -> post(point(n), Map.of("order-id", "id-" + n)));
        trial(0, -1);
        String line = "repeats at api POST /hooks with the same header order-id";

        allowing("repeats at api POST /hooks");
        assertThat(differences()).containsExactly(line);
        allowing(line);
        assertThat(differences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"field", "x-idempotency-key", "webhook-id"})
    void timeMayDifferBesideTheSameIdempotencyKey(String key) {
        allowances = new Allowances(Set.of(), Set.of(HOOKS), false, false);
        learn(n -> post(
                point(n).replace("order", key.equals("field") ? "idempotency_key" : "order"),
                key.equals("field") ? Map.of() : Map.of(key, "id-" + n)));

        assertThat(trial(0, -1)).isEmpty();
        assertThat(differences()).isEmpty();
    }

    @Test
    void equalRequestsOfOneInputMayEachKeepTheirOwnTime() {
        allowances = new Allowances(Set.of(), Set.of(HOOKS), false, false);
        Map<Long, List<String>> points = new HashMap<>();
        learn(n -> points.computeIfAbsent(n, first -> List.of(point(n), point(n)))
                .forEach(point -> post(point, Map.of())));

        assertThat(trial(0, -1)).isEmpty();
        assertThat(differences()).isEmpty();
    }

    @Test
    void repeatedRecordMayHaveAnotherTime() {
        allowances = new Allowances(Set.of(), Set.of(), true, false);
        learn(n -> append("points topic", point(n)));

        assertThat(trial(0, -1)).isEmpty();
        assertThat(differences()).isEmpty();
    }

    private String point(long number) {
        return "{\"order\": " + number + ", \"timestamp\": " + ++nowMs + "}";
    }

    private String newId() {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    private void post(String body, Map<String, String> ids) {
        String key = "" + sequence++;
        put(HOOKS, key, body);
        contents.get(HOOKS).computeIfPresent(key, (same, plain) -> new Effect("", plain.fields(), key, ids));
    }

    @Test
    void repeatedPatchIsAQuestionAlsoWithoutContentInItsAnswer() {
        traits.put("api POST /orders", Set.of(Place.Trait.PATCHED));
        learn(n -> append("api POST /orders", "" + n));

        assertThat(trial(0, -1)).isEmpty();
        assertThat(differences()).containsExactly("equal repeats at api POST /orders");
    }
}
