package io.tidemark.beside;

import io.tidemark.Cluster;
import io.tidemark.beside.TlsServer.Fetched;
import io.tidemark.broker.SystemEnvironment;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.security.tls.TlsContext;
import io.tidemark.broker.time.SystemClock;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.content.security.SecuritySpec;
import io.tidemark.security.Security;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Measures what security costs: the rate of a consumer over TLS, beside Apache Kafka, and how much later a cluster with
 * TLS and SCRAM is ready. Arguments: the number of rounds, and the version of Apache Kafka.
 */
final class SecurityBenchmark {
    private static final int FETCH_WARM_UP = 4;
    private static final int START_WARM_UP = 20;
    private static final int COLD_STARTS = 3;
    private static final String PLAIN = "plain";
    private static final String SECURED = "secured";
    private static final String LOGIN = "login";

    private SecurityBenchmark() {}

    public static void main(String[] args) throws Exception {
        if (args[0].equals(PLAIN) || args[0].equals(SECURED)) {
            System.out.println(startMs(args[0]));
        } else if (args[0].equals(LOGIN)) {
            System.out.println(loginMs(Path.of(args[1])));
        } else {
            int rounds = Integer.parseInt(args[0]);
            warmStarts(rounds);
            coldStarts();
            fetchRates(rounds, args[1]);
        }
        System.exit(0);
    }

    /** Both brokers run at the same time, and the consumer reads from them in turn. */
    private static void fetchRates(int rounds, String version) throws Exception {
        // With the quick compiler, the JDK encrypts without the instructions of the processor.
        System.setProperty("io.tidemark.server.options", "-Xmx512m");
        List<Fetched> ours = new ArrayList<>();
        List<Fetched> theirs = new ArrayList<>();
        try (TlsServer tidemark = new TlsServer(false);
                TlsServer kafka = new TlsServer(true)) {
            for (int round = -FETCH_WARM_UP; round < rounds; round++) {
                Fetched byOurs = tidemark.fetchAll();
                Fetched byTheirs = kafka.fetchAll();
                if (round >= 0) {
                    ours.add(byOurs);
                    theirs.add(byTheirs);
                }
            }
        }
        print("Tidemark", ours);
        print("Apache Kafka " + version, theirs);
    }

    private static void print(String broker, List<Fetched> fetches) {
        System.out.printf(
                "Fetch over TLS, %s: %s MB/s, %s ms of CPU time of the broker for 100 MB%n",
                broker, spread(fetches, Fetched::megabytesPerSecond), spread(fetches, Fetched::cpuMs));
    }

    private static void warmStarts(int rounds) {
        Map<String, List<Double>> times = new TreeMap<>();
        for (int round = -START_WARM_UP; round < 2 * rounds; round++) {
            for (String kind : List.of(PLAIN, SECURED)) {
                double ms = startMs(kind);
                if (round >= 0) {
                    times.computeIfAbsent(kind, none -> new ArrayList<>()).add(ms);
                }
            }
        }
        System.out.printf(
                "Warm start of three brokers: %s ms; with TLS and SCRAM: %s ms%n",
                spread(times, PLAIN), spread(times, SECURED));
    }

    private static double startMs(String kind) {
        Security security = kind.equals(PLAIN) ? Security.NONE : Security.SCRAM_SHA_512_TLS;
        long start = System.nanoTime();
        try (Cluster cluster = Cluster.builder().brokers(3).security(security).start()) {
            return (System.nanoTime() - start) / 1e6;
        }
    }

    private static void coldStarts() throws IOException {
        Path identity = Files.createTempFile("identity", ".properties");
        try (ClusterSecurity tls = new ClusterSecurity(new SecuritySpec(Security.TLS, Map.of()));
                Writer file = Files.newBufferedWriter(identity)) {
            Properties properties = new Properties();
            properties.putAll(tls.serverConfig(List.of("localhost")));
            properties.store(file, null);
        }
        Map<String, List<Double>> times = new TreeMap<>();
        for (int i = 0; i < COLD_STARTS; i++) {
            for (String kind : List.of(PLAIN, SECURED, LOGIN)) {
                times.computeIfAbsent(kind, none -> new ArrayList<>()).add(inOwnJvm(kind, identity.toString()));
            }
        }
        Files.delete(identity);
        System.out.printf(
                "Cold start of three brokers: %s ms; with TLS and SCRAM: %s ms; one handshake and one SCRAM hash alone:"
                        + " %s ms%n",
                spread(times, PLAIN), spread(times, SECURED), spread(times, LOGIN));
    }

    private static double inOwnJvm(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-classpath",
                System.getProperty("java.class.path"),
                SecurityBenchmark.class.getName()));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader out = process.inputReader()) {
            return Double.parseDouble(out.readLine());
        }
    }

    /** @param identity a file with the key and the certificate of the server */
    private static double loginMs(Path identity) throws Exception {
        Properties properties = new Properties();
        try (Reader file = Files.newBufferedReader(identity)) {
            properties.load(file);
        }
        TreeMap<String, String> config = new TreeMap<>();
        properties.forEach((name, value) -> config.put((String) name, (String) value));
        long start = System.nanoTime();
        handshake(config);
        SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512")
                .generateSecret(new PBEKeySpec("secret".toCharArray(), new byte[8], 4096, 512));
        return (System.nanoTime() - start) / 1e6;
    }

    /** Lets a client and a server with the same configuration greet each other in memory. */
    private static void handshake(TreeMap<String, String> config) throws SSLException {
        TlsContext context = TlsContext.of(
                new ListenerSecurity("SSL", SecurityProtocol.SSL, config, new TreeMap<>()),
                new SystemEnvironment(new SystemClock(), 0).disk(0));
        SSLEngine server = context.newEngine();
        SSLEngine client = context.newEngine("localhost", 1);
        ByteBuffer toServer = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        ByteBuffer toClient = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.beginHandshake();
        server.beginHandshake();
        while (client.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING
                || server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            step(client, toServer, toClient);
            step(server, toClient, toServer);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer out, ByteBuffer in) throws SSLException {
        switch (engine.getHandshakeStatus()) {
            case NEED_TASK -> engine.getDelegatedTask().run();
            case NEED_WRAP -> engine.wrap(ByteBuffer.allocate(0), out);
            case NEED_UNWRAP -> {
                in.flip();
                engine.unwrap(in, ByteBuffer.allocate(engine.getSession().getApplicationBufferSize()));
                in.compact();
            }
            default -> {}
        }
    }

    private static String spread(Map<String, List<Double>> times, String kind) {
        return spread(times.get(kind), Double::doubleValue);
    }

    /** Returns the median, the lowest and the highest value. */
    private static <T> String spread(List<T> measured, ToDoubleFunction<T> value) {
        double[] sorted = measured.stream().mapToDouble(value).sorted().toArray();
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return String.format("%.0f (%.0f to %.0f)", median, sorted[0], sorted[sorted.length - 1]);
    }
}
