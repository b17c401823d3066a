package io.tidemark.chaos.internal.suite.incidents;

import static io.tidemark.settings.Incident.REORDERED;
import static io.tidemark.settings.Incident.UNANSWERED;
import static io.tidemark.settings.Incident.UNREPLICATED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.suite.report.Cell;
import io.tidemark.settings.Incident;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IncidentLedgerTest {
    private final IncidentLedger ledger = new IncidentLedger(List.of());

    @Test
    void furtherTopicGetsTheIncidentThatItsProducerLacks() {
        ledger.know(List.of(write("first", UNREPLICATED), write("first", UNANSWERED)));
        hit(write("first", UNREPLICATED), Cell.Result.SURVIVED);

        assertThat(ledger.wants(write("second", UNREPLICATED))).isFalse();
        assertThat(ledger.wants(write("second", UNANSWERED))).isTrue();

        hit(write("second", UNANSWERED), Cell.Result.SURVIVED);

        assertThat(ledger.wants(write("third", UNREPLICATED))).isTrue();
        assertThat(ledger.isFurther(write("third", UNREPLICATED))).isTrue();
    }

    @Test
    void mistakeOfAProducerIsNotCausedAgainInOtherTopics() {
        hit(write("first", UNREPLICATED), Cell.Result.LOST);

        assertThat(ledger.isOpen(write("second", UNREPLICATED))).isFalse();
        assertThat(ledger.isOpen(write("second", UNANSWERED))).isTrue();
    }

    @Test
    void mistakeOfAGroupSparesNoOtherGroup() {
        hit(commit("billing"), Cell.Result.STUCK);

        assertThat(ledger.wants(commit("billing"))).isFalse();
        assertThat(ledger.wants(commit("shipping"))).isTrue();
    }

    @Test
    void incidentThatHasMissedTwiceIsLeftToARepetition() {
        for (String topic : List.of("first", "second")) {
            assertThat(ledger.wants(write(topic, REORDERED))).isTrue();
            hit(write(topic, REORDERED), Cell.Result.NOT_HIT);
        }

        assertThat(ledger.wants(write("third", REORDERED))).isFalse();
        assertThat(ledger.isOpen(write("third", REORDERED))).isTrue();

        hit(write("third", REORDERED), Cell.Result.NOT_HIT);

        assertThat(ledger.isOpen(write("fourth", REORDERED))).isFalse();
    }

    private void hit(IncidentOffer offer, Cell.Result result) {
        ledger.know(List.of(offer));
        ledger.note(Optional.of(offer.place()), List.of(offer.place().with(result)));
    }

    private static IncidentOffer write(String topic, Incident incident) {
        return new IncidentOffer(
                new Cell("Shop to " + topic, incident, Cell.Result.NOT_HIT, 0), "Shop to *", true, true);
    }

    private static IncidentOffer commit(String group) {
        return new IncidentOffer(
                new Cell("group " + group, Incident.COMMIT, Cell.Result.NOT_HIT, 0), "group *", false, true);
    }
}
