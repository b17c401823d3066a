package io.tidemark.chaos.internal.engine.injection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Event;
import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Work;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RebalancesTest {
    @ParameterizedTest
    @CsvSource({
        "CLASSIC, true",
        "CLASSIC, false",
        "INCREMENTAL, true",
        "INCREMENTAL, false",
        "SHARE, true",
        "SHARE, false"
    })
    void theFixedListCoversEachPair(Membership group, boolean hasPeers) {
        Set<RebalanceSequence> cover = Rebalances.coverOf(group, hasPeers);
        List<Event> events = Stream.of(Event.values())
                .filter(event -> event.isPossibleIn(group, hasPeers))
                .toList();

        assertThat(RebalanceSequence.all()).containsAll(cover);
        assertThat(events).isNotEmpty().allSatisfy(event -> {
            for (Work work : List.of(Work.IN_PROGRESS, Work.FAILING, Work.FETCHED)) {
                assertThat(cover)
                        .anyMatch(one -> one.work() == work && one.events().contains(event));
            }
            for (Event other : events) {
                assertThat(cover).anyMatch(one -> one.events().containsAll(List.of(event, other)));
            }
            assertThat(cover)
                    .anyMatch(one -> one.work() != Work.FAILING && one.events().getLast() == event);
        });
    }

    @Test
    void eachSequenceHasANameOfItsOwn() {
        assertThat(RebalanceSequence.all()).map(one -> one.name().at("send")).doesNotHaveDuplicates();
        assertThat(RebalanceSequence.of(Work.FAILING, Event.JOIN, Event.EVICTION)
                        .name()
                        .at("PRODUCE to bills"))
                .isEqualTo("a join, then an eviction during a failing PRODUCE to bills");
    }

    @Test
    void thePartsOfASequenceKeepItsOrderAndItsWork() {
        RebalanceSequence whole = RebalanceSequence.of(Work.IN_PROGRESS, Event.JOIN, Event.LEAVE, Event.EVICTION);

        assertThat(RebalanceSequence.all().stream().filter(one -> one.isPartOf(whole)))
                .map(RebalanceSequence::events)
                .containsExactly(
                        List.of(Event.JOIN),
                        List.of(Event.LEAVE),
                        List.of(Event.EVICTION),
                        List.of(Event.JOIN, Event.LEAVE),
                        List.of(Event.JOIN, Event.EVICTION),
                        List.of(Event.LEAVE, Event.EVICTION));
    }
}
