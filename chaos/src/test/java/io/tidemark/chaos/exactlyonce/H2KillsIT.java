package io.tidemark.chaos.exactlyonce;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.h2.tools.Server;
import org.junit.jupiter.api.AfterEach;

class H2KillsIT extends DatabaseKills {
    private final String name = "mem:" + UUID.randomUUID() + ";USER=ledger;PASSWORD=secret";
    private final Connection keepsDatabase;
    private final Server server;

    H2KillsIT() throws SQLException {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        keepsDatabase = DriverManager.getConnection("jdbc:h2:" + name);
        server = Server.createTcpServer("-tcpPort", "0").start();
    }

    @Override
    String url() {
        return "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + name;
    }

    @AfterEach
    void closeDatabase() throws SQLException {
        server.stop();
        keepsDatabase.close();
    }
}
