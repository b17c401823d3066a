package io.tidemark.chaos.internal.numbered.twins;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Gap;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.internal.content.fields.Fields;
import java.time.Instant;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users paste the names of differences into their tests, so these tests also keep each name as it is. */
class QuestionsTest extends Scripted {
    private static final String CHARGES = "bank POST /charges";

    private final LongConsumer pay = n -> put("payment", "" + n, "{\"order\": " + n + "}");

    /** The difference fails {@code verify()} as a question, until the test allows it. */
    private void assertIsQuestion(String difference) {
        allowing();
        assertThat(findings()).isEmpty();
        assertThat(differences()).containsExactly(difference);
        assertIsAllowedBy(difference);
    }

    /** The difference is a finding of {@code verify()}, which the test can allow. */
    private void assertIsFinding(String difference, String finding) {
        allowing();
        assertThat(findings()).first().asString().contains(finding);
        assertIsAllowedBy(difference);
    }

    private void assertIsAllowedBy(String difference) {
        allowing(difference);
        assertThat(findings()).isEmpty();
        assertThat(questions()).isEmpty();
    }

    private void writes(String statement, String place, Write.Fact... facts) {
        writes.add(new Write(statement, "db", Set.of(place), Set.of(), "", Set.of(facts)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestWhoseOnlyAnswerIsAConflictIsAQuestion(boolean namesItsInput) {
        LongFunction<String> body = n -> namesItsInput ? "{\"order\": " + n + "}" : "{}";
        learn(n -> append(CHARGES, body.apply(n)));

        trial(n -> conflict(body.apply(n)));

        assertIsQuestion("requests at " + CHARGES + " that were answered only with 409");
    }

    @Test
    void conflictOfAnotherInputExcusesNoLoss() {
        learn(n -> append(CHARGES, "{\"order\": " + n + "}"));

        trial(n -> conflict("{\"order\": " + (n + 1) + "}"));

        allowing("requests at " + CHARGES + " that were answered only with 409");
        assertThat(findings()).singleElement().asString().contains("left no request");
    }

    private void conflict(String json) {
        conflicts.put(CHARGES, List.of(new Effect("", Fields.of("v", json.getBytes(UTF_8)), "")));
    }

    /** Another test adds a row for each of the first inputs, and for all inputs of the trial. */
    @ParameterizedTest
    @ValueSource(ints = {0, 5, 20, 30})
    void tableOfAnotherTestIsListedAndRaisesNoQuestion(int busyInputs) {
        traits.put("stock", Set.of(Place.Trait.UNNAMED));
        learn(pay.andThen(n -> {
            if (samples.size() <= busyInputs || model != null) {
                append("stock", "{\"item\": \"" + UUID.randomUUID() + "\"}");
            }
        }));
        trial(-1, -1);

        assertThat(findings()).isEmpty();
        assertThat(questions()).isEmpty();
        assertThat(report().gaps()).extracting(Gap::what).contains("stock");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void tableOfAHiddenTriggerIsCompared(boolean namesItsInput) {
        traits.put("charge", Set.of(Place.Trait.UNNAMED));
        learn(pay.andThen(n -> append("charge", "{\"order\": " + (namesItsInput ? n : 0) + "}")));
        trial(0, -1);

        assertThat(Stream.concat(findings().stream(), questions().stream().map(Question::seen)))
                .singleElement()
                .asString()
                .contains("charge");
    }

    @Test
    void nameOfALogAsksButALossThereIsAFinding() {
        learn(n -> append("payment_log", "" + n));
        trial(0, -1);
        assertIsQuestion("further entries in payment_log");
        assertThat(trial(-1, 0)).hasSize(1);
    }

    @Test
    void keyInTheBodyAllowsOnlyRepeatsWithThatKey() {
        Map<Long, UUID> keys = new HashMap<>();
        learn(n -> append(
                CHARGES,
                "{\"order\": " + n + ", \"idempotency_key\": \"" + keys.computeIfAbsent(n, first -> UUID.randomUUID())
                        + "\"}"));
        trial(0, -1);
        assertIsQuestion("repeats at bank POST /charges with the same v.idempotency_key");
        trial(n -> {
            append(CHARGES, "{\"order\": " + n + ", \"idempotency_key\": \"" + UUID.randomUUID() + "\"}");
            append(CHARGES, "{\"order\": " + n + ", \"idempotency_key\": \"" + UUID.randomUUID() + "\"}");
        });
        assertThat(findings()).singleElement().asString().contains("left 2 requests");
    }

    @Test
    void waiverOfAQueryDoesNotCoverAMutationAtTheSamePath() {
        traits.put("api POST /graphql", Set.of(Place.Trait.ANSWERED_WITH_200));
        LongConsumer query = n -> append("api POST /graphql", "{\"op\": \"price\", \"id\": " + n + "}");
        learn(query.andThen(n -> append("api POST /graphql", "{\"op\": \"charge\", \"id\": " + n + "}")));
        trial(query.andThen(application));
        assertIsQuestion("repeats at api POST /graphql where v.op is price");
        trial(0, -1);
        assertThat(differences()).containsExactly("repeats at api POST /graphql where v.op is charge");
    }

    @Test
    void requestForATokenNamesNoInput() {
        traits.put("api POST /token", Set.of(Place.Trait.ANSWERED_WITH_200));
        learn(pay.andThen(n -> append("api POST /token", "1")));
        trial(0, -1);
        assertIsQuestion("repeats at api POST /token that name no input");
    }

    @Test
    void equalRepeatCanBeAllowedWithoutAnUnequalOne() {
        learn(n -> append("mail", "{\"order\": " + n + "}"));
        assertThat(trial(0, -1)).hasSize(1);
        assertThat(questions()).isEmpty();
        assertIsAllowedBy("equal repeats in mail");
    }

    @Test
    void lastErrorOfAnOutboxIsAQuestion() {
        learn(n -> put("outbox", "" + n, "{\"order\": " + n + ", \"error\": null}"));
        trial(n -> put("outbox", "" + n, "{\"order\": " + n + ", \"error\": \"timeout\"}"));
        assertIsQuestion("another value in outbox.v.error");
    }

    @Test
    void repeatsMustAgreeInTheirGeneratedIds() {
        allowances = new Allowances(Set.of(), Set.of(), true, false);
        learn(n -> append(
                "invoices topic",
                "{\"order\": " + n + ", \"invoice\": \"" + UUID.randomUUID() + "\", \"sent\": \""
                        + Instant.ofEpochMilli(nowMs++) + "\"}"));
        trial(0, -1);
        assertIsFinding("repeats in invoices topic with another v.invoice", "in a later one v.invoice is");
    }

    @Test
    void dateThatInputMovesIsComparedButTheCurrentTimeIsNot() {
        LocalDate[] until = {LocalDate.of(2000, 1, 1)};
        learn(pay.andThen(n -> {
            until[0] = until[0].plusDays(30);
            put(
                    "subscription",
                    "1",
                    "{\"until\": \"" + until[0] + "\", \"touched\": \"" + Instant.ofEpochMilli(nowMs) + "\"}");
        }));
        trial(0, -1);
        assertIsFinding("another value in subscription.v.until", "rose by 390 days instead of 360 days");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void versionIsWaivedOnlyByTheStatementThatLocksWithIt(boolean isLock) {
        writes.add(new Write(
                "update account", "db", Set.of("account"), isLock ? Set.of("v.version") : Set.of(), "", Set.of()));
        learn(pay.andThen(n -> put("account", "1", "{\"version\": " + ++sequence + "}")));
        trial(0, -1);
        assertThat(differences()).hasSize(isLock ? 0 : 1);
    }

    @Test
    void amountThatAStatementComparesAndSetsIsNoLock() {
        writes.add(new Write("update account", "db", Set.of("account"), Set.of("v"), "", Set.of()));
        learn(pay.andThen(n -> add("account", "shop", 30)));
        trial(0, -1);
        assertIsQuestion("another value in account.v");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void runningBalanceIsComparedAcrossASecondDelivery(boolean isAfterCommitToo) {
        learn(n -> put("ledger", "" + n, "{\"order\": " + n + ", \"after\": " + 30 * ++sequence + "}"));
        assertThat(new Redelivery(model).fields()).containsExactly("ledger.v.after");
        deliverTwice(History.Kind.SECOND_DELIVERY);
        if (isAfterCommitToo) {
            deliverTwice(History.Kind.COMMIT);
            assertIsQuestion("another value in ledger.v.after");
        } else {
            assertIsFinding(
                    "another value in ledger.v.after", "once more when it was delivered again, from [1830] to [1860]");
        }
    }

    private void deliverTwice(History.Kind kind) {
        end(History.Kind.RECOVERY);
        long number = send();
        application.accept(number);
        end(History.Kind.FIRST_DELIVERY);
        application.accept(number);
        end(kind);
    }

    @Test
    void deadLetterIsKnownByItsRecordAndNotByItsName() {
        mayHaveErrors = false;
        learn(pay);
        trial(n -> append("parked topic", input.apply(n)));
        assertIsQuestion("dead letters in parked topic");
        assertThat(assessment().setAside()).containsValue("parked topic");
    }

    @Test
    void recordThatOnlyNamesItsInputIsARejection() {
        learn(pay);
        trial(n -> append("orders-dlq topic", "" + n));
        assertIsQuestion("an input that is rejected in orders-dlq topic");
    }

    @Test
    void paidAndCancelledIsAFinding() {
        learn(pay);
        trial(pay.andThen(n -> append("cancelled topic", input.apply(n))));
        assertIsFinding("an input that is done and also in cancelled topic", "left 1 record in cancelled topic");
    }

    @Test
    void waiverOfADoneDeadLetterDoesNotCoverAHalfDoneOne() {
        learn(pay.andThen(n -> put("seen", "" + n, "" + n)));
        trial(application.andThen(n -> append("errors topic", input.apply(n))));
        assertIsQuestion("an input that is done and also in errors topic");
        trial(n -> {
            put("seen", "" + n, "" + n);
            append("errors topic", input.apply(n));
        });
        assertThat(differences()).containsExactly("an input in errors topic that has effects only in seen");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void inputThatIsSetAsideMustAddNothingToASum(boolean adds) {
        learn(n -> add("account", "shop", 30));
        trial(n -> {
            add("account", "shop", adds ? 30 : 0);
            append("parked topic", input.apply(n));
        });
        allowing("dead letters in parked topic");
        assertThat(differences()).hasSize(adds ? 1 : 0);
        assertThat(differences()).isSubsetOf("an unknown total of account.v beside inputs that are not done");
    }

    @Test
    void failedReplyIsAQuestionOnlyWithoutTheOtherEffects() {
        LongConsumer fail = n -> append("replies topic", "{\"order\": " + n + ", \"state\": \"FAILED\"}");
        learn(pay.andThen(n -> append("replies topic", "{\"order\": " + n + ", \"state\": \"BOOKED\"}")));
        trial(fail);
        assertIsQuestion("an input that is rejected in replies topic with v.state FAILED");
        trial(pay.andThen(fail));
        assertThat(findings()).singleElement().asString().contains("v.state is [FAILED] instead of [BOOKED]");
    }

    @Test
    void deadLetterBesideALogOfItsAttemptIsAQuestion() {
        LongConsumer log = n -> append("attempts", "" + n);
        learn(log.andThen(pay));
        trial(log.andThen(n -> append("parked topic", input.apply(n))));
        assertIsQuestion("an input in parked topic that has effects only in attempts");
    }

    @Test
    void failedReplyBesideARequestThatMayOnlyReadIsAQuestion() {
        traits.put("api POST /prices", Set.of(Place.Trait.ANSWERED_WITH_200));
        LongConsumer ask = n -> append("api POST /prices", "" + n);
        LongConsumer fail = n -> append("replies topic", "{\"order\": " + n + ", \"state\": \"FAILED\"}");
        learn(ask.andThen(pay).andThen(n -> append("replies topic", "{\"order\": " + n + ", \"state\": \"BOOKED\"}")));
        trial(ask.andThen(fail));
        assertIsQuestion(
                "an input that is rejected in replies topic with v.state FAILED and has effects only in api POST /prices");
        trial(ask.andThen(pay).andThen(fail));
        assertThat(findings()).singleElement().asString().contains("v.state is [FAILED] instead of [BOOKED]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void timeOfAChangeDoesNotAccountForTheDataBesideIt(boolean hasData) {
        writes("merge into purchase", "purchase");
        learn(pay.andThen(n -> put(
                "purchase",
                "p-1",
                "{\"id\": \"p-1\", \"saved\": \"" + Instant.ofEpochMilli(nowMs) + "\""
                        + (hasData ? ", \"amount\": " + amountOf(n) : "") + "}")));
        assertThat(differences())
                .hasSize(hasData ? 1 : 0)
                .isSubsetOf("writes to purchase that leave nothing to compare");
    }

    @Test
    void runningBalanceThatSkipsAnAmountIsAFindingInAnyTrial() {
        long[] balances = new long[3];
        learn(n -> put(
                "ledger",
                "" + n,
                "{\"order\": " + n + ", \"after\": " + (balances[(int) (n % 3)] -= amountOf(n)) + "}"));
        trial(-1, -1);
        assertThat(differences()).isEmpty();
        trial(10, -1);
        assertIsFinding("another value in ledger.v.after", "not an earlier one minus the value.amount of its input");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "1, 2", "1, 12", "2, 6", "50, 100", "-1, 3"})
    void sequenceIsNoRunningSumOfAMultipleOfItsIncrement(int increment, int seats) {
        input = n -> "{\"id\": \"o-" + n + "\", \"seats\": " + seats + "}";
        learn(n -> put("booking", "" + n, "{\"order\": " + n + ", \"number\": " + (sequence += increment) + "}"));
        sequence += increment;
        trial(-1, -1);
        assertThat(differences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 50})
    void keyAndItsCopyAreNoRunningSumOfTheirIncrement(int seats) {
        input = n -> "{\"id\": \"o-" + n + "\", \"seats\": " + seats + "}";
        learn(n -> {
            String booking = "{\"order\": " + n + ", \"number\": " + (sequence += seats) + "}";
            put("booking", "" + sequence, booking);
            put("tickets topic", "" + n, booking);
        });
        sequence += seats;
        trial(-1, -1);
        assertThat(differences()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "2, 3", "30, 1"})
    void runningSumOfEqualAmountsIsFoundBesideAGeneratedKey(int seats, int halls) {
        input = n -> "{\"id\": \"o-" + n + "\", \"seats\": " + seats + "}";
        long[] taken = new long[halls];
        learn(n -> put(
                "booking",
                "" + ++sequence,
                "{\"order\": " + n + ", \"number\": " + sequence + ", \"taken\": " + (taken[(int) (n % halls)] += seats)
                        + "}"));
        sequence++;
        taken[0] += seats;
        trial(-1, -1);
        assertIsFinding("another value in booking.v.taken", "not an earlier one plus the value.seats");
    }

    @Test
    void secondOutcomeStaysAFindingWhenTheFirstIsOverwritten() {
        input = n -> "{\"id\": \"o-" + n + "\"}";
        learn(n -> put("latest", "c" + n % 5, "{\"order\": " + n + "}"));
        trial(-1, -1);
        LongConsumer usual = application;
        application = usual.andThen(n -> {
            if (Rounds.positionOf(n) == Rounds.SIZE - 1) {
                append("parked topic", input.apply(n));
            }
        });
        trial(-1, -1);
        application = usual;
        trial(-1, -1);
        assertThat(findings()).singleElement().asString().contains("left 1 record in parked topic");
    }

    @Test
    void entryInALogDoesNotShowThatAnInputHasAddedToASum() {
        LongConsumer log = n -> append("attempts", "" + n);
        learn(log.andThen(n -> add("account", "shop", 30)));
        trial(log.andThen(n -> append("parked topic", input.apply(n))));
        assertIsQuestion("an input in parked topic that has effects only in attempts");
    }

    @Test
    void endOfOneAccountDoesNotFillTheGapInAnother() {
        input = n -> "{\"id\": \"o-" + n + "\", \"amount\": 30, \"account\": \"a" + n % 2 + "\"}";
        // At the end of the trial, the second account has just the balance that the first one has skipped.
        long[] balances = {0, -30};
        learn(n -> put("ledger", "" + n, "{\"order\": " + n + ", \"after\": " + (balances[(int) (n % 2)] += 30) + "}"));
        trial(8, -1);
        assertIsFinding("another value in ledger.v.after", "not an earlier one plus");
    }

    @Test
    void halfDoneInputIsNoSecondFindingInASum() {
        LongConsumer mark = n -> put("seen", "" + n, "" + n);
        learn(mark.andThen(pay).andThen(n -> add("account", "shop", 30)));
        trial(mark.andThen(n -> append("parked topic", input.apply(n))));
        assertThat(findings()).isNotEmpty().noneMatch(finding -> finding.contains("account"));
    }

    @Test
    void topicThatIsReadBackIsCompared() {
        traits.put("events topic", Set.of(Place.Trait.READ_BACK));
        learn(pay.andThen(n -> append("events topic", "" + n)));
        trial(0, -1);
        assertIsQuestion("further or other records in the intermediate topic events topic");
        assertIsAllowedBy("differences in the intermediate topic events topic");
    }

    @Test
    void keysWithAnExpiryAreCompared() {
        traits.put("price", Set.of(Place.Trait.EXPIRING));
        learn(pay.andThen(n -> put("price", "" + n, "" + n)));
        trial(0, -1);
        trial(pay);
        allowing("differences in the cache price");
        assertThat(differences()).containsExactly("losses in the cache price");
    }

    @Test
    void lossInATableThatNoStatementNamesIsAFinding() {
        traits.put("history", Set.of(Place.Trait.UNNAMED));
        learn(pay.andThen(n -> put("history", "" + n, "" + n)));
        trial(pay);
        assertIsFinding("losses in history", "left no row in history");
    }

    @Test
    void writeThatLeavesNothingIsOpenAndARowThatStaysIsAFinding() {
        writes("insert into outbox", "outbox");
        learn(pay);
        assertIsQuestion("writes to outbox that leave nothing to compare");
        trial(pay.andThen(n -> put("outbox", "" + n, "" + n)));
        assertThat(findings()).singleElement().asString().contains("where none stays without a fault");
    }

    @ParameterizedTest
    @CsvSource({"true, true, 0", "true, false, 1", "false, true, 1"})
    void outboxIsComparedIfItsRowsWereSeenAndTheApplicationDeletesThem(
            boolean wereSeen, boolean deletes, int questions) {
        writes("insert into outbox", "outbox");
        writes(deletes ? "delete from outbox" : "update outbox", "outbox");
        contents.put("outbox", new HashMap<>());
        occupied.add(wereSeen ? "outbox" : "payment");
        learn(pay);
        assertThat(questions()).hasSize(questions);
    }

    @Test
    void rowThatASnapshotCatchesOnItsWayThroughAnOutboxChangesNothing() {
        writes("insert into outbox", "outbox");
        writes("delete from outbox", "outbox");
        occupied.add("outbox");
        learn(pay.andThen(n -> {
            contents.put("outbox", new HashMap<>());
            if (samples.size() == 2 * Rounds.SIZE) {
                put("outbox", "" + n, "" + n);
            }
        }));
        assertThat(questions()).isEmpty();
    }

    @Test
    void updateThatMatchesNoRowIsOpenBesideAnInsert() {
        writes("insert into payment", "payment");
        writes("update payment set state = ?", "payment", Write.Fact.NEVER_CHANGED_A_ROW);
        learn(pay);
        assertIsQuestion("no effect of update payment set state = ?");
    }

    @Test
    void storeThatNothingReadsIsOpen() {
        writes.add(new Write("request to mongo", "mongo", Set.of(), Set.of(), "its protocol is unknown", Set.of()));
        learn(pay);
        assertIsQuestion("writes to mongo that the test cannot read");
    }

    @Test
    void evidenceWaivesWithoutAQuestion() {
        writes("insert into migrations", "migrations", Write.Fact.ONLY_AT_START);
        writes("PRODUCE to app-counts-changelog", "app-counts-changelog", Write.Fact.INTERNAL_TOPIC);
        writes.add(new Write("select nextval(?)", "db", Set.of(), Set.of(), "", Set.of(Write.Fact.KEEPS_DATA)));
        learn(pay);
        assertThat(questions()).isEmpty();
    }

    @Test
    void inputThatIsAllRefusedIsNotLearnedAsNormal() {
        learn(n -> put("payment", "" + n, "{\"order\": " + n + ", \"state\": \"REJECTED\"}"));
        assertThat(new Preconditions(model).questions()).hasSize(1);
        assertIsQuestion("each input in payment with v.state REJECTED");
    }

    @Test
    void onlyDeadLettersCompareNothing() {
        learn(n -> append("orders-dlq-topic", input.apply(n)));
        assertThat(new Preconditions(model).whyNothingIsCompared(policy)).contains("each input to a dead letter topic");
        allowing("each input in orders-dlq-topic");
        assertThat(new Preconditions(model).whyNothingIsCompared(policy)).isEmpty();
    }

    @Test
    void creditThatRunsOutIsNotLearnedAsNormal() {
        learn(n -> put(
                "payment",
                "" + n,
                "{\"order\": " + n + ", \"state\": \"" + (samples.size() > 30 ? "OPEN" : "PAID") + "\"}"));
        assertThat(new Preconditions(model).questions()).hasSize(1);
        assertIsQuestion("a change of payment.v.state without a fault");
    }

    @Test
    void inputsThatCollapseIntoOneRowStopTheRun() {
        writes("merge into purchase", "purchase");
        learn(pay.andThen(n -> put("purchase", "p-1", "1")));
        assertThat(new Preconditions(model).questions())
                .singleElement()
                .satisfies(question -> assertThat(question.seen()).contains("a single row"));
    }
}
