package io.tidemark.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.process.JvmCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerProcessTest {
    @Test
    void reportsTheWaitAndTheCpuTimeOfAWorkerThatDoesNotStart(@TempDir Path folder) {
        JvmCommand command = new JvmCommand(
                "Connect worker 0",
                folder,
                JvmCommand.pathsOfThisJvm(),
                JvmCommand.NODE_OPTIONS,
                Silent.class.getName(),
                List.of());
        WorkerProcess worker = new WorkerProcess(command, () -> {});

        assertThatThrownBy(() -> worker.awaitStart(Duration.ofSeconds(1)))
                .isInstanceOf(ClusterException.class)
                .hasMessageFindingMatch("did not start within [1-9]\\d* s, and has used \\d+ s of CPU time")
                .hasMessageContainingAll("the machine is overloaded", "slf4j-simple");
        assertThat(worker.isRunning()).isFalse();
    }

    /** A program that logs nothing, and runs until it is killed. */
    public static final class Silent {
        private Silent() {}

        public static void main(String[] arguments) throws IOException {
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
