package io.tidemark.chaos.generated;

import io.tidemark.chaos.Servers;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.generated.Application.Store;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.UUID;
import org.h2.tools.Server;

/** The database of one real design: H2 in this JVM, or a part of a server that {@code .ci/services} has started. */
final class DatabaseServer implements AutoCloseable {
    private static final String SERVICE = "db";

    final Product product;

    private final int slot;
    private final Optional<Server> h2;
    private final String url;

    /** A product, and the variable that has the URL of its server. */
    enum Product {
        H2(""),
        POSTGRESQL("TIDEMARK_POSTGRES_URL"),
        MARIADB("TIDEMARK_MARIADB_URL"),
        REDIS("TIDEMARK_REDIS_URL");

        private final String variable;

        Product(String variable) {
            this.variable = variable;
        }

        /** Returns the one that the seed chooses, or H2 if that has no server. */
        static Product of(Design design) {
            Product chosen =
                    design.correct().store() == Store.REDIS ? REDIS : values()[Math.floorMod(design.seed(), 3)];
            return chosen == H2 || System.getenv(chosen.variable) == null ? H2 : chosen;
        }
    }

    /** @param slot from 1 to 15, and different for designs that run at the same time */
    DatabaseServer(Product product, int slot) throws SQLException {
        this.product = product;
        this.slot = slot;
        if (product == Product.H2) {
            System.setProperty("h2.bindAddress", "127.0.0.1");
            String name = "mem:" + UUID.randomUUID();
            DriverManager.getConnection("jdbc:h2:" + name + ";DB_CLOSE_DELAY=-1")
                    .close();
            this.h2 = Optional.of(Server.createTcpServer("-tcpPort", "0").start());
            this.url = "jdbc:h2:tcp://127.0.0.1:" + h2.get().getPort() + "/" + name;
        } else {
            this.h2 = Optional.empty();
            this.url = Servers.variable(product.variable) + (product == Product.REDIS ? "/" + slot : "");
        }
    }

    RealDatabase direct() {
        return clientOf(url);
    }

    RealDatabase through(Pipeline.Instance instance) {
        if (product != Product.REDIS) {
            return clientOf(instance.jdbcUrl(SERVICE, url));
        }
        URI real = URI.create(url);
        int port = instance.addressOf(SERVICE, real.getHost(), real.getPort()).getPort();
        return clientOf(url.replace(":" + real.getPort() + "/", ":" + port + "/"));
    }

    private RealDatabase clientOf(String address) {
        return product == Product.REDIS
                ? new RedisDatabase(URI.create(address))
                : new SqlDatabase(product, address, product == Product.H2 ? "" : "_" + slot);
    }

    @Override
    public void close() throws SQLException {
        if (h2.isPresent()) {
            try (Connection connection = DriverManager.getConnection(url.replaceFirst("tcp://[^/]*/", ""));
                    Statement statement = connection.createStatement()) {
                statement.execute("set db_close_delay 0");
            } finally {
                h2.get().stop();
            }
        }
    }
}
