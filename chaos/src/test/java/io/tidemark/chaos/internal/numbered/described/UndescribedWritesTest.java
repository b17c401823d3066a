package io.tidemark.chaos.internal.numbered.described;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.run.Services.Kind;
import io.tidemark.chaos.internal.engine.run.Services.Sent;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class UndescribedWritesTest {
    private static final Sent BOOK = sql("insert into ledger(id) values (?)");
    private static final Sent MARK = sql("insert into seen(id) values (?)");
    private static final Sent MAIL = sent("mail", Language.HTTP, "POST /messages");
    private static final Optional<String> DB = Optional.of("db");

    @Test
    void serviceWithoutASinkIsAQuestion() {
        assertThat(differences(List.of(MAIL), List.of())).containsExactly("writes to POST /messages at mail");
    }

    @Test
    void sinkCoversAllStatementsOnOneTable() {
        List<Sent> writes = List.of(BOOK, sql("UPDATE \"LEDGER\" set a = ?"), sql("SAVEPOINT s"), sql("COMMIT"));

        assertThat(differences(writes, List.of(DB))).isEmpty();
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
    void sinkCoversNoRequestThatMayWriteAnything() {
        assertThat(differences(List.of(sent("db", Language.UNKNOWN, "")), List.of(DB)))
                .containsExactly("writes to unknown data at db");
        assertThat(differences(List.of(sql("call book(?)")), List.of(DB)))
                .containsExactly("writes to unknown data at db");
    }

    @Test
    void writeOfAStartIsNoQuestion() {
        assertThat(differences(List.of(BOOK, new Sent(MARK.kind(), true, false)), List.of(DB)))
                .isEmpty();
    }

    private static Sent sql(String statement) {
        return sent("db", Language.SQL, statement);
    }

    private static Sent sent(String service, Language language, String statement) {
        return new Sent(new Kind(service, language, statement, null, null), false, false);
    }

    private static List<String> differences(List<Sent> writes, List<Optional<String>> sinks) {
        return UndescribedWrites.ofServices(writes, sinks).stream()
                .map(Question::difference)
                .toList();
    }
}
