package io.tidemark.gallery.reported;

import io.confluent.parallelconsumer.ParallelConsumerOptions;
import io.confluent.parallelconsumer.ParallelConsumerOptions.ProcessingOrder;
import io.confluent.parallelconsumer.ParallelEoSStreamProcessor;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/** Works on many records at a time, in any order. The library retries what fails. */
final class UnorderedProcessor implements AutoCloseable {
    private final ParallelEoSStreamProcessor<String, String> processor;

    UnorderedProcessor(String servers, Forwarder work) {
        processor = new ParallelEoSStreamProcessor<>(ParallelConsumerOptions.<String, String>builder()
                .consumer(new KafkaConsumer<>(Clients.consumer(servers)))
                .ordering(ProcessingOrder.UNORDERED)
                .build());
        processor.setTimeBetweenCommits(Duration.ofMillis(500));
        processor.subscribe(List.of(Clients.INPUT));
        processor.poll(context -> work.forward(context.getSingleConsumerRecord()));
    }

    @Override
    public void close() {
        processor.close();
    }
}
