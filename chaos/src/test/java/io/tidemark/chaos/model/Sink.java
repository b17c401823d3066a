package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Buffer;
import io.tidemark.chaos.model.Design.Commits;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Transaction;
import io.tidemark.chaos.model.ModelRecords.Written;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** The producer of an {@link Instance}. A record leaves it only when the test lets it. */
final class Sink implements AutoCloseable {
    private static final Duration LONGER_THAN_A_RUN = Duration.ofMinutes(15);

    private final Topics topics;
    private final Design design;
    private final String id;
    private final KafkaProducer<String, String> producer;
    private final Queue<CompletableFuture<Written>> unanswered = new ConcurrentLinkedQueue<>();
    /** The producer's only network thread waits for it in the callback of a record. */
    private volatile CompletableFuture<Void> latch = CompletableFuture.completedFuture(null);

    private @Nullable Transaction transaction;

    Sink(Topics topics, Design design, String id, Map<String, Object> config) {
        this.topics = topics;
        this.design = design;
        this.id = id;
        config.put("linger.ms", LONGER_THAN_A_RUN.toMillis());
        config.put("max.in.flight.requests.per.connection", 1);
        if (design.commits() == Commits.TRANSACTION) {
            config.put("transactional.id", id);
            config.put("transaction.timeout.ms", (int) LONGER_THAN_A_RUN.toMillis());
        }
        producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
        if (design.commits() == Commits.TRANSACTION) {
            producer.initTransactions();
        }
    }

    void send(List<String> values) {
        begin();
        boolean splits = design.buffer() == Buffer.SPLIT;
        for (String value : values) {
            send(value, splits);
            if (splits) {
                send("[" + value + "]", true);
            }
        }
        if (design.buffer() == Buffer.NONE) {
            flush();
        } else if (splits && !values.isEmpty() && latch.isDone()) {
            latch = new CompletableFuture<>();
            new Thread(producer::flush, "flush of " + id).start();
            noteNextAnswer();
        }
    }

    private void send(String value, boolean isLarge) {
        String key = Wire.keyOf(value);
        ProducerRecord<String, String> record = new ProducerRecord<>(design.role().sink, 0, key, value);
        record.headers().add("key", key.getBytes(StandardCharsets.UTF_8));
        record.headers().add("padding", new byte[isLarge ? Topics.MAX_BATCH_BYTES / 2 : 0]);
        CompletableFuture<Written> answer = new CompletableFuture<>();
        Transaction current = transaction;
        unanswered.add(answer);
        var _ = producer.send(record, (metadata, error) -> {
            if (error == null) {
                answer.complete(new Written(0, metadata.offset(), key, value, current));
            } else {
                answer.completeExceptionally(error);
            }
            latch.join();
        });
    }

    private void noteNextAnswer() {
        topics.add(design.role().sink, Wire.result(unanswered.remove()));
    }

    void flush() {
        latch.complete(null);
        producer.flush();
        while (holdsRecords()) {
            noteNextAnswer();
        }
    }

    boolean holdsRecords() {
        return !unanswered.isEmpty();
    }

    private void begin() {
        if (design.commits() == Commits.TRANSACTION && transaction == null) {
            producer.beginTransaction();
            transaction = new Transaction(id, 0);
        }
    }

    boolean isInTransaction() {
        return transaction != null;
    }

    /** Commits the transaction with the source's offsets, or aborts it if they are refused. */
    boolean commit(OffsetSource source) {
        begin();
        flush();
        if (!source.commitIn(producer)) {
            abort();
            return false;
        }
        end(Outcome.COMMITTED);
        return true;
    }

    void abort() {
        flush();
        producer.abortTransaction();
        end(Outcome.ABORTED);
    }

    private void end(Outcome outcome) {
        if (transaction != null) {
            transaction.outcome = outcome;
        }
        transaction = null;
    }

    /** Gives up what it holds. */
    @Override
    public void close() {
        latch.complete(null);
        producer.close(Duration.ZERO);
    }
}
