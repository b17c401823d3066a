package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import io.tidemark.internal.nodes.backends.NodeSpec;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The end of a node whose program never connects. */
@Timeout(120)
class ProcessNodeTest {
    private final Program program = new Program();

    /** A program that only exits. */
    private static final class Program implements NodeProcess {
        private final CompletableFuture<Void> exit = new CompletableFuture<>();
        private boolean isKilled;

        @Override
        public CompletableFuture<Void> exit() {
            return exit;
        }

        @Override
        public String describeExit() {
            return "It exited";
        }

        @Override
        public void kill() {
            isKilled = true;
            exit.complete(null);
        }

        @Override
        public void pause() {}

        @Override
        public void resume() {}
    }

    /** Runs an action for each event. */
    private record Listener(Runnable action) implements NodeListener {
        @Override
        public void onEvent(NodeEvent event) {
            action.run();
        }

        @Override
        public CompletableFuture<Boolean> onQuestion(TriggerQuestion question) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private ProcessNode started(Runnable onEvent) {
        ProcessNode node = new ProcessNode(
                "broker 1", NodeSpec.of(1, Map.of(), 42), (setup, lines) -> program, new Listener(onEvent));
        node.start();
        return node;
    }

    @Test
    void killReturnsAlsoIfTheListenerFailsAtTheExit() {
        ProcessNode node = started(() -> {
            throw new IllegalStateException("The listener fails");
        });
        program.exit.complete(null);

        node.kill();

        assertThat(program.isKilled).isTrue();
    }

    @Test
    void aFailedPowerLossLeavesNoProcess() {
        ProcessNode node = started(() -> {});
        program.exit.complete(null);

        assertThatIllegalStateException().isThrownBy(() -> node.losePower(42)).withMessageContaining("not running");

        assertThat(program.isKilled).isTrue();
    }
}
