package io.tidemark.broker.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BusyFilesTest {
    private final Queue<IOException> failures = new ArrayDeque<>();

    private void change() throws IOException {
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }

    @Test
    void repeatsAChangeAfterEachKindOfRefusal() throws IOException {
        failures.addAll(List.of(
                new AccessDeniedException("f"),
                new FileSystemException("f", null, "used by another process"),
                new DirectoryNotEmptyException("f"),
                new IOException("a user-mapped section is open")));

        BusyFiles.retry(this::change);

        assertThat(failures).isEmpty();
    }

    @Test
    void doesNotWaitForAMissingFile() {
        failures.add(new NoSuchFileException("f"));

        assertThatThrownBy(() -> BusyFiles.retry(this::change)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    @Timeout(60)
    void givesUpIfTheRefusalLasts() {
        assertThatThrownBy(() -> BusyFiles.retry(() -> {
                    throw new AccessDeniedException("f");
                }))
                .isInstanceOf(AccessDeniedException.class);
    }
}
