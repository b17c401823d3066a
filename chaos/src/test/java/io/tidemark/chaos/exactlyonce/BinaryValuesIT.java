package io.tidemark.chaos.exactlyonce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.Conclusion;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verdicts on an application whose bills are binary, may repeat, and have an event id and the current time. */
@Tag("long")
@Timeout(300)
class BinaryValuesIT extends Bookshop {
    private ExactlyOnce billing(boolean hasFreshIds) {
        return test.inputExample("order-${n}")
                .atLeastOnce()
                .onlyTrial("a kill before OFFSET_COMMIT")
                .pipeline(1, handling((order, database, producer) -> {
                    String eventId = hasFreshIds ? UUID.randomUUID().toString() : "bill-of-" + order.value();
                    producer.send(new ProducerRecord<>(
                                    "bills",
                                    String.join(
                                            "\0",
                                            order.value(),
                                            eventId,
                                            Instant.now().toString())))
                            .get();
                }));
    }

    private static Map<String, String> billOf(byte[] value) {
        String[] parts = new String(value, UTF_8).split("\0", -1);
        return Map.of("order", parts[0], "invoice", parts[1], "created", parts[2]);
    }

    @Test
    void withoutADecoderTheTestAsksAndBlamesNobody() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(billing(false));

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.SHOWN_NOTHING);
        assertThat(verdict.questions())
                .extracting(OpenQuestion::difference)
                .containsExactly("undecoded values in bills");
    }

    @Test
    void repeatMayHaveAnotherTime() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(billing(false).decoding("bills", BinaryValuesIT::billOf));

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.HOLDS);
    }

    @Test
    void repeatMustNotHaveAnotherId() throws Exception {
        ExactlyOnceVerdict verdict = StrictRun.of(billing(true).decoding("bills", BinaryValuesIT::billOf));

        assertThat(verdict.conclusion()).as(verdict.report()).isEqualTo(Conclusion.BROKEN);
        assertThat(verdict.report()).contains("in a later one value.invoice is");
    }
}
