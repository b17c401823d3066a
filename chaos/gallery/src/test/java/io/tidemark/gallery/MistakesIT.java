package io.tidemark.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.gallery.spring.TransactionalApplication;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows without {@code ExactlyOnce} that each wrong application is wrong, and that an ordinary test would not notice. */
@Tag("long")
class MistakesIT {
    private static final String PAIRS = "io.tidemark.gallery.Pair#chosen";

    @ParameterizedTest
    @MethodSource(PAIRS)
    void wrongApplicationBreaksItsPromiseInItsAccident(Pair pair) throws Exception {
        try (Accident accident = new Accident(pair, true)) {
            pair.accident.play(accident);
            accident.stop();

            List<String> orders = accident.orders();
            List<String> processed = accident.processed();
            switch (pair.damage) {
                // Each step of an application may repeat the order.
                case DUPLICATED ->
                    assertThat(processed).hasSameElementsAs(orders).hasSizeGreaterThan(orders.size());
                case REORDERED -> {
                    assertThat(processed).containsExactlyInAnyOrderElementsOf(orders);
                    assertThat(accident.byCustomer(processed)).isNotEqualTo(accident.byCustomer(orders));
                }
                case ABORTED_VISIBLE -> assertThat(processed).contains(InputAccidents.ABORTED);
                default -> assertThat(processed).isSubsetOf(orders).hasSize(orders.size() - 1);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(PAIRS)
    void correctApplicationSurvivesTheSameAccident(Pair pair) throws Exception {
        assertEachOrderOnce(pair, false, pair.accident);
    }

    @ParameterizedTest
    @MethodSource(PAIRS)
    void wrongApplicationWorksWithoutAnAccident(Pair pair) throws Exception {
        assertEachOrderOnce(pair, true, Accident::none);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void springLosesAnOrderUnlessItsContainerStopsWhenFenced(boolean stops) throws Exception {
        Application application = new Application.SpringBoot(
                TransactionalApplication.class,
                "spring.kafka.producer.transaction-id-prefix=billing-",
                "billing.stop-when-fenced=" + stops);
        try (Accident accident = new Accident(Pair.SPRING_TRANSACTIONS, application, false)) {
            BrokerAccidents.fencedProducer(accident, "billing-0");

            assertThat(accident.processed()).isEqualTo(accident.orders().subList(stops ? 0 : 1, 2));
        }
    }

    private static void assertEachOrderOnce(Pair pair, boolean hasMistake, Accident.Script script) throws Exception {
        try (Accident accident = new Accident(pair, hasMistake)) {
            script.play(accident);
            accident.stop();

            assertThat(accident.processed()).containsExactlyInAnyOrderElementsOf(accident.orders());
            if (pair.promise.isOrdered()) {
                assertThat(accident.byCustomer(accident.processed())).isEqualTo(accident.byCustomer(accident.orders()));
            }
        }
    }
}
