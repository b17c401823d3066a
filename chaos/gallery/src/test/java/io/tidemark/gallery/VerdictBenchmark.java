package io.tidemark.gallery;

import static io.tidemark.chaos.judge.exact.Guarantee.EXACTLY_ONCE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.gallery.plain.Sql;
import io.tidemark.gallery.spring.LastVersionApplication;
import io.tidemark.gallery.spring.PriceApplication;
import io.tidemark.requests.ClientFault;
import io.tidemark.spring.SpringBootPipeline;
import java.io.File;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Measures verdicts on applications with Kafka's default timing, beside those of a release. Each runs in a new JVM. The
 * calls are those that the release has, and a setting makes them run as {@code verify()} does.
 */
public final class VerdictBenchmark {
    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Path RESULTS = Path.of("target", "benchmark");
    private static final Path FIRST_RESULT = RESULTS.resolve("first-result.txt");
    private static final String WRONG_GUIDE = "WRONG_GUIDE";
    private static final String LOST_UPDATE = "LOST_UPDATE";
    private static final String REPLAY = "REPLAY";
    private static final String REPLAY_WITH_OLD_ROWS = "REPLAY_WITH_OLD_ROWS";

    private VerdictBenchmark() {}

    /** @param arguments the compiled checkout of the release, and then the applications: GUIDE, SPRING_STREAMS, LOST_UPDATE, AFTER_A_FIX, REPLAY or pairs */
    public static void main(String[] arguments) throws Exception {
        Files.createDirectories(RESULTS);
        System.out.println("| application | this checkout | the release | ratio |\n|---|---|---|---|");
        for (String application : List.of(arguments).subList(1, arguments.length)) {
            if (application.equals("AFTER_A_FIX")) {
                afterAFix();
                continue;
            }
            if (application.equals(REPLAY)) {
                replay();
                continue;
            }
            double own = seconds(application, CHECKOUT, application);
            double released = seconds(application, Path.of(arguments[0]), application + "-released");
            System.out.printf(
                    Locale.ROOT, "| %s | %.1f s | %.1f s | %.2f |%n", application, own, released, own / released);
        }
    }

    /** The release has no such result, so the time is compared with the whole of the same run. */
    private static void afterAFix() throws Exception {
        Files.deleteIfExists(FIRST_RESULT);
        seconds(WRONG_GUIDE, CHECKOUT, WRONG_GUIDE);
        double whole = seconds("GUIDE", CHECKOUT, "AFTER_A_FIX");
        double first = Double.parseDouble(Files.readString(FIRST_RESULT));
        System.out.printf(
                Locale.ROOT, "| AFTER_A_FIX | %.1f s | the whole run: %.1f s | %.2f |%n", first, whole, first / whole);
    }

    /** The release has no replay, so it is compared with the verdict on the same application. */
    private static void replay() throws Exception {
        double verdict = seconds("GUIDE", CHECKOUT, "GUIDE");
        double replay = seconds(REPLAY, CHECKOUT, REPLAY);
        double withOldRows = seconds(REPLAY_WITH_OLD_ROWS, CHECKOUT, REPLAY_WITH_OLD_ROWS);
        String row = "| %s | %.1f s | %s: %.1f s | %.2f |%n";
        System.out.printf(Locale.ROOT, row, REPLAY, replay, "its verify()", verdict, replay / verdict);
        System.out.printf(
                Locale.ROOT, row, REPLAY_WITH_OLD_ROWS, withOldRows, "without them", replay, withOldRows / replay);
    }

    private static double seconds(String application, Path checkout, String name) throws Exception {
        Path result = RESULTS.resolve(name + ".txt");
        Path log = RESULTS.resolve(name + ".log");
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of(
                "-Dtidemark.verdict.strict=true",
                "-cp",
                classPathOf(checkout),
                (application.startsWith(REPLAY) ? OneReplay.class : One.class).getName(),
                application,
                result.toString()));
        if (new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start()
                        .waitFor()
                != 0) {
            throw new IllegalStateException(
                    "The verdict on " + application + " has failed; see " + log.toAbsolutePath());
        }
        return Double.parseDouble(Files.readString(result));
    }

    /** Keeps the libraries and the applications, and takes Tidemark's classes from a checkout. */
    private static String classPathOf(Path checkout) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .map(entry -> entry.startsWith(CHECKOUT)
                                && entry.getParent().endsWith("target")
                                && !entry.endsWith("test-classes")
                        ? checkout.resolve(CHECKOUT.relativize(entry.resolveSibling("classes")))
                        : entry)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Creates the tables of the guide's application, and returns the application. */
    private static Pipeline.Factory shop(Database database, boolean hasMistake) throws ClassNotFoundException {
        JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url()));
        jdbc.execute("drop all objects");
        jdbc.execute(
                "create table payment(id identity, amount int, order_id varchar" + (hasMistake ? ")" : " unique)"));
        jdbc.execute("create table account(name varchar primary key, balance int) as values ('shop', 0)");
        return SpringBootPipeline.of(
                Class.forName("io.tidemark.gallery.manual.ShopApplication"),
                "spring.config.name=none",
                "spring.datasource.url=" + database.url());
    }

    /**
     * Runs a test that sends one order to the guide's application, replays it, and writes the seconds of both to a file. The cluster
     * is that of the verdict. The database shares the heap.
     */
    public static final class OneReplay {
        private static final int OLD_ROWS = 200_000;

        /** That of {@code @Replay}. */
        private static final Duration PATIENCE = Duration.ofSeconds(60);

        private OneReplay() {}

        public static void main(String[] arguments) throws Exception {
            try (Database database = new Database();
                    Sql sql = database.connect(true);
                    Cluster cluster =
                            Pair.TRANSACTIONS.start(Cluster.builder().brokers(3).seed(1), 2)) {
                Pipeline.Factory shop = shop(database, false);
                if (arguments[0].equals(REPLAY_WITH_OLD_ROWS)) {
                    sql.update(
                            "insert into payment(amount, order_id) select 30, 'old-' || x from system_range(1, ?)",
                            OLD_ROWS);
                }
                // The application begins at the latest offset, unless its group has one.
                Pair.commitOffsetZero(cluster, "shop", 2);
                long startNanos = System.nanoTime();
                Replayed replayed = Replayed.of(
                                arguments[0],
                                cluster,
                                PATIENCE,
                                shop,
                                List.of(new ProducerRecord<>("orders", "{\"id\": \"order-1\", \"amount\": 30}")),
                                () -> sql.query("select balance from account").contains("30"))
                        .reported();
                double seconds = (System.nanoTime() - startNanos) / 1e9;
                assertThat(replayed.guarantees())
                        .as("%s", replayed)
                        .isEqualTo(Map.of("table payment", EXACTLY_ONCE, "table account", EXACTLY_ONCE));
                Files.writeString(Path.of(arguments[1]), Double.toString(seconds));
            }
            System.exit(0);
        }
    }

    /** Runs one verdict, and writes its seconds to a file. The start of the cluster does not count. */
    public static final class One {
        private One() {}

        public static void main(String[] arguments) throws Exception {
            try (Database database = new Database();
                    Cluster cluster =
                            Pair.TRANSACTIONS.start(Cluster.builder().brokers(3).seed(1), 2)) {
                ExactlyOnce test = testOf(arguments[0], cluster, database);
                long startNanos = System.nanoTime();
                List<Double> results = new CopyOnWriteArrayList<>();
                System.setErr(new PrintStream(System.err, true, UTF_8) {
                    @Override
                    public void println(String line) {
                        super.println(line);
                        if (line.endsWith("has no finding now")) {
                            results.add((System.nanoTime() - startNanos) / 1e9);
                        }
                    }
                });
                ExactlyOnceVerdict verdict = test.verdict();
                System.out.println(verdict.report());
                if (arguments[0].equals(WRONG_GUIDE) || arguments[0].equals(LOST_UPDATE)) {
                    assertThat(verdict.findings()).isNotEmpty();
                } else {
                    verdict.assertHolds();
                }
                if (!results.isEmpty()) {
                    Files.writeString(FIRST_RESULT, results.get(0).toString());
                }
                Files.writeString(Path.of(arguments[1]), Double.toString((System.nanoTime() - startNanos) / 1e9));
            }
            System.exit(0);
        }

        private static ExactlyOnce testOf(String application, Cluster cluster, Database database) throws Exception {
            ExactlyOnce orders =
                    ExactlyOnce.on(cluster).from("orders").inputExample("{\"id\": \"order-${n}\", \"amount\": 30}");
            if (application.equals("GUIDE") || application.equals(WRONG_GUIDE)) {
                return orders.pipeline(2, shop(database, application.equals(WRONG_GUIDE)));
            }
            if (application.equals(LOST_UPDATE)) {
                JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(database.url()));
                jdbc.execute("create table product(code varchar primary key, price int)");
                jdbc.execute("insert into product select 'p-' || x, 10 from system_range(0, 3)");
                String change = "{\"id\": \"p-${n % 4}\", \"amount\": ${n % 100}}";
                return orders.inputExample(new ProducerRecord<>("orders", "p-${n % 4}", change))
                        .only(ClientFault.SERVICE_ERROR, ClientFault.BROKEN_CONNECTION, ClientFault.SERVICE_OUTAGE)
                        .pipeline(
                                1,
                                SpringBootPipeline.of(
                                        PriceApplication.class, "spring.datasource.url=" + database.url()));
            }
            if (application.equals("SPRING_STREAMS")) {
                return orders.atLeastOnce()
                        .pipeline(
                                1,
                                SpringBootPipeline.of(
                                        LastVersionApplication.class,
                                        "spring.kafka.streams.application-id=billing",
                                        "spring.datasource.url=" + database.url()));
            }
            Pair pair = Pair.valueOf(application);
            return pair.undescribed(cluster)
                    .pipeline(1, pair.application.pipeline(pair.ledgerUrl(database), false, Map.of()));
        }
    }
}
