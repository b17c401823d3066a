package io.tidemark.chaos.internal.stores;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.internal.engine.servers.NamedHosts;
import io.tidemark.chaos.internal.proxy.redis.RedisDumps;
import io.tidemark.chaos.internal.proxy.redis.RedisLogin;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.OptionalInt;
import org.h2.tools.Server;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreHostsIT {
    private static void require(String named, String url) {
        new StoreHosts(NamedHosts.parse(named)).require("db", StoreHosts.addressesOf("db", url), OptionalInt::empty);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cache.invalid, DB.invalid | jdbc:mysql://db.invalid/x
            db.invalid:3306           | jdbc:mysql://db.invalid/x
            localhost                 | jdbc:postgresql://127.0.0.1:1,[::1]:2/x
            ''                        | jdbc:h2:mem:x
            """)
    void namedOrEmbeddedStoreIsAccepted(String named, String url) {
        require(named, url);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''          | jdbc:postgresql://localhost:1/x                | localhost:1
            localhost:1 | jdbc:postgresql://localhost:1,localhost:11/x   | localhost:1,localhost:11
            localhost   | jdbc:postgresql://127.0.0.1.invalid/x          | localhost,127.0.0.1.invalid:5432
            """)
    void refusalEndsWithTheOptionThatAllowsTheStore(String named, String url, String value) {
        assertThatThrownBy(() -> require(named, url)).hasMessageEndingWith(" -Dtidemark.replay.hosts=" + value);

        require(value, url);
    }

    @Test
    void serverOfH2InThisJvmIsAccepted() throws SQLException {
        Server server = Server.createTcpServer("-tcpPort", "0", "-ifNotExists").start();
        try (SavedStores stores = new SavedStores(NamedHosts.parse(""))) {
            stores.addDatabase(
                    "db", () -> DriverManager.getConnection("jdbc:h2:tcp://localhost:" + server.getPort() + "/mem:"));

            assertThat(stores.names()).containsExactly("db");
        } finally {
            server.stop();
        }
    }

    @Test
    void portOfThisJvmIsRefusedIfTheServerBehindItSeesAnotherClient() throws IOException {
        try (ServerSocket tunnel = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            List<InetSocketAddress> addresses = List.of((InetSocketAddress) tunnel.getLocalSocketAddress());

            assertThatThrownBy(() ->
                            new StoreHosts(NamedHosts.parse("")).require("db", addresses, () -> OptionalInt.of(1)))
                    .isInstanceOf(CannotRestore.class);
        }
    }

    @NeedsServers
    @ParameterizedTest
    @CsvSource({"TIDEMARK_POSTGRES_URL", "TIDEMARK_MARIADB_URL"})
    void databaseServerTellsThePortOfItsClient(String variable) throws SQLException {
        try (Connection connection = DriverManager.getConnection(Servers.variable(variable))) {
            SqlDialect dialect = variable.contains("POSTGRES") ? new PostgresDialect() : new MySqlDialect();

            assertThat(SqlSession.clientPortOf(connection, dialect).orElse(0)).isPositive();
        }
    }

    @Test
    @NeedsServers
    void redisTellsThePortOfItsClient() throws IOException {
        URI url = URI.create(Servers.variable("TIDEMARK_REDIS_URL"));
        RedisLogin login = new RedisLogin("default", url.getUserInfo().split(":", -1)[1], 0);
        try (RedisDumps redis = new RedisDumps(new InetSocketAddress(url.getHost(), url.getPort()), login)) {
            assertThat(redis.clientPort().orElse(0)).isPositive();
        }
    }
}
