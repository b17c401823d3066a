package io.tidemark.chaos.internal.stores;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Servers;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The servers of {@code .ci/services}, and H2, as their administrator uses them. A database has a user and a second schema. */
enum DatabaseServer {
    H2(""),
    POSTGRES("TIDEMARK_POSTGRES_URL"),
    MARIADB("TIDEMARK_MARIADB_ADMIN_URL"),
    MYSQL("TIDEMARK_MYSQL_ADMIN_URL");

    private final String variable;

    DatabaseServer(String variable) {
        this.variable = variable;
    }

    boolean isMySql() {
        return this == MARIADB || this == MYSQL;
    }

    private String serverUrl() {
        return Servers.variable(variable);
    }

    String adminUrl(String database) {
        return this == H2 ? "jdbc:h2:mem:" + database : serverUrl().replaceFirst("/\\w*\\?", "/" + database + "?");
    }

    /** The user and its password have the name of the database. */
    String userUrl(String database) {
        return this == H2
                ? adminUrl(database) + ";USER=" + database + ";PASSWORD=" + database
                : adminUrl(database).replaceAll("(user|password)=\\w*", "$1=" + database);
    }

    /** Returns a connection of the administrator. The name of the second schema ends with {@code _2}. */
    Connection create(String database) throws SQLException {
        administer("create database " + database);
        Connection admin = DriverManager.getConnection(adminUrl(database));
        run(
                admin,
                "create user " + database + (isMySql() ? " identified by '" : " password '") + database + "'",
                "create schema " + database + "_2");
        return admin;
    }

    void drop(String database) throws SQLException {
        administer(
                "drop database " + database + (isMySql() ? "" : " with (force)"),
                "drop database if exists " + database + "_2",
                "drop user " + database);
    }

    private void administer(String... statements) throws SQLException {
        if (this != H2) {
            try (Connection admin = DriverManager.getConnection(serverUrl())) {
                run(admin, statements);
            }
        }
    }

    static void run(Connection connection, String... statements) throws SQLException {
        for (String sql : statements) {
            try (Statement statement = connection.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    static List<String> column(Connection connection, String query) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    /** Returns the statements of the server's own dump of both schemas, with one for each row. */
    List<String> dump(Connection admin, String database) throws Exception {
        if (this == H2) {
            return column(admin, "script simple nopasswords").stream()
                    .filter(line -> !line.startsWith("--"))
                    .toList();
        }
        URI url = URI.create(adminUrl(database).substring("jdbc:".length()));
        List<String> command = new ArrayList<>(List.of("pg_dump", "--inserts", url.toString()));
        if (isMySql()) {
            command = new ArrayList<>(List.of(
                    this == MYSQL ? System.getenv("TIDEMARK_MYSQLDUMP") : "mariadb-dump",
                    "--no-defaults",
                    this == MYSQL ? "--set-gtid-purged=OFF" : "--dump-history",
                    "--compact",
                    "--routines",
                    "--skip-extended-insert",
                    "--skip-lock-tables",
                    "--host=" + url.getHost(),
                    "--port=" + url.getPort(),
                    "--databases",
                    database,
                    database + "_2"));
            command.addAll(Stream.of(url.getQuery().split("&"))
                    .filter(part -> part.matches("(user|password)=.*"))
                    .map(part -> "--" + part)
                    .toList());
        }
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return Stream.of(text.replaceAll("(?m)^(--|\\\\).*", "").split(";\n"))
                .map(String::strip)
                .toList();
    }
}
