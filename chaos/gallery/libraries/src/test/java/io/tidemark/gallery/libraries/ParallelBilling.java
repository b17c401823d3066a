package io.tidemark.gallery.libraries;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelConsumerOptions.CommitMode;
import io.confluent.parallelconsumer.ParallelConsumerOptions.ProcessingOrder;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Bills orders with Confluent's Parallel Consumer in its transactional mode. */
final class ParallelBilling implements AutoCloseable {
    private final ParallelStreamProcessor<String, String> processor;

    ParallelBilling(String servers, int instance) {
        processor = ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, String>builder()
                .consumer(new KafkaConsumer<>(ClientConfigs.consumer(servers)))
                .producer(new KafkaProducer<>(ClientConfigs.producer(servers, instance)))
                .commitMode(CommitMode.PERIODIC_TRANSACTIONAL_PRODUCER)
                .ordering(ProcessingOrder.KEY)
                .build());
        processor.subscribe(List.of("orders"));
        processor.pollAndProduce(order -> new ProducerRecord<>("bills", order.key(), order.value()));
    }

    @Override
    public void close() {
        processor.close();
    }
}
