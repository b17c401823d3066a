package io.tidemark.internal.content.logged;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.text.BooleanSetting;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Runs a program with each logging library, with and without a listener. The build has copied the libraries. */
@Tag("slow")
class LoggingLibrariesIT {
    private static final String LOGBACK = """
            <configuration>
              <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%m%n</pattern></encoder></appender>
              <logger name="apart" additivity="false"><appender-ref ref="out"/></logger>
              <root><appender-ref ref="out"/></root>
            </configuration>
            """;
    private static final String LOG4J = """
            <Configuration>
              <Appenders><Console name="out"/></Appenders>
              <Loggers>
                <%1$sLogger name="apart" additivity="false"><AppenderRef ref="out"/></%1$sLogger>
                <%1$sRoot level="warn"><AppenderRef ref="out"/></%1$sRoot>
              </Loggers>
            </Configuration>
            """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"logback", "log4j", "log4j-async", "slf4j-simple"})
    void theListenerHearsAnErrorAndTheLogStaysTheSame(String library) throws Exception {
        List<String> without = run(library, false);
        List<String> with = run(library, true);

        assertThat(without).anyMatch(line -> line.contains("no customer")).endsWith("heard []");
        assertThat(with)
                .endsWith("heard [main Cannot bill order-1: no customer, main Apart: no price, main Apart: no tax]");
        assertThat(with.subList(0, with.size() - 1)).isEqualTo(without.subList(0, without.size() - 1));
    }

    private List<String> run(String library, boolean listens) throws Exception {
        List<String> classPath = new ArrayList<>();
        for (Class<?> type : List.of(Program.class, LogTap.class, BooleanSetting.class, LoggerFactory.class)) {
            classPath.add(Path.of(type.getProtectionDomain()
                            .getCodeSource()
                            .getLocation()
                            .toURI())
                    .toString());
        }
        try (Stream<Path> jars = Files.list(Path.of("target", "loggers"))) {
            jars.filter(jar -> jar.getFileName().toString().startsWith(library.replace("-async", "")))
                    .forEach(jar -> classPath.add(jar.toAbsolutePath().toString()));
        }
        classPath.add(folder.toString());
        Files.writeString(folder.resolve("logback.xml"), LOGBACK);
        Files.writeString(folder.resolve("log4j2.xml"), LOG4J.formatted(library.endsWith("async") ? "Async" : ""));
        Path output = folder.resolve("output");
        Process jvm = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dtidemark.evidence.errors=" + listens,
                        "-cp",
                        String.join(File.pathSeparator, classPath),
                        Program.class.getName())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(1, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
        } finally {
            jvm.destroyForcibly();
        }
        return Files.readAllLines(output).stream()
                // The lines begin with their time.
                .map(line -> line.replaceFirst("^[-\\d:.TZ]+ ", ""))
                .toList();
    }

    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws Exception {
            List<String> heard = new CopyOnWriteArrayList<>();
            CountDownLatch ofLibrary = new CountDownLatch(LogTap.isEnabled() ? 2 : 0);
            Consumer<LogLine> listener = line -> {
                heard.add(line.thread() + " " + line.message() + ": "
                        + line.thrown().getMessage());
                ofLibrary.countDown();
            };
            Logger ofJdk = Logger.getLogger("apart");
            ofJdk.setUseParentHandlers(false);
            ofJdk.addHandler(new StreamHandler());
            LogTap.add(listener);
            LogTap.refresh();
            LoggerFactory.getLogger("shop")
                    .error("Cannot bill {}", "order-1", new IllegalStateException("no customer"));
            LoggerFactory.getLogger("apart").error("Apart", new IllegalStateException("no price"));
            ofLibrary.await(30, TimeUnit.SECONDS);
            ofJdk.log(Level.SEVERE, "Apart", new IllegalStateException("no tax"));
            LogTap.remove(listener);
            ofJdk.log(Level.SEVERE, "Afterwards", new IllegalStateException("unheard"));
            LoggerFactory.getLogger("apart").error("Afterwards", new IllegalStateException("unheard"));
            LoggerFactory.getLogger("shop").error("Afterwards", new IllegalStateException("unheard"));
            if (LoggerFactory.getILoggerFactory().getClass().getName().contains("Log4j")) {
                // Waits until its asynchronous loggers have written everything.
                Class.forName("org.apache.logging.log4j.LogManager")
                        .getMethod("shutdown")
                        .invoke(null);
            }
            System.out.println("heard " + heard);
        }
    }
}
