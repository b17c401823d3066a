package io.tidemark.chaos.generated;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tidemark.chaos.exactlyonce.Pipeline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The HTTP service of a real run, and its archive, whose protocol is a line for each text and a line for each answer. */
final class RealServices implements AutoCloseable {
    final Charges charges = new Charges();
    final Archive archived = new Archive();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer bank;
    private final ServerSocket archive;
    private final HttpServer httpArchive;

    RealServices(Application application) throws IOException {
        this.bank = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        this.archive = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        bank.createContext("/", exchange -> answer(application, exchange));
        bank.start();
        this.httpArchive = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        httpArchive.createContext("/", exchange -> {
            try (exchange) {
                archived.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
                exchange.sendResponseHeaders(201, -1);
            }
        });
        httpArchive.start();
        threads.submit(() -> {
            while (true) {
                Socket client = archive.accept();
                threads.submit(() -> store(client));
            }
        });
    }

    private void answer(Application application, HttpExchange exchange) throws IOException {
        try (exchange) {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String key = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Idempotency-Key"), "");
            int status = 0;
            for (String line : body.lines().toList()) {
                status = charges.handle(application, exchange.getRequestURI().getPath(), Rows.parse(line), key);
            }
            exchange.sendResponseHeaders(status, -1);
        }
    }

    private boolean store(Socket client) throws IOException {
        try (client) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                archived.add(line.substring(1));
                client.getOutputStream().write('\n');
            }
        }
        return true;
    }

    InetSocketAddress bank() {
        return bank.getAddress();
    }

    InetSocketAddress httpArchive() {
        return httpArchive.getAddress();
    }

    InetSocketAddress bankFor(Pipeline.Instance instance) {
        return instance.addressOf(
                "bank",
                InetAddress.getLoopbackAddress().getHostAddress(),
                bank.getAddress().getPort());
    }

    InetSocketAddress archiveFor(Pipeline.Instance instance) {
        return instance.addressOf(
                Naming.ARCHIVE, InetAddress.getLoopbackAddress().getHostAddress(), archive.getLocalPort());
    }

    @Override
    public void close() throws IOException {
        bank.stop(0);
        httpArchive.stop(0);
        archive.close();
        threads.shutdownNow();
    }
}
