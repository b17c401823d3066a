package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class FolderSharingTest {
    @TempDir
    private Path folder;

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "Its files have no user ids")
    void nodesRunAsTheOwnerOfTheirData() throws IOException {
        if (Files.getAttribute(folder, "unix:uid").equals(0)) {
            Files.setAttribute(folder, "unix:uid", 1234);
        }

        assertThat(FolderSharing.owner(folder, true, List.of()))
                .startsWith(Files.getAttribute(folder, "unix:uid") + ":");
        assertThat(FolderSharing.owner(folder, true, List.of("name=rootless"))).isEqualTo("0:0");
        assertThat(FolderSharing.owner(folder, false, List.of())).isEqualTo("0:0");
    }

    @Test
    void anEngineWithOtherUsersSharesNoFolder() {
        List<String> security = List.of("name=userns");

        assertThat(FolderSharing.AUTO.restrictTo(folder, security)).isEqualTo(FolderSharing.NEVER);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FolderSharing.ALWAYS.restrictTo(folder, security))
                .withMessageContaining("userns-remap");
    }

    @Test
    void namesTheValuesOfItsProperty() {
        assertThat(FolderSharing.of("never")).isEqualTo(FolderSharing.NEVER);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FolderSharing.of("yes"))
                .withMessageContainingAll(FolderSharing.PROPERTY, "[yes]", "auto, always or never");
    }
}
