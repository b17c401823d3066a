package io.tidemark.broker;

import io.tidemark.broker.BrokerConfig.UnknownNames;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.controller.ControllerFeatures;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.types.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/**
 * Runs a node, or a whole cluster, as a foreground process.
 *
 * <pre>
 *   Main server.properties             one node, from a file with Kafka's property names
 *   Main --brokers N [--port P]        a controller and N brokers in a temporary folder, on ports P, P+1, ...
 * </pre>
 *
 * <p>The initial feature levels of a cluster can be set with the options of Kafka's formatting tool:
 * {@code --release-version 4.1} and any number of {@code --feature name=level}. For a single node, set
 * {@code cluster.features} in its properties file.
 *
 * <p>Prints one line when the node or cluster is ready, and shuts down cleanly on SIGTERM or SIGINT. Exit codes: 0 if a
 * node has stopped without a fault, 1 after a failure, 2 for an invalid configuration or command line.
 */
@org.jetbrains.annotations.ApiStatus.Internal
public final class Main {
    private static final NodeLog LOG = NodeLog.of(Main.class);
    private static final int FAILED = 1;
    private static final int UNUSABLE = 2;
    private static final int STOP_SECONDS = 30;
    private static final String USAGE = "Usage: Main SERVER.PROPERTIES"
            + " | Main --brokers N [--port P] [--release-version V] [--feature NAME=LEVEL]...";

    private final PrintStream out;

    private Main(PrintStream out) {
        this.out = out;
    }

    public static void main(String[] arguments) {
        int code;
        try {
            code = new Main(System.out).run(List.of(arguments));
        } catch (InvalidConfigException e) {
            System.err.println(e.getMessage());
            code = UNUSABLE;
        } catch (IOException | ExecutionException e) {
            Throwable cause = e instanceof ExecutionException && e.getCause() != null ? e.getCause() : e;
            System.err.println("Failed to start: " + cause.getMessage());
            LOG.debug("Failed to start", cause);
            code = cause instanceof InvalidConfigException ? UNUSABLE : FAILED;
        } catch (InterruptedException e) {
            code = FAILED;
        }
        System.exit(code);
    }

    private int run(List<String> arguments) throws IOException, ExecutionException, InterruptedException {
        if (arguments.size() == 1 && !arguments.getFirst().startsWith("--")) {
            return runNode(Path.of(arguments.getFirst()));
        }
        if (!arguments.isEmpty() && arguments.size() % 2 == 0) {
            List<String> features = new ArrayList<>();
            Map<String, Integer> options = options(withoutFeatures(arguments, features));
            Integer brokers = options.remove("--brokers");
            Integer port = options.remove("--port");
            if (brokers != null && options.isEmpty()) {
                return runCluster(brokers, port == null ? 0 : port, String.join(",", features));
            }
        }
        throw new InvalidConfigException("Invalid arguments " + arguments + ". " + USAGE);
    }

    /** Moves the options for feature levels to {@code features} and returns the others. */
    private static List<String> withoutFeatures(List<String> arguments, List<String> features) {
        List<String> others = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            String value = UserText.strip(arguments.get(i + 1));
            switch (arguments.get(i)) {
                case "--feature" -> features.add(value);
                case "--release-version" -> features.add(ControllerFeatures.METADATA_VERSION + "=" + value);
                default -> others.addAll(arguments.subList(i, i + 2));
            }
        }
        return others;
    }

    private static Map<String, Integer> options(List<String> arguments) {
        Map<String, Integer> options = new TreeMap<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            try {
                options.put(arguments.get(i), Integer.valueOf(UserText.strip(arguments.get(i + 1))));
            } catch (NumberFormatException e) {
                throw new InvalidConfigException("Argument " + arguments.get(i) + " is [" + arguments.get(i + 1)
                        + "]; expected a whole number. " + USAGE);
            }
        }
        return options;
    }

    private int runNode(Path file) throws IOException, ExecutionException, InterruptedException {
        BrokerConfig config = BrokerConfig.of(properties(file), UnknownNames.TOLERATE);
        if (!config.unknownNames().isEmpty()) {
            LOG.warn("Ignored unknown properties {} in {}", config.unknownNames(), file);
        }
        Broker broker = Broker.create(config, environment());
        stopAtExit(() -> broker.shutdown().get(STOP_SECONDS, TimeUnit.SECONDS));
        try {
            broker.start().get();
        } catch (ExecutionException e) {
            if (broker.termination().isDone() && !broker.termination().isCompletedExceptionally()) {
                return 0;
            }
            throw e;
        }
        out.println("Tidemark node " + config.nodeId() + " serves "
                + config.listeners().stream()
                        .map(listener -> listener.name() + "://"
                                + new HostPort(listener.advertisedHost(), broker.port(listener.name())))
                        .collect(Collectors.joining(", ")));
        return awaitEnd(List.of(broker));
    }

    private int runCluster(int brokers, int firstPort, String features)
            throws IOException, ExecutionException, InterruptedException {
        TemporaryFolder folder = TemporaryFolder.create(Path.of(System.getProperty("java.io.tmpdir")));
        LocalCluster cluster;
        try {
            cluster = new LocalCluster(
                    folder.path(), brokers, firstPort, Map.of(BrokerConfigs.CLUSTER_FEATURES, features), environment());
        } catch (IOException | InvalidConfigException e) {
            folder.close();
            throw e;
        }
        // The hook deletes the folder on every exit, after a signal too.
        stopAtExit(() -> {
            cluster.close();
            folder.close();
        });
        cluster.start().get();
        out.println("Tidemark cluster of " + brokers + " brokers serves " + cluster.bootstrapServers());
        folder.deleteAbandoned(() -> false);
        return awaitEnd(cluster.nodes());
    }

    private static BrokerEnvironment environment() {
        return new SystemEnvironment(new SystemClock(), new SecureRandom().nextLong());
    }

    /** Waits until one of the nodes stops, and returns the exit code. */
    private static int awaitEnd(List<Broker> nodes) throws InterruptedException {
        try {
            CompletableFuture.anyOf(nodes.stream().map(Broker::termination).toArray(CompletableFuture[]::new))
                    .get();
            return 0;
        } catch (ExecutionException e) {
            System.err.println("A node failed: " + e.getCause());
            return FAILED;
        }
    }

    /** Reads a properties file. Relative folders are resolved against the working directory. */
    static Map<String, String> properties(Path file) {
        Map<String, String> properties;
        try (InputStream in = Files.newInputStream(file)) {
            properties = UserText.properties(in);
        } catch (NoSuchFileException e) {
            throw new InvalidConfigException("File [" + file + "] does not exist. " + USAGE);
        } catch (IOException e) {
            throw new InvalidConfigException("Cannot read the file [" + file + "]: " + e.getMessage());
        }
        for (String name : List.of(BrokerConfigs.LOG_DIRS, BrokerConfigs.LOG_DIR, BrokerConfigs.METADATA_LOG_DIR)) {
            properties.computeIfPresent(name, (key, text) -> absolute(text));
        }
        return properties;
    }

    private static String absolute(String folders) {
        return Arrays.stream(folders.split(",", -1))
                .map(String::trim)
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder).toAbsolutePath().toString())
                .collect(Collectors.joining(","));
    }

    private static void stopAtExit(Stop stop) {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            try {
                                stop.run();
                            } catch (IOException | ExecutionException | TimeoutException e) {
                                System.err.println("Failed to shut down cleanly: " + e);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                            }
                        },
                        "tidemark-stop"));
    }

    @FunctionalInterface
    private interface Stop {
        void run() throws IOException, ExecutionException, InterruptedException, TimeoutException;
    }
}
