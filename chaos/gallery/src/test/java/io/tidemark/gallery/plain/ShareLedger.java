package io.tidemark.gallery.plain;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Takes orders from a share group (KIP-932), and books those that are new.
 *
 * <p>The mistake: it acknowledges orders before it books them, so that their locks cannot expire meanwhile.
 */
public final class ShareLedger extends Service {
    public ShareLedger(Environment environment) {
        super(environment);
        start(this::consume);
    }

    private void consume() throws SQLException {
        var config = environment.config(Map.of("group.id", "billing", "share.acknowledgement.mode", "explicit"));
        try (var consumer = new KafkaShareConsumer<>(config, new StringDeserializer(), new StringDeserializer());
                Sql sql = new Sql(environment.jdbcUrl())) {
            consumer.subscribe(List.of("orders"));
            while (isRunning()) {
                var orders = consumer.poll(POLL);
                if (environment.hasMistake()) {
                    acknowledge(consumer, orders);
                }
                for (var order : orders) {
                    IdempotentLedger.bookOnce(sql, order.value());
                }
                if (!environment.hasMistake()) {
                    acknowledge(consumer, orders);
                }
            }
        }
    }

    private static void acknowledge(ShareConsumer<String, String> consumer, ConsumerRecords<String, String> orders) {
        orders.forEach(consumer::acknowledge);
        consumer.commitSync();
    }
}
