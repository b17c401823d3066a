package io.tidemark.gallery;

import io.tidemark.gallery.plain.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.h2.tools.Server;

/** An H2 server on loopback, with the tables of all applications. */
final class Database implements AutoCloseable {
    private final String name = "mem:" + UUID.randomUUID();
    private final Sql sql;
    private final Server server;

    Database() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        sql = new Sql("jdbc:h2:" + name, true);
        sql.update("""
                create table seen(id varchar primary key);
                create table ledger(seq identity, id varchar);
                create table inbox(seq identity, id varchar unique, done boolean default false);
                create table outbox(seq identity, id varchar unique);
                create table offsets(part int primary key, next_offset bigint) as values (0, 0), (1, 0);
                """);
        server = Server.createTcpServer("-tcpPort", "0").start();
    }

    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name;
    }

    /** Returns the booked orders, the oldest first. */
    List<String> ledger() {
        return sql.query("select id from ledger order by seq");
    }

    /** Lets the first insert into the ledger fail, with a division by zero. A rollback does not reset the sequence. */
    void failFirstBooking() throws SQLException {
        sql.update("create sequence attempts minvalue 0 start with 0");
        sql.update("alter table ledger add column failure int default 1 / next value for attempts");
    }

    boolean hasFailed() {
        return !sql.query("select 1 from information_schema.sequences where base_value > 0")
                .isEmpty();
    }

    @Override
    public void close() throws SQLException {
        server.stop();
        sql.close();
    }
}
