package io.tidemark.chaos.internal.proxy.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SqlWriteTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    insert into payment(id, amount) values (?, ?)                             | payment
                    INSERT IGNORE shop.Payment SET id = ?                                     | shop.Payment
                    insert into "a b"."c""d;" values (?)                                      | a b.c"d;
                    insert into `db`.`order` select id from cart                              | db.order
                    insert into a values (?) on conflict (id) do update set n = a.n + ?       | a
                    insert into a values (?) on duplicate key update n = replace(n, ?, ?)     | a
                    replace into a values (?)                                                 | a
                    upsert into a values (?)                                                  | a
                    merge into a key(id) values (?)                                           | a
                    merge into a t using b on t.id = b.id when matched then update set n = ?  | a
                    merge into a using b on x when not matched then insert values (?)         | a
                    update only cat.shop.a as t set n = ? from b where t.id = b.id            | shop.a
                    update a x join b y on x.id = y.id set y.n = x.n                          | b
                    update a, b set a.n = ?, b.n = ?                                          | a b
                    update a left join b on a.id = b.id set n = ?                             | a b
                    update a left join (b x join c on x.id = c.id) on ? set a.n = ?, x.n = ?  | a b
                    update a join (select id, n from b) x on a.id = x.id set n = ?            | a
                    delete y from ((a x join b y on x.id = y.id), c)                          | b
                    delete from a where id in (select id from b for update skip locked)       | a
                    delete from a using b where a.id = b.id                                   | a
                    delete x from a x join b y on x.id = y.id                                 | a
                    delete from x, y using a as x join b as y where x.id = y.id               | a b
                    with d as (delete from a returning *) insert into b select * from d       | a b
                    select id from final table (insert into a values (?))                     | a
                    begin; insert into a values (?); update b set n = ?; commit               | a b
                    truncate table a, b                                                       | a b
                    copy a (id) from stdin                                                    | a
                    load data local infile ? replace into table a                             | a
                    set statement max_statement_time = ? for delete from a                    | a
                    """)
    void findsTheTablesThatAStatementWrites(String sql, String tables) {
        SqlWrite write = SqlWrite.of(sql).orElseThrow();

        assertThat(write.targets().stream()
                        .map(SqlWrite.Target::table)
                        .map(table -> (table.owner().isEmpty() ? "" : table.owner() + ".") + table.name())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(tables);
        assertThat(write.isOpaque()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "call pay(?)",
                "do ?",
                "execute plan(?)",
                "select id into copy from a",
                "insert into a values (?) ...",
                "update users set password ...",
                "insert",
                "update",
                "delete from",
                "frobnicate a"
            })
    void whatItDoesNotUnderstandIsOpaque(String sql) {
        assertThat(SqlWrite.of(sql).orElseThrow().isOpaque()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"COMMIT", "ROLLBACK", "savepoint ?", "create table a(id int references b on delete cascade)"})
    void controlAndDefinitionsAreNoWrites(String sql) {
        assertThat(SqlWrite.of(sql)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"select nextval(?)", "call next value for s", "select pg_advisory_xact_lock(?)", "lock table a"})
    void sequencesAndLocksReachNothing(String sql) {
        SqlWrite write = SqlWrite.of(sql).orElseThrow();

        assertThat(write.targets()).isEmpty();
        assertThat(write.functions()).isEmpty();
        assertThat(write.isOpaque()).isFalse();
    }

    @Test
    void listsTheFunctionsThatMayWrite() {
        assertThat(SqlWrite.of("insert into shop.a(id) values (lower(shop.Pay(?)))")
                        .orElseThrow()
                        .functions())
                .containsExactly("pay");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    update t set n = ?, v = ? where id = ? and v = ?                 | [v]
                    update t set n = ?, "V" = "V" + ? where (t.id = ? and t."V" = ?) | [v]
                    update t set n = ?, v = ? where id = ? and v < ?                 | []
                    update t set n = ?, v = ? where id = ? or v = ?                  | []
                    update t set n = ?, v = ? where id = ? and v = ? + n             | []
                    """)
    void findsTheColumnsThatAnUpdateSetsAndCompares(String sql, String columns) {
        assertThat(SqlWrite.of(sql).orElseThrow().compared()).hasToString(columns);
    }
}
