package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.junit5.internal.extension.KafkaClusterExtension;
import io.tidemark.junit5.internal.runners.RunUntilExit;
import io.tidemark.settings.ClusterSpec;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.testng.TestNG;

/** Settings of a run as parameters of JUnit. They become system properties, so the runs have a JVM of their own. */
class RunParametersIT {
    @Test
    void parametersReachEachClusterAndEachRunnerRefusesUnknownNames(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("junit-platform.properties"), "tidemark.departures=off\ntidemark.kafka.release=3.9\n");
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dtidemark.version=1.0",
                Runs.class.getName());
        command.environment().put("CLASSPATH", folder + File.pathSeparator + System.getProperty("java.class.path"));
        Process jvm = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(jvm.waitFor(2, TimeUnit.MINUTES)).as("the JVM has ended").isTrue();
        } finally {
            jvm.destroyForcibly();
        }

        assertThat(Files.readString(output, StandardCharsets.ISO_8859_1))
                .containsSubsequence(
                        "built: false", "after the session: null", "declared: false", "after the engine: null")
                .containsOnlyOnce("Tidemark ignores [")
                .contains(
                        "Tidemark ignores [tidemark.kafka.release]",
                        "parameter: Tidemark refuses [tidemark.nodes]",
                        "cluster: Tidemark refuses [tidemark.incidents]",
                        "platform: Tidemark refuses [tidemark.incidents]",
                        "TestNG: Tidemark refuses [tidemark.incidents]",
                        "JUnit 4: Tidemark refuses [tidemark.incidents]");
    }

    private static void print(String when) {
        System.out.println(
                when + ": " + ClusterSpec.of(Cluster.builder()).config().get("tidemark.crash.notice.enable"));
    }

    static final class Runs {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectClass(Built.class))
                            .build());
            print("after the session");
            // As in a suite, only the engine sees this parameter.
            InnerRun.with("tidemark.departures", "off", Declared.class).passed(1);
            print("after the engine");
            refuses(
                    "parameter",
                    () -> LauncherFactory.create()
                            .execute(LauncherDiscoveryRequestBuilder.request()
                                    .configurationParameter("tidemark.nodes", "processes")
                                    .build()));
            System.setProperty("tidemark.incidents", "all");
            refuses("cluster", () -> print("unknown"));
            refuses(
                    "platform",
                    () -> LauncherFactory.create()
                            .execute(LauncherDiscoveryRequestBuilder.request().build()));
            refuses("TestNG", () -> {
                TestNG testNg = new TestNG(false);
                testNg.setTestClasses(new Class<?>[] {WithoutCluster.class});
                testNg.run();
            });
            refuses("JUnit 4", () -> new RunUntilExit().around(WithoutCluster.class, "passes", List.of(), () -> {}));
        }

        private static void refuses(String who, ThrowingCallable run) {
            Throwable refusal = catchThrowable(run);
            System.out.println(who + ": " + (refusal == null ? "has passed" : refusal.getMessage()));
        }
    }

    public static class WithoutCluster {
        @org.testng.annotations.Test
        public void passes() {}
    }

    static class Built {
        @Test
        void prints() {
            print("built");
        }
    }

    @ExtendWith(KafkaClusterExtension.class)
    static class Declared {
        @Test
        void prints() {
            print("declared");
        }
    }
}
