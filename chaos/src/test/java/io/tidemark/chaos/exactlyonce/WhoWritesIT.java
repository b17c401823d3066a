package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.Conclusion;
import java.util.List;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests that a verdict ascribes a write to the application only if it has seen that. */
@Tag("slow")
@Timeout(240)
@Execution(ExecutionMode.CONCURRENT)
class WhoWritesIT extends Bookshop {
    private Producer<String, String> beside;

    @BeforeEach
    void prepare() {
        beside = cluster.clients().producer(String.class, String.class);
        test.inputExample("order-${n}")
                .onlyTrial("a kill before OFFSET_COMMIT")
                .pipeline(1, handling((order, database, producer) -> run(database, BOOK, order.value())));
    }

    @Test
    void storeThatOnlyTheTestNamesIsNotSaidToBeWritten() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(test.reading("mails", List::of));

        assertThat(verdict.questions())
                .filteredOn(open -> open.difference().equals("writes to mails that leave nothing to compare"))
                .singleElement()
                .extracting(OpenQuestion::seen)
                .asString()
                .startsWith("the test reads mails with reading(...), but it has no rows");
        assertThatThrownBy(verdict::assertHolds).message().doesNotContain("the application sends");
    }

    @Test
    void recordsOfTheSetUpAreNotTheApplications() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(test.beforeEachInput(this::sendWithoutWaiting));

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
    }

    @Test
    void setUpDoesNotHideAProducerBesideTheProxyInTheSameTopic() {
        test.beforeEachInput(this::sendWithoutWaiting).pipeline(1, handling((order, database, producer) -> {
            run(database, BOOK, order.value());
            send(beside, "bills", order);
        }));

        assertThatThrownBy(test::verify)
                .hasMessageStartingWith("SHOWN_NOTHING")
                .hasMessageContaining("[bills] from a producer that does not use");
    }

    private void sendWithoutWaiting(long number) {
        var _ = beside.send(new ProducerRecord<>("bills", "order-" + number));
    }
}
