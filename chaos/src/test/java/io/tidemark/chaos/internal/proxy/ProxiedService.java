package io.tidemark.chaos.internal.proxy;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.proxy.sql.JdbcUrl;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/** A gateway to a service, which records the requests and disturbs those that a test names. */
final class ProxiedService implements AutoCloseable {
    private final Cluster cluster = Cluster.builder().start();
    private final Gateways gateways = new Gateways(cluster);
    private final Gateway gateway = gateways.open(0);
    private final List<Exchange> requests = new CopyOnWriteArrayList<>();
    private volatile Interceptor fault = exchange -> {};

    ProxiedService() {
        gateways.intercept(exchange -> {
            if (!exchange.isAnswered()) {
                requests.add(exchange);
            }
            fault.on(exchange);
        });
    }

    InetSocketAddress addressOf(String host, int port) {
        return gateway.addressOf("service", host, port);
    }

    Connection connect(String url) throws SQLException {
        return DriverManager.getConnection(JdbcUrl.rerouted("service", url, this::addressOf));
    }

    List<Exchange> requests() {
        return requests;
    }

    List<String> names() {
        return requests.stream().map(Exchange::statement).toList();
    }

    /** Fails all requests whose names begin like this, until the next fault. */
    void fail(String beginning) {
        fault = exchange -> {
            if (!exchange.isAnswered() && exchange.statement().startsWith(beginning)) {
                exchange.fail();
            }
        };
    }

    void loseAnswers(String beginning) {
        fault = exchange -> {
            if (exchange.isAnswered() && exchange.statement().startsWith(beginning)) {
                exchange.disconnect();
            }
        };
    }

    /** Holds the first exchange that matches. */
    Future<Exchange> hold(Predicate<Exchange> when) {
        CompletableFuture<Exchange> held = new CompletableFuture<>();
        fault = exchange -> {
            if (when.test(exchange) && held.complete(exchange)) {
                exchange.hold();
            }
        };
        return held;
    }

    void heal() {
        fault = exchange -> {};
        gateways.loop().execute(gateway::resume);
    }

    @Override
    public void close() {
        try (cluster;
                gateways) {
            gateways.requireAlive();
        }
    }
}
