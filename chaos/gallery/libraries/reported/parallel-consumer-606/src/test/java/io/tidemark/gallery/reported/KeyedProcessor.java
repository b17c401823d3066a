package io.tidemark.gallery.reported;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelConsumerOptions.ProcessingOrder;
import io.confluent.parallelconsumer.ParallelStreamProcessor;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Works on the keys in parallel, and on the records of each key in order. The library retries what fails. */
final class KeyedProcessor implements AutoCloseable {
    private final ParallelStreamProcessor<String, String> processor;

    KeyedProcessor(String servers, Forwarder work) {
        processor = ParallelStreamProcessor.createEosStreamProcessor(ParallelConsumerOptions.<String, String>builder()
                .consumer(new KafkaConsumer<>(Clients.consumer(servers)))
                .ordering(ProcessingOrder.KEY)
                .commitInterval(Duration.ofMillis(500))
                .build());
        processor.subscribe(List.of(Clients.INPUT));
        processor.poll(context -> work.forward(context.getSingleConsumerRecord()));
    }

    @Override
    public void close() {
        processor.close();
    }
}
