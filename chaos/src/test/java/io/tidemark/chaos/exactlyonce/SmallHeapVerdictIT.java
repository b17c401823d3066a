package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Gets a verdict in a heap of 256 MB, on a large database that another JVM serves. */
@Timeout(900)
@Tag("long")
@Isolated
class SmallHeapVerdictIT {
    private static final String DOCUMENT =
            IntStream.range(0, 80).mapToObj(n -> "\"f" + n + "\":" + n).collect(Collectors.joining(",", "{", "}"));

    /** Judges an application that writes to the database whose URL is the argument. */
    static final class Program extends Bookshop {
        public static void main(String[] arguments) throws Exception {
            Program shop = new Program();
            shop.url = arguments[0];
            shop.test.inputExample("order-${n}").onlyTrial("a kill before OFFSET_COMMIT");
            try (shop.cluster) {
                ExactlyOnceVerdict verdict = shop.verdict((order, database, producer) -> {
                    run(database, "select id from history where id = 1");
                    run(database, "merge into payment key(id) values (?, 5)", order.value());
                    run(database, "merge into bill key(id) values (?, '{}')", order.value());
                });
                System.out.println(verdict.report());
                verdict.assertHolds();
            }
        }
    }

    @Test
    void oldAndUntouchedRowsFitIntoTheHeap(@TempDir Path folder) throws Exception {
        System.setProperty("h2.bindAddress", "127.0.0.1");
        Server server = Server.createTcpServer("-tcpPort", "0").start();
        String file = folder.resolve("shop").toString();
        try (Connection direct = DriverManager.getConnection("jdbc:h2:" + file)) {
            String documents = "(id varchar primary key, doc varchar) as select 'old-' || x, '" + DOCUMENT
                    + "' from system_range(1, 18000)";
            Bookshop.run(direct, "create table history(id int primary key) as select x from system_range(1, 1000000)");
            Bookshop.run(direct, "create table product" + documents);
            Bookshop.run(direct, "create table bill" + documents);
            Bookshop.run(
                    direct,
                    "create table payment(id varchar primary key, amount int)"
                            + " as select 'old-' || x, 5 from system_range(1, 200000)");
            Path log = folder.resolve("log");
            Process program = new ProcessBuilder(
                            ProcessPipelineTest.Program.java(),
                            "-Xmx256m",
                            "-XX:+ExitOnOutOfMemoryError",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Program.class.getName(),
                            "jdbc:h2:tcp://127.0.0.1:" + server.getPort() + "/" + file)
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile())
                    .start();
            try {
                boolean hasEnded = program.waitFor(10, TimeUnit.MINUTES);

                String output = Files.readString(log);
                assertThat(hasEnded && program.exitValue() == 0).as(output).isTrue();
                assertThat(output).contains("payment", "bill");
            } finally {
                program.destroyForcibly().waitFor();
            }
        } finally {
            server.stop();
        }
    }
}
