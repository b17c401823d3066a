package io.tidemark.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.content.logged.LogLine;
import io.tidemark.internal.content.logged.LogTap;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Listens to the log before Spring Boot starts, as a cluster does. It needs a JVM whose logging is untouched. */
class JdkLoggingIT {
    @Test
    void bootLeadsTheJdksLoggingIntoItsLibraryAndEachErrorIsHeardOnce(@TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        Program.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process jvm = command.start();
        try {
            assertThat(jvm.waitFor(2, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(Files.readString(output, ISO_8859_1))
                .containsSubsequence(
                        "filter null",
                        "library started-1",
                        "library connected-1",
                        "library started-2",
                        "library connected-2",
                        "heard [early, started-1, connected-1, closed-1, started-2, connected-2, closed-2]",
                        "handlers 0");
    }

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            Logger root = Logger.getLogger("");
            List<String> heard = new ArrayList<>();
            Consumer<LogLine> listener = line -> heard.add(line.message());
            LogTap.add(listener);
            LogTap.remove(listener);
            System.out.println("filter " + root.getHandlers()[0].getFilter());

            LogTap.add(listener);
            log("early");
            for (int start = 1; start <= 2; start++) {
                ConfigurableApplicationContext shop = SpringApplication.run(
                        Shop.class, "--logging.pattern.console=library %m%n", "--logging.level.shop=warn");
                log("started-" + start);
                LogTap.refresh();
                log("connected-" + start);
                shop.close();
                log("closed-" + start);
            }
            LogTap.remove(listener);
            System.out.println("heard " + heard);
            System.out.println("handlers " + root.getHandlers().length);
        }

        private static void log(String message) {
            Logger.getLogger("shop").log(Level.SEVERE, message, new IllegalStateException());
        }
    }

    static final class Shop {}
}
