package io.tidemark.connect;

import io.tidemark.internal.nodes.backends.process.ProcessOutput;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the output of a worker, which has the address of its REST API and the reasons of its failures. Thread-safe. */
final class WorkerLog {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerLog.class);
    private static final Pattern ADDRESS = Pattern.compile("REST server listening at (http://[\\d.]+:\\d+)");

    /** Frames of stack traces and the fixture's own requests would push the reasons out of the last lines. */
    private static final Pattern NOISE = Pattern.compile("^\\s+(at |\\.\\.\\. )|^\\s*$|INFO .*RestServer");

    private final String name;
    private final ProcessOutput output = new ProcessOutput();
    private volatile @Nullable URI url;
    private volatile boolean isServing;
    private volatile boolean isExiting;
    private volatile boolean hasFailed;

    WorkerLog(String name) {
        this.name = name;
    }

    /** Configures slf4j-simple, and the Log4j of Kafka's distribution, in a folder of the worker's class path. */
    static void writeConfig(Path folder) throws IOException {
        Files.writeString(folder.resolve("simplelogger.properties"), """
                org.slf4j.simpleLogger.showShortLogName=true
                org.slf4j.simpleLogger.log.org.eclipse.jetty=warn
                org.slf4j.simpleLogger.log.org.apache.kafka=warn
                org.slf4j.simpleLogger.log.org.apache.kafka.connect.runtime.rest.RestServer=info
                """);
        // Log4j prefers this name to all others that the class path of the test may have.
        Files.writeString(folder.resolve("log4j2-test.properties"), """
                appender.out.type=Console
                appender.out.name=out
                appender.out.layout.type=PatternLayout
                appender.out.layout.pattern=[%t] %p %c{1} - %m%n
                rootLogger.level=info
                rootLogger.appenderRef.out.ref=out
                logger.kafka.name=org.apache.kafka
                logger.kafka.level=warn
                logger.rest.name=org.apache.kafka.connect.runtime.rest.RestServer
                logger.rest.level=info
                """);
    }

    void onLine(String line) {
        LOG.debug("{}: {}", name, line);
        if (line.contains("Uncaught exception in herder work thread")) {
            isExiting = true;
        } else if (isExiting && line.startsWith("\tat ")) {
            hasFailed = true;
        }
        Matcher address = ADDRESS.matcher(line);
        if (address.find()) {
            url = URI.create(address.group(1));
        } else if (line.contains("REST resources initialized")) {
            isServing = true;
        } else if (!NOISE.matcher(line).find()) {
            output.add(line);
        }
    }

    /** Returns the address of the REST API; empty until it accepts requests. */
    Optional<URI> url() {
        return isServing ? Optional.ofNullable(url) : Optional.empty();
    }

    /** Returns true if the worker has logged a fatal error with its reason. Its exit can take most of a minute. */
    boolean hasFailed() {
        return hasFailed;
    }

    /** Appends the last lines to a message. */
    String appendTo(String message) {
        return output.appendTo(message);
    }

    List<String> lastLines() {
        return output.lines();
    }
}
