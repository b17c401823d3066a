package io.tidemark.chaos.history;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.history.History.LogEnd;
import io.tidemark.chaos.history.History.Poll;
import io.tidemark.chaos.history.History.Position;
import io.tidemark.chaos.history.History.Seen;
import io.tidemark.chaos.history.History.Send;
import io.tidemark.chaos.history.History.SendOutcome;
import io.tidemark.chaos.history.History.Transaction;
import io.tidemark.chaos.history.History.TransactionEnd;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.internal.support.waiting.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Records the sends, polls and transactions of Kafka clients, for {@link HistoryChecker}. Wrap all clients of an
 * application with the same process name; the wrapped clients behave as before. Every value must be unique as text.
 * Arrays of bytes and buffers count by their content.
 * Thread-safe.
 *
 * <pre>{@code
 * HistoryRecorder recorder = new HistoryRecorder();
 * Producer<String, String> orders = recorder.producer("shop", producer);
 * orders.send(new ProducerRecord<>("orders", "order-1"));
 * recorder.readToEnd("auditor", consumer, IsolationLevel.READ_COMMITTED, "orders", Duration.ofSeconds(20));
 * new HistoryChecker().check(recorder.history()).assertHolds();
 * }</pre>
 *
 * <p>The recorder keeps the key and the value of each send and of each polled record in memory, as text and without a
 * limit.
 */
@ApiStatus.Stable
public final class HistoryRecorder {
    private static final Duration POLL = Duration.ofMillis(50);

    private final List<OpenSend> sends = new ArrayList<>();
    private final List<Poll> polls = new ArrayList<>();
    private final List<Position> positions = new ArrayList<>();
    private final List<OpenTransaction> transactions = new ArrayList<>();
    private final List<LogEnd> logEnds = new ArrayList<>();
    /** One copy of each name of a lane or a partition, which each record would otherwise have for itself. */
    private final Map<String, String> names = new ConcurrentHashMap<>();

    private long steps;
    private long clients;

    /** Wraps a producer and records its sends and transactions. */
    public <K, V> Producer<K, V> producer(String process, Producer<K, V> producer) {
        return new RecordedProducer(this, process, newLane(process), producer).as(Producer.class);
    }

    /**
     * Wraps a consumer and records its polls, rebalances and seeks.
     *
     * @param isolation the consumer's {@code isolation.level}; Kafka's default is READ_UNCOMMITTED
     */
    public <K, V> Consumer<K, V> consumer(String process, Consumer<K, V> consumer, IsolationLevel isolation) {
        return new RecordedConsumer(
                        this, process, newLane(process), isolation == IsolationLevel.READ_COMMITTED, consumer)
                .as(Consumer.class);
    }

    /**
     * Reads every partition of a topic from its first record to its end, so that the checker knows which records are
     * missing. Uses the consumer in the caller's thread, and leaves it unsubscribed but open.
     *
     * @throws IllegalStateException if the end is not reached in time; the message shows the expected end offsets
     */
    public <K, V> void readToEnd(
            String process, Consumer<K, V> consumer, IsolationLevel isolation, String topic, Duration timeout) {
        List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                .map(partition -> new TopicPartition(topic, partition.partition()))
                .toList();
        Consumer<K, V> recorded = consumer(process, consumer, isolation);
        recorded.assign(partitions);
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
        starts.forEach(recorded::seek);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        Deadline deadline = Deadline.after(timeout);
        while (!ends.entrySet().stream().allMatch(end -> consumer.position(end.getKey()) >= end.getValue())) {
            recorded.poll(POLL);
            if (deadline.hasPassed()) {
                throw new IllegalStateException("Reading topic [" + topic + "] to its end offsets " + ends
                        + " took longer than " + TimeUnit.NANOSECONDS.toMillis(timeout.toNanos())
                        + " ms. Is a transaction still open, or a partition without a leader?");
            }
        }
        ends.forEach(
                (partition, end) -> logEnd(process, partition.toString(), starts.getOrDefault(partition, 0L), end));
        recorded.unsubscribe();
    }

    /** Returns everything recorded so far. */
    public synchronized History history() {
        return new History(
                sends.stream().map(OpenSend::done).toList(),
                polls,
                positions,
                transactions.stream().map(OpenTransaction::done).toList(),
                logEnds);
    }

    /**
     * Records a send manually, without a wrapped client. Its outcome is indeterminate until it is set on the returned
     * {@link OpenSend}.
     *
     * @param transaction the transaction of the record, or null
     * @param partition the partition, for example {@code orders-0}; null if it is not known yet
     */
    public synchronized OpenSend send(
            String process,
            @Nullable OpenTransaction transaction,
            @Nullable String partition,
            @Nullable String key,
            String value) {
        return send(process, process, transaction, partition, key, value);
    }

    synchronized OpenSend send(
            String process,
            String lane,
            @Nullable OpenTransaction transaction,
            @Nullable String partition,
            @Nullable String key,
            String value) {
        long number = transaction == null ? History.NO_TRANSACTION : transaction.number;
        OpenSend send = new OpenSend(new Send(
                steps++,
                History.UNKNOWN,
                process,
                shared(lane),
                number,
                partition,
                History.UNKNOWN,
                key,
                value,
                SendOutcome.INDETERMINATE,
                ""));
        sends.add(send);
        return send;
    }

    /** Records manually that a transaction begins. */
    public synchronized OpenTransaction begin(String process) {
        OpenTransaction transaction = new OpenTransaction(transactions.size(), process, steps++);
        transactions.add(transaction);
        return transaction;
    }

    /** Records manually the records that a poll returned. */
    public void polled(String process, boolean committedOnly, List<Seen> seen) {
        polled(process, process, committedOnly, seen);
    }

    synchronized void polled(String process, String lane, boolean committedOnly, List<Seen> seen) {
        polls.add(new Poll(steps++, process, lane, committedOnly, seen));
    }

    /**
     * Records manually that the position of a process's consumer changed; the offset may be {@link History#UNKNOWN}.
     */
    public synchronized void positioned(String process, String partition, long offset) {
        positions.add(new Position(steps++, process, partition, offset));
    }

    /** Records manually that a process read a partition to its end; {@code endOffset} is exclusive. */
    public synchronized void logEnd(String process, String partition, long startOffset, long endOffset) {
        logEnds.add(new LogEnd(process, partition, startOffset, endOffset));
    }

    void positioned(String lane, Collection<TopicPartition> partitions) {
        partitions.forEach(partition -> positioned(lane, partition.toString(), History.UNKNOWN));
    }

    void polled(String process, String lane, boolean committedOnly, Iterable<? extends ConsumerRecord<?, ?>> records) {
        List<Seen> seen = new ArrayList<>();
        for (ConsumerRecord<?, ?> record : records) {
            seen.add(new Seen(
                    shared(record.topic() + "-" + record.partition()),
                    record.offset(),
                    text(record.key()),
                    RecordText.shown(record.value())));
        }
        if (!seen.isEmpty()) {
            polled(process, lane, committedOnly, seen);
        }
    }

    private synchronized String newLane(String process) {
        return process + "/" + clients++;
    }

    private String shared(String name) {
        return names.computeIfAbsent(name, first -> first);
    }

    static @Nullable String text(@Nullable Object key) {
        return key == null ? null : RecordText.shown(key);
    }

    /** A recorded send whose outcome is set later. Only the first outcome counts. */
    public final class OpenSend {
        private Send send;

        private OpenSend(Send send) {
            this.send = send;
        }

        /** Records an acknowledgement. With the offset -1, as with {@code acks=0}, the outcome is indeterminate. */
        public void ok(String partition, long offset) {
            tell(shared(partition), offset, offset < 0 ? SendOutcome.INDETERMINATE : SendOutcome.OK, "");
        }

        /** Records that the record was not written and never will be. */
        public void failed(String why) {
            tell(send.partition(), History.UNKNOWN, SendOutcome.FAILED, why);
        }

        /** Records that the client gave up: the record may or may not be written. */
        public void indeterminate(String why) {
            tell(send.partition(), History.UNKNOWN, SendOutcome.INDETERMINATE, why);
        }

        private void tell(@Nullable String partition, long offset, SendOutcome told, String why) {
            synchronized (HistoryRecorder.this) {
                if (send.answerStep() == History.UNKNOWN) {
                    send = new Send(
                            send.step(),
                            steps++,
                            send.process(),
                            send.lane(),
                            send.transaction(),
                            partition,
                            offset,
                            send.key(),
                            send.value(),
                            told,
                            why);
                }
            }
        }

        private Send done() {
            return send;
        }
    }

    /** A recorded transaction whose outcome is set later. */
    public final class OpenTransaction {
        private final long number;
        private final String process;
        private final long beginStep;
        private long commitStep = History.UNKNOWN;
        private long endStep = History.UNKNOWN;
        private TransactionEnd end = TransactionEnd.OPEN;

        private OpenTransaction(long number, String process, long beginStep) {
            this.number = number;
            this.process = process;
            this.beginStep = beginStep;
        }

        /**
         * Records the request to commit. Until {@link #committed()} or {@link #aborted()} the outcome is indeterminate.
         */
        public void committing() {
            synchronized (HistoryRecorder.this) {
                if (commitStep == History.UNKNOWN) {
                    commitStep = steps++;
                }
                end = TransactionEnd.INDETERMINATE;
            }
        }

        /** Records that the commit succeeded. */
        public void committed() {
            end(TransactionEnd.COMMITTED);
        }

        /** Records that the transaction was aborted. */
        public void aborted() {
            end(TransactionEnd.ABORTED);
        }

        /** Records that the producer failed to commit or abort the transaction and does not retry. */
        public void indeterminate() {
            end(commitStep == History.UNKNOWN ? TransactionEnd.OPEN : TransactionEnd.INDETERMINATE);
        }

        private void end(TransactionEnd how) {
            synchronized (HistoryRecorder.this) {
                endStep = steps++;
                end = how;
            }
        }

        private Transaction done() {
            return new Transaction(number, process, beginStep, commitStep, endStep, end);
        }
    }
}
