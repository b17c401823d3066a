package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.Cluster;
import io.tidemark.settings.ClusterSpec;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Settings of a run as parameters of JUnit. They become system properties, so the runs have a JVM of their own. */
class RunParametersIT {
    @Test
    void parametersReachEachClusterAndUnknownNamesAreReportedOnceOrRefused(@TempDir Path folder) throws Exception {
        Files.writeString(
                folder.resolve("junit-platform.properties"), "tidemark.departures=off\ntidemark.mannerism=worst\n");
        Path output = folder.resolve("output");
        ProcessBuilder command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dtidemark.nodes=processes",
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
                .containsOnlyOnce(
                        "[tidemark.mannerism], which is no setting of a test run. Did you mean [tidemark.manners]?")
                .containsOnlyOnce("[tidemark.nodes]")
                .containsOnlyOnce("[tidemark.late]")
                .contains(
                        "parameter: Tidemark refuses [tidemark.maners]",
                        "property: Tidemark refuses [tidemark.backnd]");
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
            System.setProperty("tidemark.late", "true");
            print("after the session");
            // As in a suite, only the engine sees this parameter.
            InnerRun.with("tidemark.departures", "off", Declared.class).passed(1);
            print("after the engine");
            Throwable ofParameter = catchThrowable(() -> LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .configurationParameter("tidemark.maners", "worst")
                            .build()));
            System.out.println("parameter: " + ofParameter.getMessage());
            System.setProperty("tidemark.backnd", "processes");
            System.out.println(
                    "property: " + catchThrowable(() -> print("mistyped")).getMessage());
        }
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
