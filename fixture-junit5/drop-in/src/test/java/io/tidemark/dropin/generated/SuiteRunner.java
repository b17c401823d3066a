package io.tidemark.dropin.generated;

import io.tidemark.Cluster;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs test classes as a build does. For the test {@code bills} of each, it writes a file with the status and the stack trace. */
public final class SuiteRunner {
    private SuiteRunner() {}

    /** @param arguments the folder of the files, and the names of the classes */
    public static void main(String[] arguments) {
        if ("running".equals(System.getProperty(BackendType.PROPERTY))) {
            try (Cluster cluster = Cluster.builder().backend(BackendType.IN_JVM).start()) {
                System.setProperty("tidemark.bootstrap.servers", cluster.bootstrapServers());
                run(arguments);
            }
        } else {
            run(arguments);
        }
        System.exit(0);
    }

    private static void run(String[] arguments) {
        TestExecutionListener results = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest()
                        && test.getSource().orElse(null) instanceof MethodSource method
                        && method.getMethodName().equals("bills")) {
                    write(Path.of(arguments[0], method.getClassName()), result);
                }
            }
        };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Stream.of(arguments)
                                        .skip(1)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .build(),
                        results);
    }

    private static void write(Path file, TestExecutionResult result) {
        StringWriter text = new StringWriter().append(result.getStatus() + "\n");
        result.getThrowable().ifPresent(thrown -> thrown.printStackTrace(new PrintWriter(text)));
        try {
            Files.writeString(file, text.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
