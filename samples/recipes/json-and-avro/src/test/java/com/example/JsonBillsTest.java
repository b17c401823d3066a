package com.example;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.TopicHandle;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks a field and a header of JSON records. A test can also have a parameter such as {@code Producer<String, Bill>}
 * or {@code Consumer<String, Bill>}. Without Spring or a schema registry, it writes or reads the Java record as JSON.
 * In a Spring test, it uses the serializers of the application.
 *
 * <p>Your application probably writes to a topic with a fixed name. Declare it in {@code topics} of
 * {@code @KafkaCluster}, and begin each assertion with {@code assertThat(cluster.topic("bills")).sinceTestBegan()}. A
 * test then does not see the records of earlier tests.
 */
@KafkaCluster
class JsonBillsTest {
    record Bill(String orderId, int amount) {}

    // Each test gets a new topic.
    @Topic
    TopicHandle bills;

    // In your test, your application writes this record.
    @BeforeEach
    void writeABill(Producer<String, String> producer) throws Exception {
        var bill = new ProducerRecord<>(bills.name(), "order-1", """
                {"orderId": "order-1", "amount": 30, "currency": "EUR"}""");
        bill.headers().add("trace-id", "t-1".getBytes(UTF_8));
        producer.send(bill).get();
    }

    /** Passes as soon as one record has these properties. */
    @Test
    void billHasTheAmountAndTheTraceId() {
        assertThat(bills).eventually().records(String.class, Bill.class).anySatisfy(bill -> {
            assertThat(bill.value().amount()).isEqualTo(30);
            assertThat(bill.header("trace-id")).isEqualTo("t-1");
        });
    }

    /**
     * Checks that there is exactly this record. With an application, put {@code whenProcessed("orders")} before
     * {@code records(...)}, so that a late duplicate fails the test.
     */
    @Test
    void orderIsBilledOnlyOnce() {
        assertThat(bills).records(String.class, Bill.class).hasValues(new Bill("order-1", 30));
    }

    /**
     * Compares with a JSON text, whose fields may be in any order. This needs no Jackson. A failure shows the nearest
     * record and the field that differs, as in {@code $.amount: expected 30.0 but was 40}.
     */
    @Test
    void billHasTheseFields() {
        assertThat(bills)
                .withHeader("trace-id", "t-1")
                .eventually()
                .jsonValues()
                .ignoringExtraFields()
                .contains("""
                        {"currency": "EUR", "amount": 30.0}""");
    }
}
