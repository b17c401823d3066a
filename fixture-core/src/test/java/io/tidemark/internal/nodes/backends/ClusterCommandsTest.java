package io.tidemark.internal.nodes.backends;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.backend.Capability;
import io.tidemark.broker.faults.control.FaultCommand;
import io.tidemark.broker.faults.control.FaultCommand.HealDisk;
import io.tidemark.broker.faults.control.FaultCommand.RefuseConnections;
import io.tidemark.broker.faults.control.FaultCommand.SetClock;
import io.tidemark.broker.faults.control.FaultCommand.SkewClock;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClusterCommandsTest {
    private static final FaultCommand AN_HOUR_LATER = new SetClock(3_600_000, 3_600_000);

    private final RecordingBackend backend = new RecordingBackend();
    private final ClusterCommands commands = new ClusterCommands(backend);

    private RecordingNode create(int nodeId) {
        return (RecordingNode) commands.create(NodeSpec.of(nodeId, Map.of(), 42), new NoListener());
    }

    @Test
    void nodesThatAreCreatedLaterGetTheCommandsWhoseEffectLasts() {
        RecordingNode first = create(1);
        commands.begin("clock", AN_HOUR_LATER);
        commands.begin(1, "skew", new SkewClock(5));

        assertThat(first.received).containsExactly(AN_HOUR_LATER, new SkewClock(5));
        assertThat(create(2).received).containsExactly(AN_HOUR_LATER);
        assertThat(create(1).received).containsExactly(AN_HOUR_LATER, new SkewClock(5));
    }

    @Test
    void anEndedEffectIsNotRepeated() {
        commands.begin(1, "refusal", new RefuseConnections(true));
        commands.begin(1, "skew", new SkewClock(5));
        commands.begin(1, "skew", new SkewClock(0));
        commands.end(1, List.of("refusal"), new RefuseConnections(false));

        assertThat(create(1).received).containsExactly(new SkewClock(0));
    }

    @Test
    void aNodeThatReplacesARemovedOneStartsWithoutItsFaults() {
        create(1);
        commands.begin(1, "skew", new SkewClock(5));
        commands.forget(1);

        assertThat(commands.send(1, new HealDisk())).isCompleted();
        assertThat(create(1).received).isEmpty();
    }

    private static final class NoListener implements NodeListener {
        @Override
        public void onEvent(NodeEvent event) {}

        @Override
        public CompletableFuture<Boolean> onQuestion(TriggerQuestion question) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private static final class RecordingBackend implements NodeRunner {
        @Override
        public String name() {
            return "recording";
        }

        @Override
        public Set<Capability> capabilities() {
            return Set.of();
        }

        @Override
        public BackendNode create(NodeSpec spec, NodeListener listener) {
            return new RecordingNode();
        }
    }

    private static final class RecordingNode implements BackendNode {
        final List<NodeCommand<?>> received = new ArrayList<>();

        @Override
        public CompletableFuture<Void> start() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletableFuture<Void> shutdown() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void kill() {}

        @Override
        public void pause() {}

        @Override
        public void resume() {}

        @Override
        public <R> CompletableFuture<R> send(NodeCommand<R> command) {
            received.add(command);
            return CompletableFuture.completedFuture(null);
        }
    }
}
