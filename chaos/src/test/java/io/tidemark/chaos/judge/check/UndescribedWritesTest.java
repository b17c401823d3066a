package io.tidemark.chaos.judge.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.report.Question;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndescribedWritesTest {
    private static final Step BOOK = step("db", "insert into ledger(id) values (?)");
    private static final Step MARK = step("db", "insert into seen(id) values (?)");
    private static final Step MAIL = step("mail", "POST /messages");
    private static final Optional<String> DB = Optional.of("db");

    @Test
    void serviceWithoutASinkIsAQuestion() {
        assertThat(differences(List.of(MAIL), List.of())).containsExactly("writes to POST /messages at mail");
    }

    @Test
    void sinkCoversAllStatementsOnOneTable() {
        Step commit = new Step(0, Step.Role.SERVICE, "request to db (COMMIT of x)", "db", false, true);
        List<Step> steps = List.of(BOOK, step("db", "UPDATE \"LEDGER\" set a = ?"), step("db", "SAVEPOINT s"), commit);

        assertThat(differences(steps, List.of(DB))).isEmpty();
    }

    @Test
    void secondTableIsOneQuestionUnlessItHasASinkToo() {
        assertThat(differences(List.of(MARK, BOOK), List.of(DB))).containsExactly("writes to ledger, seen at db");
        assertThat(differences(List.of(MARK, BOOK), List.of(DB, DB))).isEmpty();
    }

    @Test
    void sinkCoversNoOtherService() {
        assertThat(differences(List.of(BOOK, MAIL), List.of(DB))).containsExactly("writes to POST /messages at mail");
    }

    @Test
    void sinkOfAnUnknownServiceCoversOnlyASingleOne() {
        assertThat(differences(List.of(BOOK), List.of(Optional.empty()))).isEmpty();
        assertThat(differences(List.of(BOOK, MAIL), List.of(Optional.empty()))).hasSize(2);
    }

    @Test
    void encryptedRequestsAreNotNamedByTheirNumbers() {
        List<Step> steps = List.of(
                new Step(0, Step.Role.SERVICE, "the 1st request to db", "db", false),
                new Step(0, Step.Role.SERVICE, "the 2nd request to db", "db", false));

        assertThat(differences(steps, List.of(DB))).containsExactly("writes to db");
    }

    private static Step step(String service, String statement) {
        return new Step(0, Step.Role.SERVICE, "request to " + service + " (" + statement + ")", service, false);
    }

    private static List<String> differences(List<Step> steps, List<Optional<String>> sinks) {
        return UndescribedWrites.ofServices(steps, sinks).stream()
                .map(Question::difference)
                .toList();
    }
}
