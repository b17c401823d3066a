package io.tidemark.chaos.internal.stores;

import static io.tidemark.chaos.internal.stores.DatabaseServer.POSTGRES;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.NeedsServers;
import io.tidemark.chaos.Servers;
import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.frameworks.TestReplays;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.proxy.service.Witness;
import io.tidemark.chaos.internal.replay.TestRecording;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Sends SIGTERM to a JVM in which a replay runs, as CI does to cancel a job. */
@NeedsServers
@Timeout(300)
class LastRestoreIT {
    private static final String READY = "The replay has written.";
    private static final int REDIS_DATABASE = 14;

    private final String database = "exit" + UUID.randomUUID().toString().substring(24);
    private final String redisUrl = Servers.variable("TIDEMARK_REDIS_URL") + "/" + REDIS_DATABASE;
    private Connection admin;

    @TempDir
    Path folder;

    @BeforeEach
    void createTable() throws SQLException {
        admin = POSTGRES.create(database);
        DatabaseServer.run(admin, "create table payment(id serial primary key, run int)");
    }

    @AfterEach
    void dropTable() throws SQLException {
        admin.close();
        POSTGRES.drop(database);
    }

    @Test
    void storesAreRestoredAlthoughTheApplicationHoldsALock() throws Exception {
        try (Jedis redis = new Jedis(URI.create(redisUrl))) {
            try {
                String output = terminate(Shop.class, redisUrl);

                assertThat(payments()).as(output).containsExactly("1 1");
                assertThat(redis.keys("*")).as(output).containsExactly("run:1");
            } finally {
                redis.flushDB();
            }
        }
    }

    @Test
    void storesAreRestoredAlthoughTheThreadOfTheReplaysHangs() throws Exception {
        String output = terminate(Hanging.class, "hangs");

        assertThat(payments()).as(output).containsExactly("1 1");
        assertThat(folder).isDirectoryNotContaining("glob:**tidemark-rows-*");
    }

    @Test
    void hookIsGoneAfterTheReplays() throws Exception {
        assertThat(terminate(Hanging.class, "ends")).doesNotContain("JVM exits");
    }

    @Test
    void rowsAreInAFileBeforeTheUndoBegins() throws Exception {
        Process jvm = startReplay(Hanging.class, "blocks");
        try {
            jvm.toHandle().destroy();
            String first = jvm.inputReader().lines().limit(2).collect(Collectors.joining("\n"));
            jvm.destroyForcibly().waitFor();

            assertThat(first).doesNotContain("not restored");
            assertThat(RescueFiles.take(first))
                    .as(first)
                    .singleElement()
                    .asString()
                    .startsWith("INSERT INTO");
        } finally {
            jvm.destroyForcibly();
        }
    }

    private List<String> payments() throws SQLException {
        return DatabaseServer.column(admin, "select id || ' ' || run from payment");
    }

    /** Returns what the JVM has printed after the signal. */
    private String terminate(Class<?> program, String argument) throws Exception {
        Process jvm = startReplay(program, argument);
        try {
            jvm.toHandle().destroy();
            return jvm.inputReader().lines().collect(Collectors.joining("\n"));
        } finally {
            jvm.destroyForcibly();
        }
    }

    private Process startReplay(Class<?> program, String argument) throws Exception {
        Process jvm = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Djava.io.tmpdir=" + folder,
                        "-Dtidemark.replay.hosts=" + Servers.variable("TIDEMARK_SERVER_ADDRESSES"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        program.getName(),
                        POSTGRES.adminUrl(database),
                        argument)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> earlier = new ArrayList<>();
        assertThat(jvm.inputReader().lines().peek(earlier::add).anyMatch(READY::equals))
                .as("the replay has begun: %s", earlier)
                .isTrue();
        return jvm;
    }

    /** Prints to the real console, because a replay diverts {@code System.out}, and waits for the end of the JVM. */
    private static void awaitSignal() {
        new PrintStream(new FileOutputStream(FileDescriptor.out), true).println(READY);
        new Semaphore(0).acquireUninterruptibly();
    }

    /** A test whose application hangs in its first replay, within a transaction that locks the row of that replay. */
    public static final class Shop {
        private static final AtomicInteger RUNS = new AtomicInteger();

        public static void main(String[] urls) throws Exception {
            try (Cluster cluster = Cluster.builder()
                            .brokers(1)
                            .topic("orders", topic -> topic.partitions(1))
                            .start();
                    TestRecording recording = new TestReplays()
                            .record(new ReplayRequest(
                                    "shop",
                                    new Shop(),
                                    List.of(cluster),
                                    Optional.empty(),
                                    Map.of(),
                                    List.of(),
                                    Duration.ofSeconds(60)));
                    TestedApplication application = TestedApplication.on(cluster)) {
                application.startPipeline(instance -> Pipeline.of(() -> {
                    AtomicBoolean isClosed = new AtomicBoolean();
                    Thread thread = new Thread(() -> consume(instance, urls[0], URI.create(urls[1]), isClosed));
                    thread.start();
                    return () -> {
                        isClosed.set(true);
                        thread.join();
                    };
                }));
                cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "o-1"));
                cluster.group("shop").awaitCommitted("orders", 0, 1, Duration.ofSeconds(60));
                System.out.println(recording.result());
            }
        }

        private static void consume(Pipeline.Instance instance, String url, URI redisUrl, AtomicBoolean isClosed) {
            InetSocketAddress cache = instance.addressOf("cache", redisUrl.getHost(), redisUrl.getPort());
            Map<String, Object> config = Map.of(
                    "bootstrap.servers",
                    instance.bootstrapServers(),
                    "group.id",
                    "shop",
                    "auto.offset.reset",
                    "earliest");
            try (Connection db = DriverManager.getConnection(instance.jdbcUrl("db", url));
                    Jedis redis = new Jedis(URI.create("redis://" + redisUrl.getUserInfo() + "@" + cache.getHostString()
                            + ":" + cache.getPort() + redisUrl.getPath()));
                    var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("orders"));
                while (!isClosed.get()) {
                    if (!consumer.poll(Duration.ofMillis(50)).isEmpty()) {
                        int run = RUNS.incrementAndGet();
                        DatabaseServer.run(db, "insert into payment(run) values (" + run + ")");
                        redis.del("run:1");
                        redis.set("run:" + run, "paid");
                        if (run > 1) {
                            db.setAutoCommit(false);
                            DatabaseServer.run(db, "update payment set run = 0");
                            awaitSignal();
                        }
                        consumer.commitSync();
                    }
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Plays one replay itself, in a thread that ignores interrupts. */
    public static final class Hanging {
        public static void main(String[] arguments) throws Exception {
            SavedStores stores = new SavedStores();
            StoreGuard guard = new StoreGuard(stores, new DatabaseLogins(Map.of()));
            stores.addDatabase("db", () -> DriverManager.getConnection(arguments[0]));
            try (Connection db = DriverManager.getConnection(arguments[0])) {
                Checkpoint before = stores.save();
                DatabaseServer.run(db, "insert into payment(run) values (1)");
                stores.beginReplays(List.of(before, stores.save()), new SavedStores.Terms(Set.of(), line -> {}));
                LastRestore last = new LastRestore(stores, guard, System.out::println);
                stores.restore(before);
                ServiceRequest query = ServiceRequest.ofSql("select * from payment");
                guard.before(new Witness.Request("db", new InetSocketAddress(0), query, null, List.of()));
                if (arguments[1].equals("ends")) {
                    last.close();
                }
                synchronized (arguments[1].equals("blocks") ? stores : new Object()) {
                    awaitSignal();
                }
            }
        }
    }
}
