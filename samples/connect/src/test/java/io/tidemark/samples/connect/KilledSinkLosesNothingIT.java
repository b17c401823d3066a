package io.tidemark.samples.connect;

import static io.tidemark.connect.ConnectorAssert.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.linesOf;

import io.tidemark.chaos.Chaos;
import io.tidemark.connect.ConnectHandle;
import io.tidemark.connect.ConnectorHandle;
import io.tidemark.connect.KafkaConnect;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@link LedgerSink} loses no payment when its worker is killed in the middle of a batch. */
class KilledSinkLosesNothingIT {
    @TempDir
    Path folder;

    // docs: connect-kill
    @Test
    @KafkaCluster(topics = @Topic(name = "payments"))
    @KafkaConnect(plugins = LedgerSink.class)
    void ledgerHasEveryPayment(ConnectHandle connect, Chaos chaos, Producer<String, String> producer) {
        Path ledger = folder.resolve("ledger");
        List<String> payments =
                IntStream.range(0, 30).mapToObj(n -> "payment-" + n).toList();
        send(producer, payments.subList(0, 25));
        ConnectorHandle sink =
                connect.create("ledger", LedgerSink.class, Map.of("topics", "payments", "file", ledger.toString()));
        // Two batches of ten are written. Five payments are only in the memory of the task.
        assertThat(sink).eventually().hasOffset("payments", 0, 20);

        chaos.service(connect).kill(0);
        send(producer, payments.subList(25, 30));
        chaos.heal();

        assertThat(sink).eventually().isRunning().hasOffset("payments", 0, 30);
        assertThat(linesOf(ledger)).containsExactlyElementsOf(payments);
    }
    // docs: end

    private static void send(Producer<String, String> producer, List<String> payments) {
        payments.forEach(payment -> producer.send(new ProducerRecord<>("payments", payment)));
        producer.flush();
    }
}
