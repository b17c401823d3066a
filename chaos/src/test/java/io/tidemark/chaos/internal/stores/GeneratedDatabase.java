package io.tidemark.chaos.internal.stores;

import static io.tidemark.chaos.internal.stores.DatabaseServer.H2;
import static io.tidemark.chaos.internal.stores.DatabaseServer.MARIADB;
import static io.tidemark.chaos.internal.stores.DatabaseServer.MYSQL;
import static io.tidemark.chaos.internal.stores.DatabaseServer.POSTGRES;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.instances.H2Server;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** A shop in a database, with a random choice of keys, triggers, routines and rights. */
public final class GeneratedDatabase implements GeneratedStore {
    private static final List<String> ODD_NAMES =
            List.of("\"open  items\"", "\"a-null\"", "\"(a), (a)\"", "\"it's; 100% --\"", "\"select\"", "tab$1");

    private final String name = "undo" + UUID.randomUUID().toString().substring(24);
    private final String second = name + "_2";
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
    private final DatabaseServer server;
    private final RunScope scope;
    private final Connection admin;
    private final Key key;
    private final Rights rights;
    private final String audit;
    private final String ofOther;

    /** If true, the first undo writes no row that has a trigger for times. It deletes payments, which the last one must write again. */
    private final boolean isFirstUndoEasy;

    private final Meddling meddling;
    private final boolean hasLargeObjects;
    /** With its quotes. */
    private final String oddTable;

    private final List<String> drawnByOther = new ArrayList<>();
    private final List<Connection> openTransactions = new ArrayList<>();
    private final List<String> marked = new ArrayList<>();
    private boolean isMeddling;
    private int writesOfOther;

    /** What a further program does after each order of a replay. */
    private enum Meddling {
        NONE,
        MARKS_THE_PAYMENT,
        KEEPS_A_TRANSACTION_OPEN,
        DRAWS_FROM_ITS_SEQUENCE,
        DRAWS_FROM_THE_SHOPS_SEQUENCE
    }

    private enum Key {
        COUNTED,
        SEQUENCE,
        RANDOM,
        NATURAL
    }

    private enum Rights {
        ADMIN,
        OWNER,
        WRITER
    }

    private enum Trait {
        TRANSACTIONS(2),
        SNAPSHOTS(4),
        BATCH(2),
        CASCADE(2),
        UNIQUE_ORDER(2),
        OUTBOX(3),
        VIEW(4),
        ROUTINE(4),
        AUDIT(3),
        AUDIT_ELSEWHERE(2),
        TIME_AT_UPDATE(4),
        TIME_AT_INSERT(10),
        APPEND_ONLY(15),
        NO_DELETE_RIGHT(10),
        ROW_SECURITY(8),
        VERSIONED(20),
        HIDDEN_SECOND(4);

        final int oneIn;

        Trait(int oneIn) {
            this.oneIn = oneIn;
        }
    }

    /** A trigger of H2, which does what its name says. */
    public static final class ByName implements org.h2.api.Trigger {
        private String job = "";

        @Override
        public void init(Connection connection, String schema, String trigger, String table, boolean before, int type) {
            job = trigger;
        }

        @Override
        public void fire(Connection connection, Object[] old, Object[] row) throws SQLException {
            if (job.startsWith("TIME")) {
                row[row.length - 1] = LocalDateTime.now(ZoneOffset.UTC);
            } else if (job.startsWith("AUDIT")) {
                DatabaseServer.run(
                        connection,
                        "insert into " + (job.endsWith("ELSEWHERE") ? connection.getCatalog() + "_2." : "")
                                + "audit(ord) values ('" + row[0] + "')");
            } else {
                throw new SQLException("forbidden", "45000");
            }
        }
    }

    /** @param rare chooses the rare situations */
    GeneratedDatabase(DatabaseServer server, Random random, Random rare, Cluster cluster) throws SQLException {
        this.server = server;
        this.scope = new RunScope(cluster, true);
        Stream.of(Trait.values())
                .filter(trait -> random.nextInt(trait.oneIn) == 0)
                .forEach(traits::add);
        Key any = Key.values()[random.nextInt(4)];
        key = server == MYSQL && any == Key.SEQUENCE ? Key.COUNTED : any;
        rights = Rights.values()[random.nextInt(3)];
        keepIf(server != H2, Trait.VIEW, Trait.ROUTINE);
        keepIf(server == POSTGRES, Trait.ROW_SECURITY);
        keepIf(server == MARIADB, Trait.VERSIONED);
        keepIf(rights == Rights.WRITER, Trait.NO_DELETE_RIGHT);
        // A trigger into another database is a listed limit for a user from whom MySQL hides triggers.
        keepIf(has(Trait.AUDIT) && !hasHiddenTriggers(), Trait.AUDIT_ELSEWHERE);
        keepIf(server.isMySql() && rights == Rights.OWNER && has(Trait.AUDIT_ELSEWHERE), Trait.HIDDEN_SECOND);
        audit = has(Trait.AUDIT_ELSEWHERE) ? second + ".audit" : "audit";
        // A history would keep the rows that the second writer has replaced.
        ofOther = List.of(second + ".memo", "note", "payment", audit, "account")
                .get(random.nextInt(has(Trait.VERSIONED) ? 4 : 5));
        meddling = meddlingOf(rare);
        // Only a trigger that the undo must switch off makes it need a lock on the whole table.
        boolean needsTableLock =
                meddling == Meddling.KEEPS_A_TRANSACTION_OPEN && server == POSTGRES && rights == Rights.OWNER;
        if (needsTableLock) {
            traits.addAll(List.of(Trait.TIME_AT_INSERT, Trait.TIME_AT_UPDATE));
        }
        hasLargeObjects = rare.nextInt(6) == 0 && server == POSTGRES;
        String odd = ODD_NAMES.get(rare.nextInt(ODD_NAMES.size()));
        oddTable = server.isMySql() ? odd.replace('"', '`') : odd;
        admin = server.create(name);
        createTables(random);
        isFirstUndoEasy = random.nextBoolean() && !needsTableLock;
        createTriggers();
        grant();
    }

    private Meddling meddlingOf(Random rare) {
        Meddling any = rare.nextInt(3) == 0 ? Meddling.values()[1 + rare.nextInt(4)] : Meddling.NONE;
        if (any == Meddling.DRAWS_FROM_THE_SHOPS_SEQUENCE && key != Key.SEQUENCE) {
            any = Meddling.DRAWS_FROM_ITS_SEQUENCE;
        }
        return any == Meddling.DRAWS_FROM_ITS_SEQUENCE && server == MYSQL ? Meddling.NONE : any;
    }

    private void keepIf(boolean isPossible, Trait... some) {
        if (!isPossible) {
            List.of(some).forEach(traits::remove);
        }
    }

    private boolean has(Trait trait) {
        return traits.contains(trait);
    }

    private boolean hasHiddenTriggers() {
        return server.isMySql() && rights == Rights.WRITER;
    }

    private void run(String... statements) throws SQLException {
        DatabaseServer.run(admin, statements);
    }

    private void createTables(Random random) throws SQLException {
        if (server == POSTGRES && rights == Rights.OWNER) {
            run("grant all on schema public, " + second + " to " + name, "set role " + name);
        }
        String counted = "id bigint " + (server.isMySql() ? "auto_increment" : "generated by default as identity")
                + " primary key";
        String time = ", changed " + (server.isMySql() ? "datetime" : "timestamp")
                + (random.nextInt(8) == 0 ? "(0))" : "(6))");
        if (key == Key.SEQUENCE) {
            run("create sequence ids increment by " + (random.nextBoolean() ? 1 : 50)
                    + (server == MARIADB && random.nextBoolean() ? " nocache" : ""));
        }
        run(
                "create table payment(" + (key == Key.COUNTED ? counted : "id bigint primary key") + ", ord varchar(20)"
                        + (has(Trait.UNIQUE_ORDER) ? " unique" : "") + time,
                "create table line(payment bigint, note varchar(20), foreign key (payment) references payment(id)"
                        + (has(Trait.CASCADE) ? " on delete cascade)" : ")"),
                "create table account(ord varchar(20) primary key, balance int" + time
                        + (has(Trait.VERSIONED) ? " with system versioning" : ""),
                "create view wallet as select ord, balance from account",
                "insert into account(ord, balance) values ('shop', 0), ('idle', 5)",
                "insert into payment(id, ord) values (-1, 'draft')",
                "insert into line values (-1, 'old')");
        for (String table : List.of("outbox", "failure", "note", audit, second + ".memo")) {
            run("create table " + table + "(" + counted + ", ord varchar(20))");
        }
        run("create table " + oddTable + "(n int)");
        if (meddling == Meddling.DRAWS_FROM_ITS_SEQUENCE) {
            run("create sequence tickets" + (server == MARIADB ? " nocache" : ""));
        }
        if (hasLargeObjects) {
            run(
                    "alter table payment add pdf oid",
                    "create function clean() returns trigger language plpgsql as $$ begin perform lo_unlink(old.pdf); return null; end $$",
                    "create trigger clean after delete on payment for each row execute function clean()");
        }
        if (key == Key.SEQUENCE && has(Trait.OUTBOX)) {
            // The sequence is also the default of a table that nobody writes.
            run("create table voucher(id bigint default " + nextId() + ")");
        }
        if (has(Trait.ROUTINE)) {
            String body = "begin if 1 = 1 then " + booking() + "; end if; end";
            run("create procedure book() " + (server == POSTGRES ? "language plpgsql as $$" + body + "$$" : body));
        }
        if (has(Trait.ROW_SECURITY)) {
            String table = random.nextBoolean() ? "account" : "line";
            run(
                    "alter table " + table + " enable row level security",
                    "create policy own on " + table + " using (true)");
        }
    }

    private String nextId() {
        return next("ids");
    }

    private String next(String sequence) {
        return server == POSTGRES ? "nextval('" + sequence + "')" : "next value for " + sequence;
    }

    private String booking() {
        return "update " + (has(Trait.VIEW) ? "wallet" : "account") + " set balance = balance + 30 where ord = 'shop'";
    }

    private void createTriggers() throws SQLException {
        String time = server == POSTGRES ? "new.changed = clock_timestamp()" : "set new.changed = now(6)";
        if (!isFirstUndoEasy) {
            createTrigger(Trait.TIME_AT_UPDATE, "before update on account", time);
            createTrigger(Trait.TIME_AT_INSERT, "before insert on account", time);
        }
        createTrigger(Trait.TIME_AT_INSERT, "before insert on payment", time);
        createTrigger(Trait.TIME_AT_UPDATE, "before update on payment", time);
        createTrigger(
                has(Trait.AUDIT_ELSEWHERE) ? Trait.AUDIT_ELSEWHERE : Trait.AUDIT,
                "after update on account",
                "insert into " + audit + "(ord) values (new.ord)");
        createTrigger(
                Trait.APPEND_ONLY,
                "before delete on failure",
                server == POSTGRES ? "raise 'forbidden'" : "signal sqlstate '45000'");
    }

    private void createTrigger(Trait trait, String when, String body) throws SQLException {
        String trigger = trait + (when.endsWith("payment") ? "_2" : "");
        if (has(trait) && server == POSTGRES) {
            run("create function " + trigger + "() returns trigger language plpgsql as $$ begin " + body
                    + "; return new; end $$");
        }
        if (has(trait)) {
            run("create trigger " + trigger + " " + when + " for each row "
                    + (server == H2
                            ? "call '" + ByName.class.getName() + "'"
                            : server == POSTGRES ? "execute function " + trigger + "()" : body));
        }
    }

    private void grant() throws SQLException {
        if (key == Key.SEQUENCE && has(Trait.OUTBOX)) {
            run("grant select on voucher to " + name);
        }
        if (server == POSTGRES) {
            run(
                    "reset role",
                    "grant usage on schema " + second + " to " + name,
                    "grant all on all sequences in schema public, " + second + " to " + name);
        } else if (rights == Rights.OWNER && server == H2) {
            run("grant alter any schema to " + name);
        } else if (server.isMySql()) {
            run("grant " + (rights == Rights.OWNER ? "all" : "select, insert, update, execute") + " on " + name
                    + ".* to " + name);
            if (rights == Rights.OWNER && !has(Trait.HIDDEN_SECOND)) {
                run("grant all on " + second + ".* to " + name);
            }
        }
        for (String table : List.of(
                "payment",
                "line",
                "account",
                "wallet",
                "outbox",
                "failure",
                "note",
                audit,
                second + ".memo",
                oddTable)) {
            if (rights == Rights.WRITER) {
                run("grant select, insert, update"
                        + (has(Trait.NO_DELETE_RIGHT) && table.equals("failure") ? "" : ", delete") + " on " + table
                        + " to " + name);
            }
        }
    }

    private String url() {
        return rights == Rights.ADMIN ? server.adminUrl(name) : server.userUrl(name);
    }

    @Override
    public void addTo(SavedStores stores, BooleanSupplier breaks) {
        stores.addDatabase("store", () -> {
            Connection real = DriverManager.getConnection(url());
            return (Connection) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {Connection.class}, (proxy, method, arguments) -> {
                        try {
                            Object result = method.invoke(real, arguments);
                            if (method.getName().matches("createStatement|commit") && breaks.getAsBoolean()) {
                                real.rollback();
                                real.close();
                                throw new SQLException("broken", "08006");
                            }
                            return result;
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        });
    }

    @Override
    public int process(Route route, boolean avoidsTls, boolean isAfterFault, Runnable betweenRequests)
            throws SQLException {
        String url = JdbcUrl.rerouted("store", H2Server.serve(scope, url()), route);
        try (Connection connection = DriverManager.getConnection(avoidsTls ? JdbcUrl.withoutOptionalTls(url) : url)) {
            if (has(Trait.SNAPSHOTS)) {
                connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            }
            connection.setAutoCommit(!has(Trait.TRANSACTIONS));
            // In MySQL, the second writer would wait for the gaps that an open transaction locks.
            Runnable withinOrder = server.isMySql() && has(Trait.TRANSACTIONS) && ofOther.equals("payment")
                    ? () -> {}
                    : betweenRequests;
            for (int order = 1; order <= 3; order++) {
                if (isAfterFault) {
                    DatabaseServer.run(connection, "insert into failure(ord) values ('" + order + "')");
                }
                boolean isNew = DatabaseServer.column(connection, "select id from payment where ord = '" + order + "'")
                        .isEmpty();
                if (isNew) {
                    pay(connection, order, withinOrder);
                }
                if (has(Trait.TRANSACTIONS)) {
                    connection.commit();
                }
                if (isNew && isMeddling) {
                    meddle(order);
                }
                betweenRequests.run();
            }
            return Integer.parseInt(DatabaseServer.column(connection, "select balance from account where ord = 'shop'")
                    .get(0));
        }
    }

    private void pay(Connection connection, int order, Runnable betweenRequests) throws SQLException {
        String id = switch (key) {
            case COUNTED -> "default";
            case SEQUENCE ->
                DatabaseServer.column(connection, "select " + nextId()).get(0);
            case RANDOM -> String.valueOf(UUID.randomUUID().getMostSignificantBits() >>> 1);
            case NATURAL -> String.valueOf(order);
        };
        DatabaseServer.run(
                connection,
                "insert into payment(id, ord" + (hasLargeObjects ? ", pdf" : "") + ") values (" + id + ", '" + order
                        + (hasLargeObjects ? "', lo_from_bytea(0, 'paid'))" : "')"),
                "insert into " + oddTable + " values (" + order + ")");
        betweenRequests.run();
        try (PreparedStatement line = connection.prepareStatement(
                "insert into line(payment, note) values ((select id from payment where ord = '" + order + "'), ?)")) {
            line.setString(1, "tea");
            if (has(Trait.BATCH)) {
                line.addBatch();
                line.addBatch();
                line.executeBatch();
            } else {
                line.executeUpdate();
            }
        }
        List<String> statements = new ArrayList<>(List.of(has(Trait.ROUTINE) ? "call book()" : booking()));
        statements.addAll(has(Trait.CASCADE) ? List.of() : List.of("delete from line where payment = -1"));
        statements.add("delete from payment where id = " + (isFirstUndoEasy ? 0 : -1));
        statements.addAll(
                has(Trait.OUTBOX) ? List.of("insert into outbox(ord) values ('a')", "delete from outbox") : List.of());
        for (String sql : statements) {
            DatabaseServer.run(connection, sql);
            betweenRequests.run();
        }
    }

    @Override
    public boolean beginMeddling() {
        isMeddling = meddling != Meddling.NONE;
        return isMeddling;
    }

    private void meddle(int order) {
        try {
            if (meddling == Meddling.MARKS_THE_PAYMENT) {
                run("update payment set changed = '2001-01-01 00:00:00' where ord = '" + order + "'");
                marked.addAll(payments(" where ord = '" + order + "'"));
            } else if (meddling != Meddling.KEEPS_A_TRANSACTION_OPEN) {
                drawnByOther.add(drawAsOther());
            } else if (openTransactions.isEmpty()) {
                Connection other = DriverManager.getConnection(server.adminUrl(name));
                openTransactions.add(other);
                other.setAutoCommit(false);
                DatabaseServer.run(other, "update account set balance = 6 where ord = 'idle'");
            }
        } catch (SQLException e) {
            throw new AssertionError("The further program has failed", e);
        }
    }

    /** A trigger may set another time than the mark has. */
    private List<String> payments(String condition) throws SQLException {
        return DatabaseServer.column(admin, "select concat(id, ' ', changed) from payment" + condition);
    }

    @Override
    public boolean assertMarksStay() throws SQLException {
        assertThat(payments("")).as("the marked payments").containsAll(marked);
        return !marked.isEmpty();
    }

    private String drawAsOther() throws SQLException {
        String sequence = meddling == Meddling.DRAWS_FROM_ITS_SEQUENCE ? "tickets" : "ids";
        return DatabaseServer.column(admin, "select " + next(sequence)).get(0);
    }

    @Override
    public void endMeddling() throws SQLException {
        for (Connection other : openTransactions) {
            other.rollback();
            other.close();
        }
        openTransactions.clear();
    }

    @Override
    public void assertNewNumbers() throws SQLException {
        if (!drawnByOther.isEmpty()) {
            assertThat(Long.parseLong(drawAsOther()))
                    .as("the next number after %s", drawnByOther)
                    .isGreaterThan(Long.parseLong(drawnByOther.get(drawnByOther.size() - 1)));
        }
    }

    @Override
    public List<String> writeAsOther(String gone, String added) {
        writesOfOther++;
        try {
            if (gone.isEmpty()) {
                run("insert into " + ofOther
                        + (ofOther.equals("payment") && key != Key.COUNTED
                                ? "(id, ord) values (" + (-1 - writesOfOther) + ", '"
                                : "(ord) values ('")
                        + added + "')");
                return List.of(added);
            }
            // In MySQL, a scan would wait for the locks of the application.
            String column = ofOther.equals("account") ? "ord" : "id";
            List<String> keys = DatabaseServer.column(
                    admin, "select " + column + " from " + ofOther + " where ord = '" + gone + "'");
            assertThat(keys).as("the second writer's row %s", gone).hasSize(1);
            run((added.isEmpty() ? "delete from " + ofOther : "update " + ofOther + " set ord = '" + added + "'")
                    + " where " + column + " = '" + keys.get(0) + "'");
        } catch (SQLException e) {
            throw new AssertionError("The second writer has failed", e);
        }
        boolean isAudited = ofOther.equals("account") && has(Trait.AUDIT);
        return Collections.nCopies(added.isEmpty() ? 0 : isAudited ? 2 : 1, added);
    }

    @Override
    public List<String> rowsOfOther() {
        try {
            return DatabaseServer.column(admin, "select ord from " + ofOther + " where ord like '" + THEIRS + "%'");
        } catch (SQLException e) {
            throw new AssertionError("The second writer has failed", e);
        }
    }

    @Override
    public boolean mayReachOther() {
        boolean hasTrigger = Stream.of(Trait.AUDIT, Trait.TIME_AT_INSERT, Trait.TIME_AT_UPDATE)
                .anyMatch(this::has);
        boolean hasHiddenRoutine = server.isMySql() && rights != Rights.ADMIN && has(Trait.ROUTINE);
        return ofOther.matches("payment|account")
                || meddling == Meddling.MARKS_THE_PAYMENT
                || (ofOther.equals(audit) && has(Trait.AUDIT))
                || ((server == H2 || hasHiddenTriggers()) && hasTrigger)
                || (hasHiddenTriggers() && (server == MYSQL || has(Trait.VIEW)))
                || hasHiddenRoutine;
    }

    @Override
    public boolean hasObstacle() {
        return (server != POSTGRES || rights == Rights.WRITER)
                && ((has(Trait.TIME_AT_INSERT) && has(Trait.TIME_AT_UPDATE))
                        || hasLargeObjects
                        || Stream.of(
                                        Trait.APPEND_ONLY,
                                        Trait.NO_DELETE_RIGHT,
                                        Trait.ROW_SECURITY,
                                        Trait.VERSIONED,
                                        Trait.HIDDEN_SECOND)
                                .anyMatch(this::has));
    }

    @Override
    public boolean maySetSequences() {
        return server == POSTGRES || rights != Rights.WRITER;
    }

    @Override
    public List<String> dump() throws Exception {
        return server.dump(admin, name);
    }

    @Override
    public String toString() {
        return key + " keys, " + rights + ", " + traits + ", second writer in " + ofOther + ", " + meddling + ", "
                + oddTable + (hasLargeObjects ? ", large objects" : "");
    }

    @Override
    public void close() throws SQLException {
        endMeddling();
        scope.close();
        admin.close();
        server.drop(name);
    }
}
