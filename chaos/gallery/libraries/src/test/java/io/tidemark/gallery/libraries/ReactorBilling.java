package io.tidemark.gallery.libraries;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.kafka.sender.KafkaSender;
import reactor.kafka.sender.SenderOptions;
import reactor.kafka.sender.SenderRecord;
import reactor.kafka.sender.TransactionManager;

/** Bills orders with {@code receiveExactlyOnce} of Reactor Kafka. */
final class ReactorBilling implements AutoCloseable {
    private final KafkaSender<String, String> sender;
    private final Disposable flow;

    ReactorBilling(String servers, int instance) {
        sender = KafkaSender.create(SenderOptions.create(ClientConfigs.producer(servers, instance)));
        TransactionManager transactions = sender.transactionManager();
        flow = KafkaReceiver.create(ReceiverOptions.<String, String>create(ClientConfigs.consumer(servers))

                        // By default a member sleeps for up to a minute in each rebalance, waiting for
                        // acknowledgements.
                        .maxDelayRebalance(Duration.ZERO)
                        .subscription(List.of("orders")))
                .receiveExactlyOnce(transactions)
                .concatMap(
                        orders -> sender.send(orders.map(ReactorBilling::bill)).concatWith(transactions.commit()))
                .onErrorResume(failure -> transactions.abort().then(Mono.error(failure)))
                .subscribe();
    }

    private static SenderRecord<String, String, Long> bill(ConsumerRecord<String, String> order) {
        return SenderRecord.create(new ProducerRecord<>("bills", order.key(), order.value()), order.offset());
    }

    @Override
    public void close() {
        flow.dispose();
        sender.close();
    }
}
