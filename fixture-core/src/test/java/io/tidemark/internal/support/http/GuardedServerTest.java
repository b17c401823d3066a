package io.tidemark.internal.support.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class GuardedServerTest {
    @Test
    void refusedRequestReachesNoRouteAndIsAnsweredAfterItsUpload() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        try (GuardedServer server = serve(exchange -> calls.incrementAndGet());
                Socket client = post(server, "shop.example", 16 << 20)) {
            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 403")
                    .contains("Host is [shop.example]");
            assertThat(calls).hasValue(0);
        }
    }

    /** On a reused connection, each response would wait 40 ms for a delayed ACK. */
    @Test
    void responseEndsAConnectionThatTheClientWouldKeep() throws IOException {
        try (GuardedServer server =
                        serve(exchange -> GuardedServer.send(exchange, 200, "text/plain", "done".getBytes(UTF_8)));
                Socket client = post(server, "localhost", 0)) {
            assertThat(new String(client.getInputStream().readAllBytes(), UTF_8))
                    .contains("Connection: close")
                    .endsWith("done");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void closeEndsTheThreadAndTheConnectionOfAWaitingRequest(boolean hasTimeout) throws Exception {
        CompletableFuture<Thread> waiting = new CompletableFuture<>();
        HttpHandler waitsForever = exchange -> {
            waiting.complete(Thread.currentThread());
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        };
        try (GuardedServer server = serve(waitsForever);
                Socket client = post(server, "localhost", 0)) {
            Thread thread = waiting.get();

            if (hasTimeout) {
                server.closeWithin(Duration.ofMillis(1));
            } else {
                server.close();
            }

            thread.join(20_000);
            assertThat(thread.isAlive()).isFalse();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
        }
    }

    private static GuardedServer serve(HttpHandler route) throws IOException {
        GuardedServer server =
                new GuardedServer("test", GuardedServer.LOOPBACK, 0, null, Executors::newSingleThreadExecutor);
        server.start(
                Map.of("/", route),
                (exchange, reason) -> GuardedServer.send(exchange, 403, "text/plain", reason.getBytes(UTF_8)));
        return server;
    }

    private static Socket post(GuardedServer server, String host, int bodyBytes) throws IOException {
        Socket client = new Socket(GuardedServer.LOOPBACK, server.port());
        client.setSoTimeout(30_000);
        String head = "POST / HTTP/1.1\r\nHost: " + host + "\r\nContent-Length: " + bodyBytes;
        client.getOutputStream().write((head + "\r\n\r\n").getBytes(UTF_8));
        client.getOutputStream().write(new byte[bodyBytes]);
        return client;
    }
}
