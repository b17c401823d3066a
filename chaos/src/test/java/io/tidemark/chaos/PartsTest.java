package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.tidemark.rules.ModuleCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class PartsTest {
    private static final Pattern INTERNAL_TYPE =
            Pattern.compile("io\\.tidemark\\.chaos\\.internal\\.(?!frameworks\\.)[\\w.]+");

    @Test
    void eachPartUsesOnlyWhatTheTableAllows() {
        new Parts("io.tidemark.chaos").rule().check(ModuleCode.ofThisModule().classes());
    }

    @Test
    void catchesReferencesBetweenReplayAndNumberedVerdictAndAPackageWithoutAPart() {
        String root = "io.tidemark.chaos.violating";

        assertThatThrownBy(() -> new Parts(root).rule().check(new ClassFileImporter().importPackages(root)))
                .hasMessageContainingAll(
                        "REPLAY uses NUMBERED_VERDICT",
                        "NUMBERED_VERDICT uses REPLAY",
                        "Stray is in a package that the table does not have");
    }

    /** It reads sources, because these modules are built after this one. */
    @Test
    void springAndConnectUseOnlyTheApiAndThePackageFrameworks() throws IOException {
        List<String> uses = new ArrayList<>();
        for (String module : List.of("connect", "../fixture-junit5/spring")) {
            try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    INTERNAL_TYPE
                            .matcher(Files.readString(file))
                            .results()
                            .forEach(use -> uses.add(file.getFileName() + " " + use.group()));
                }
            }
        }

        assertThat(uses)
                .as("uses of internal types; extend io.tidemark.chaos.internal.frameworks instead")
                .isEmpty();
    }
}
