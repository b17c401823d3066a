package io.tidemark.chaos.internal.engine.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.traffic.Step.Role;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StepNamesTest {
    private static Step request(String statement) {
        return new Step(
                0, Role.SERVICE, "request to db (" + statement + ")", "db", false, statement.startsWith("COMMIT"));
    }

    private static List<String> namesOf(Step... steps) {
        StepNames names = new StepNames(List.of(steps));
        return names.steps().stream().map(names::of).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "insert into payment(id) values (?) on conflict (id) do update set a = ? | INSERT payment",
                "UPDATE shop.\"account\" set balance = balance + ?                        | UPDATE account",
                "insert ignore into `größe` values (?)                                    | INSERT größe",
                "with old as (delete from outbox returning id) select id from old         | DELETE outbox",
                "select p.id from payment p where p.id = ? for update skip locked         | SELECT payment",
                "merge into ballot values (?)                                             | MERGE ballot",
                "COMMIT of update account set balance = ?                                 | COMMIT",
                "DELETE /orders/?                                                         | DELETE /orders/?",
                "SET order:?                                                              | SET order:?"
            })
    void aStatementIsNamedByItsVerbAndItsTable(String statement, String name) {
        assertThat(namesOf(request(statement))).containsExactly(name);
    }

    @Test
    void noTwoStepsHaveOneName() {
        assertThat(namesOf(
                        request("update a set x = ?"),
                        request("COMMIT of update a set x = ?"),
                        request("update a set y = ?"),
                        request("COMMIT of insert into b values (?)"),
                        new Step(0, Role.PRODUCE, "PRODUCE to bills", "bills", false),
                        new Step(1, Role.PRODUCE, "PRODUCE to bills", "bills", false),
                        new Step(0, Role.COMMIT, "OFFSET_COMMIT", "", false)))
                .containsExactly(
                        "UPDATE a",
                        "COMMIT of UPDATE a",
                        "UPDATE a #2",
                        "COMMIT of INSERT b",
                        "send to bills",
                        "send to bills in application 2",
                        "offset commit");
    }
}
