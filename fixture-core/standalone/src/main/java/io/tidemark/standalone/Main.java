package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.internal.support.http.HttpGuard;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a cluster until the process is stopped by SIGTERM or SIGINT. On the standard output it prints only these lines,
 * the last one when the cluster is ready:
 *
 * <pre>
 * control.url=http://127.0.0.1:45123
 * bootstrap.servers=127.0.0.1:36001,127.0.0.1:36002,127.0.0.1:36003
 * </pre>
 *
 * <p>The settings for a schema registry and the address of the live page ({@code page.url}) stand between the two. A line
 * end in a value, as in a certificate, is written as in a properties file.
 *
 * <p>Exit codes: 1 if the cluster does not start, 2 if the command line is invalid.
 */
public final class Main {
    private static final int FAILED = 1;
    private static final int UNUSABLE = 2;

    private Main() {}

    public static void main(String[] arguments) {
        List<String> all = List.of(arguments);
        if (all.contains("--help")) {
            System.out.println(Options.USAGE);
            return;
        }
        try {
            run(Options.parse(all));
        } catch (IllegalArgumentException e) {
            // The settings of the cluster are checked together when it starts.
            fail(UNUSABLE, e.getMessage() + "\n" + Options.USAGE);
        } catch (IOException | RuntimeException e) {
            fail(FAILED, "The cluster did not start: " + e.getMessage());
        }
    }

    private static void run(Options options) throws IOException {
        // The names by which clients reach the brokers are also names of the HTTP servers.
        options.published()
                .forEach(address -> System.getProperties()
                        .merge(HttpGuard.PROPERTY, address.host(), (hosts, added) -> hosts + "," + added));
        CompletableFuture<Cluster> starting = new CompletableFuture<>();
        // The folder of the cluster is also deleted if the process is stopped during the start.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> closeWhenStarted(starting), "tidemark-stop"));
        try {
            starting.complete(options.start());
        } catch (RuntimeException | Error e) {
            // Otherwise the shutdown hook waits for the cluster without end.
            starting.completeExceptionally(e);
            throw e;
        }
        Cluster cluster = starting.join();
        // Its threads keep the process running.
        ClusterApi api = new ClusterApi(cluster, options.clientListener());
        System.out.println("control.url=" + ControlServer.start(options.httpHost(), options.httpPort(), api));
        cluster.services()
                .all()
                .forEach(service -> new TreeMap<>(service.clientConfig())
                        .forEach((name, value) -> System.out.println(name + "=" + value.replace("\n", "\\n"))));
        cluster.services().find(ClusterPage.class).ifPresent(page -> System.out.println("page.url=" + page.address()));
        System.out.println("bootstrap.servers=" + api.bootstrapServers());
        if (options.stopsWithInput()) {
            awaitEnd(System.in);
            System.exit(0);
        }
    }

    private static void closeWhenStarted(CompletableFuture<Cluster> starting) {
        starting.exceptionally(failure -> null)
                .thenAccept(cluster -> {
                    if (cluster != null) {
                        cluster.close();
                    }
                })
                .join();
    }

    private static void awaitEnd(InputStream input) throws IOException {
        input.transferTo(OutputStream.nullOutputStream());
    }

    private static void fail(int code, String message) {
        System.err.println(message);
        System.exit(code);
    }
}
