package io.tidemark.internal.nodes.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.faults.event.NodeEvent.LinkFaultTriggered;
import io.tidemark.broker.faults.network.LinkScope;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.internal.nodes.backends.ClusterCommands;
import io.tidemark.internal.nodes.backends.InProcessBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkHoldsTest {
    private final LinkHolds links = new LinkHolds(new ClusterCommands(new InProcessBackend()));
    private final List<String> triggered = new ArrayList<>();

    private LinkHolds.Hold hold(LinkScope scope) {
        return links.hold(scope, (from, to, purpose) -> triggered.add(from + " -> " + to + " " + purpose));
    }

    @Test
    void nodesAreCutOffFromEachOtherByAHoldInEitherDirectionAndForEveryPurpose() {
        LinkHolds.Hold cut = hold(LinkScope.between(List.of(1), List.of(2)));
        hold(LinkScope.between(List.of(1), List.of(3)).on(LinkPurpose.REPLICA_FETCHER));

        assertThat(links.isCut(1, 2)).isTrue();
        assertThat(links.isCut(2, 1)).isTrue();
        assertThat(links.isCut(1, 3))
                .as("cut while only replication is held back")
                .isFalse();
        cut.release();
        assertThat(links.isCut(1, 2)).isFalse();
    }

    @Test
    void countsWhatAllNodesReport() {
        LinkHolds.Hold first = hold(LinkScope.between(List.of(1), List.of(2)));
        LinkHolds.Hold second = hold(LinkScope.between(List.of(2), List.of(1)));

        links.onTriggered(new LinkFaultTriggered(1, 1, 2, "heartbeat"));
        links.onTriggered(new LinkFaultTriggered(1, 1, 2, "metadata"));
        links.releaseAll();

        assertThat(first.triggerCount()).isEqualTo(2);
        assertThat(second.triggerCount()).isZero();
        assertThat(triggered).containsExactly("1 -> 2 heartbeat", "1 -> 2 metadata");
        assertThat(links.holds()).isEmpty();
    }
}
