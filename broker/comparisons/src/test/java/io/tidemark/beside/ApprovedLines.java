package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes lines and their approvals for {@link WordCount}, and knows how often it has to count each word. */
final class ApprovedLines implements AutoCloseable {
    private static final List<String> TEXTS = List.of("one two two", "three three three", "two three");

    private final Producer<String, String> producer;
    private final Map<String, Long> sentByWord = new TreeMap<>();
    private int sent;

    ApprovedLines(String bootstrapServers) {
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers), new StringSerializer(), new StringSerializer());
    }

    /** Writes some lines, and waits until all brokers have them. */
    void send(int count) throws ExecutionException, InterruptedException {
        List<Future<?>> writing = new ArrayList<>();
        for (int end = sent + count; sent < end; sent++) {
            String key = "line-" + sent;
            String line = TEXTS.get(sent % TEXTS.size());
            int partition = sent % WordCount.PARTITIONS;
            writing.add(producer.send(new ProducerRecord<>(WordCount.LINES, partition, key, line)));
            writing.add(producer.send(new ProducerRecord<>(WordCount.APPROVALS, partition, key, "yes")));
            for (String word : line.split(" ")) {
                sentByWord.merge(word, 1L, Long::sum);
            }
        }
        for (Future<?> one : writing) {
            one.get();
        }
    }

    /** Returns how many words were written whose counts were not read yet. */
    long backlog(CountsReader counts) {
        return sentByWord.values().stream().mapToLong(Long::longValue).sum() - counts.read();
    }

    boolean areCounted(CountsReader counts) {
        return backlog(counts) <= 0;
    }

    /** Verifies that each word was counted once: a duplicate, missing or reordered count fails. */
    void verify(CountsReader counts) {
        assertThat(counts.counts().keySet()).isEqualTo(sentByWord.keySet());
        counts.counts()
                .forEach((word, ofWord) -> assertThat(ofWord)
                        .as("counts of %s", word)
                        .isEqualTo(LongStream.rangeClosed(1, sentByWord.get(word))
                                .boxed()
                                .toList()));
    }

    @Override
    public void close() {
        producer.close();
    }
}
