package io.tidemark.chaos.internal.engine.forks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code .ci/first-test gradle} and {@code .ci/first-test maven} check that the real tools behave as these tests assume. */
class BuildRunTest {
    @TempDir
    private Path build;

    @Test
    void runOfGradleLastsUntilItEmptiesTheResultsOfTheTask() throws IOException {
        Path results = Files.createDirectories(build.resolve("test-results/test/binary"));
        BuildRun first = ofGradle("test").orElseThrow();
        assertThat(ofGradle("test")).contains(first);

        try (Stream<Path> files = Files.list(results)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }

        BuildRun second = ofGradle("test").orElseThrow();
        assertThat(second.task()).isEqualTo(first.task());
        assertThat(second.ids()).doesNotContainAnyElementsOf(first.ids());
    }

    @Test
    void taskWhoseResultsAreElsewhereHasNoKnownRun() {
        assertThat(ofGradle("test")).isEmpty();
        assertThat(build).isEmptyDirectory();
    }

    @Test
    void forksOfSurefireHaveTheNameOfItsDumpFilesInCommon() {
        assertThat(of(forkOfSurefire(1)).orElseThrow().ids()).contains("2026-03-01T10-00-00_123");
        assertThat(of(forkOfSurefire(12))).isEqualTo(of(forkOfSurefire(1)));
    }

    @Test
    void mavenDaemonAndPlainJvmHaveNoKnownRun() {
        Properties ofDaemon = forkOfSurefire(1);
        ofDaemon.setProperty("mvnd.terminalWidth", "80");

        assertThat(of(ofDaemon)).isEmpty();
        assertThat(of(new Properties())).isEmpty();
    }

    @Test
    void fileOfAnEarlierForkIsOfThisRunButNotOfTheNext() throws IOException {
        Optional<BuildRun> run = Optional.of(new BuildRun("test", Set.of("1")));
        Path page = build.resolve("page.html");
        assertThat(StartOfRun.in(build, run).hasWritten(page)).isFalse();
        Files.createFile(page);
        // All of this was before the start of this JVM.
        try (Stream<Path> files = Files.list(build)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, FileTime.fromMillis(1_000_000_000_000L));
            }
        }

        assertThat(StartOfRun.in(build, run).hasWritten(page)).isTrue();
        assertThat(StartOfRun.in(build, Optional.empty()).hasWritten(page)).isFalse();
        assertThat(StartOfRun.in(build, Optional.of(new BuildRun("test", Set.of("2"))))
                        .hasWritten(page))
                .isFalse();
    }

    private Optional<BuildRun> ofGradle(String task) {
        Properties system = new Properties();
        system.setProperty(
                "org.gradle.internal.worker.tmpdir",
                build.resolve("tmp/" + task + "/work").toString());
        return of(system);
    }

    private static Properties forkOfSurefire(int number) {
        Properties system = new Properties();
        system.setProperty(
                "sun.java.command",
                "my shop/surefirebooter.jar my shop 2026-03-01T10-00-00_123-jvmRun" + number
                        + " surefire1tmp surefire2tmp");
        return system;
    }

    private static Optional<BuildRun> of(Properties system) {
        return BuildRun.of(system, ProcessHandle.current());
    }
}
