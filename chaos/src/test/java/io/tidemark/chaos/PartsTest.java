package io.tidemark.chaos;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.tidemark.rules.ModuleCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("lint")
class PartsTest {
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
}
