package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.Filter;
import org.junit.platform.launcher.TagFilter;

/** The compiled tests of this module stand for those of a user. */
class LaterJvmsTest {
    private static final String UNIT = LaterJvmsTest.class.getName();
    private static final String WITH_KAFKA = LaterTestsTest.class.getName();

    private final Properties system = new Properties();

    @TempDir
    private Path folder;

    private void forkOf(String plugin, String... classes) throws IOException {
        Path module = Files.createDirectories(folder.resolve("my shop"));
        StringBuilder file = new StringBuilder("pluginName=" + plugin);
        for (int number = 0; number < classes.length; number++) {
            file.append("\ntc." + number + "=" + classes[number]);
        }
        Files.writeString(module.resolve("surefire1tmp"), file);
        system.setProperty("user.dir", module.toString());
        system.setProperty("sun.java.command", "booter.jar " + module + " 09-00_1-jvmRun1 surefire1tmp surefire_0tmp");
    }

    private Optional<String> excuse(String command, Set<String> ran, Filter<?>... filters) {
        return new LaterJvms(system, command, List.of(filters)).excuse(Set.of(UNIT), ran, false);
    }

    @Test
    void forkPassesUntilTheLastClassWithKafkaHasRun() throws IOException {
        forkOf("surefire", UNIT, WITH_KAFKA, "io.tidemark.junit5.JUnitRulesTest");

        assertThat(excuse("test", Set.of(UNIT))).get().asString().contains(WITH_KAFKA);
        assertThat(excuse("test", Set.of(UNIT, WITH_KAFKA))).isEmpty();
    }

    @Test
    void classThatATagLeavesOutIsNotAwaited() throws IOException {
        forkOf("surefire", UNIT, WITH_KAFKA);

        assertThat(excuse("test", Set.of(UNIT), TagFilter.includeTags("quick"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "surefire, clean verify -Dtidemark.chaos=all, true",
        "surefire, test failsafe:integration-test, true",
        "surefire, '', true",
        "surefire, clean package -Dtidemark.chaos=all, false",
        "failsafe, verify, false"
    })
    void surefireWaitsForFailsafeIfTheCommandGetsThatFar(String plugin, String command, boolean passes)
            throws IOException {
        forkOf(plugin, UNIT);

        assertThat(excuse(command, Set.of(UNIT)).isPresent()).isEqualTo(passes);
    }

    @Test
    void moduleWithoutKafkaPassesOnlyInALargerBuild() throws IOException {
        forkOf("surefire");
        LaterJvms later = new LaterJvms(system, "verify", List.of());
        assertThat(later.excuse(Set.of(), Set.of(), false)).isEmpty();

        Files.createFile(folder.resolve("pom.xml"));

        assertThat(later.excuse(Set.of(), Set.of(), false)).get().asString().contains("no test with Kafka");
        assertThat(later.excuse(Set.of(), Set.of(), true)).isEmpty();
    }

    @Test
    void onlyAJvmOfABuildToolWaitsForOthers() {
        assertThat(excuse("", Set.of(UNIT))).isEmpty();

        system.setProperty("org.gradle.test.worker", "1");

        assertThat(excuse("", Set.of(UNIT))).isPresent();
    }
}
