package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether an application processes each record exactly once. The test writes numbered records to the input topic,
 * some of them in aborted transactions. It runs the application's instances, kills them in the middle of their work,
 * waits until all records are processed, and checks the output.
 *
 * <pre>{@code
 * ExactlyOnce.on(cluster)
 *         .from("orders")
 *         .to("bills")
 *         .group("billing")
 *         .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance)))
 *         .during(run -> {
 *             run.send(100).awaitOutputs(20);
 *             chaos.kill(cluster.partition("bills", 0).leader());
 *             run.kill(0).start(0);
 *         })
 *         .verdict()
 *         .assertHolds();
 * }</pre>
 *
 * <p>Each input record has a number. By default the number, as text, is its value, and the value of an output record
 * begins with the number of its input record. {@link #inputRecord} and {@link #outputNumber} support other formats.
 * Records that other producers write to the two topics are ignored. Not thread-safe.
 */
public final class ExactlyOnce {
    /** Longer than Kafka's clients wait for an answer or for their own end by default, which is 30 seconds. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int MOST_DIGITS = 18;

    final Cluster cluster;
    String input = "";
    String output = "";
    String group = "";
    int records = 200;
    int keys = 7;
    int kills = 4;
    long seed;
    boolean hasAbortedInput = true;
    boolean isTransactional = true;
    int instances = 1;
    Duration patience = PATIENCE;

    @Nullable
    LongFunction<ProducerRecord<byte[], byte[]>> inputRecord;

    @Nullable
    Supplier<List<Long>> sink;

    @Nullable
    LongConsumer source;

    Pipeline.@Nullable Factory factory;
    private Function<String, Long> textNumber = ExactlyOnce::leadingNumber;
    private ToLongFunction<ConsumerRecord<byte[], byte[]>> outputNumber = this::numberInText;
    private Script script = run -> {};

    private ExactlyOnce(Cluster cluster) {
        this.cluster = cluster;
        this.seed = cluster.seed();
    }

    /** The steps of a test while the application runs: faults, sends and kills. */
    @FunctionalInterface
    public interface Script {
        /** Called once, after all instances were started. */
        void play(ExactlyOnceRun run) throws Exception;
    }

    /** Starts a test on a cluster, with the cluster's seed. */
    public static ExactlyOnce on(Cluster cluster) {
        return new ExactlyOnce(cluster);
    }

    /** Sets the topic that the application reads. It must exist. */
    public ExactlyOnce from(String topic) {
        input = topic;
        return this;
    }

    /**
     * Sets the input of an application that does not read a topic but, for example, a table: a source connector of
     * Kafka Connect (KIP-618). Instances are killed after a write to the output topic, and after its commit. The order
     * of the output is not checked, and a missing record is {@link Finding.Kind#UNPROCESSED}.
     *
     * <pre>{@code
     * .fromSource(number -> ordersTable.insert(number)).to("orders")
     * }</pre>
     *
     * @param source adds the record with a number to the source; is called once for each number, in rising order
     */
    public ExactlyOnce fromSource(LongConsumer source) {
        this.source = source;
        isTransactional = false;
        return this;
    }

    /** Sets the topic that the application writes. It must exist. */
    public ExactlyOnce to(String topic) {
        output = topic;
        return this;
    }

    /**
     * Sets the output of an application that does not write to a topic but, for example, to a database.
     *
     * <p>Run such an application as a separate process: {@link Pipeline#process}. An instance inside this JVM can still
     * write to its sink while it is closed, which a crashed process cannot. It is therefore never killed, and the
     * verdict cannot hold.
     *
     * @param contents returns the current contents of the sink, in the order in which they were written. Each is a text
     *     that begins with the number of its input record; {@link #numbered} supports other formats
     */
    public ExactlyOnce toSink(Supplier<? extends Collection<String>> contents) {
        return toSink(contents, text -> textNumber.apply(text));
    }

    /**
     * Sets the output like {@link #toSink(Supplier)}, for rows of any type.
     *
     * <pre>{@code
     * .toSink(() -> billsTable.findAll(), bill -> bill.orderNumber())
     * }</pre>
     *
     * @param contents returns the current rows of the sink, in the order in which they were written
     * @param number returns the number of the input record of a row; negative for a row of other origin
     */
    public <T> ExactlyOnce toSink(Supplier<? extends Collection<T>> contents, ToLongFunction<? super T> number) {
        sink = () -> contents.get().stream().map(row -> number.applyAsLong(row)).toList();
        isTransactional = false;
        return this;
    }

    /** Sets the consumer group of all instances. Without a group, offset commits are not checked. */
    public ExactlyOnce group(String groupId) {
        group = groupId;
        return this;
    }

    /** Sets the number of input records, including the aborted ones; 200 by default. Kills may add a few. */
    public ExactlyOnce records(int count) {
        records = count;
        return this;
    }

    /** Sets the number of different keys; 7 by default. Has no effect with {@link #inputRecord}. */
    public ExactlyOnce keys(int count) {
        keys = count;
        return this;
    }

    /**
     * Sets how often instances are killed in the middle of their work, in addition to the kills in {@link #during}; 4
     * by default. Each kill happens at a request with which an instance writes or commits. If no kill interrupts work
     * in progress, the verdict is {@link io.tidemark.chaos.Conclusion#SHOWN_NOTHING}.
     */
    public ExactlyOnce kills(int count) {
        kills = count;
        return this;
    }

    /** Sets the seed for the keys, the sizes of the input's transactions, and the choice of aborted ones. */
    public ExactlyOnce seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** Writes no input records in aborted transactions. */
    public ExactlyOnce withoutAbortedInput() {
        hasAbortedInput = false;
        return this;
    }

    /**
     * Declares that the application does not write its output and offsets in one transaction, so this is not checked.
     */
    public ExactlyOnce withoutTransactions() {
        isTransactional = false;
        return this;
    }

    /**
     * Sets the format of the input records, for an application that does not read plain numbers. Records with the same
     * key are expected in the output in the order of their numbers.
     *
     * <pre>{@code
     * .inputRecord(
     *         number -> new ProducerRecord<>("orders", "customer-" + number % 5, new Order(number, 30)),
     *         new StringSerializer(),
     *         new OrderSerializer())
     * .outputNumber(bill -> bill.value().orderNumber(), new StringDeserializer(), new BillDeserializer())
     * }</pre>
     *
     * @param record returns the record for a number, always the same one. Its topic must be that of {@link #from}; it
     *     may have headers
     */
    public <K, V> ExactlyOnce inputRecord(
            LongFunction<ProducerRecord<K, V>> record, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        inputRecord = number -> {
            ProducerRecord<K, V> made = record.apply(number);
            if (!made.topic().equals(input)) {
                throw new IllegalStateException("inputRecord() returned a record for topic [" + made.topic()
                        + "], but the input topic is [" + input + "]. Use the same topic in from() and inputRecord()");
            }
            return new ProducerRecord<>(
                    made.topic(),
                    made.partition(),
                    made.timestamp(),
                    keySerializer.serialize(made.topic(), made.headers(), made.key()),
                    valueSerializer.serialize(made.topic(), made.headers(), made.value()),
                    made.headers());
        };
        return this;
    }

    /**
     * Sets how to find the number of the input record in an output record: in its key, value or headers. Output records
     * for which the function throws an exception or returns a negative number are ignored.
     *
     * <pre>{@code
     * .outputNumber(
     *         bill -> Long.parseLong(new String(bill.headers().lastHeader("order").value(), UTF_8)),
     *         new StringDeserializer(),
     *         new StringDeserializer())
     * }</pre>
     */
    public <K, V> ExactlyOnce outputNumber(
            ToLongFunction<ConsumerRecord<K, V>> number,
            Deserializer<K> keyDeserializer,
            Deserializer<V> valueDeserializer) {
        outputNumber = record -> {
            K key = record.key() == null
                    ? null
                    : keyDeserializer.deserialize(record.topic(), record.headers(), record.key());
            V value = record.value() == null
                    ? null
                    : valueDeserializer.deserialize(record.topic(), record.headers(), record.value());
            ConsumerRecord<K, V> read =
                    new ConsumerRecord<>(record.topic(), record.partition(), record.offset(), key, value);
            record.headers().forEach(header -> read.headers().add(header));
            return number.applyAsLong(read);
        };
        return this;
    }

    /** Sets how to find the number of the input record in the text of an output value or of a row in the sink. */
    public ExactlyOnce numbered(Function<String, Long> numberOfValue) {
        textNumber = numberOfValue;
        return this;
    }

    /** Sets the timeout of each wait, for example for outputs or for the end of an instance; 60 seconds by default. */
    public ExactlyOnce patience(Duration patience) {
        this.patience = patience;
        return this;
    }

    /**
     * Sets the application under test.
     *
     * @param instances the number of instances; all are started before the script
     * @param factory creates an instance each time that it is started
     */
    public ExactlyOnce pipeline(int instances, Pipeline.Factory factory) {
        this.instances = instances;
        this.factory = factory;
        return this;
    }

    /**
     * Sets a script that is played while the application runs. After the script, the rest of the input is sent, and
     * instances that it stopped or killed are started again.
     */
    public ExactlyOnce during(Script script) {
        this.script = script;
        return this;
    }

    /**
     * Runs the test and returns its verdict. On return all instances are stopped. Faults that the script does not heal
     * stay active until the end of the run.
     *
     * @throws IllegalStateException if a required setting is missing, a topic cannot be read
     *     in time, or another producer writes records with the same numbers to the input topic
     * @throws Exception if the script throws it
     */
    public ExactlyOnceVerdict verdict() throws Exception {
        Pipeline.Factory made = factory;
        if (made == null || (input.isEmpty() && source == null) || (output.isEmpty() && sink == null)) {
            throw new IllegalStateException(
                    "Missing setting: from(topic), to(topic) or toSink(contents), and pipeline(instances, factory) are"
                            + " required; input ["
                            + input + "], output [" + output + "], " + (made == null ? "no pipeline" : "a pipeline"));
        }
        if (source != null && (!input.isEmpty() || !group.isEmpty() || inputRecord != null || sink != null)) {
            throw new IllegalStateException(
                    "fromSource() cannot be combined with from(), group(), inputRecord() or toSink(), which are for applications that read a topic. Remove them");
        }
        try (ExactlyOnceRun run = new ExactlyOnceRun(this, made)) {
            run.startAll();
            script.play(run);
            return ExactlyOnceChecker.check(run.finish());
        }
    }

    /** Returns the numbers in the sink, in the order in which they were written; empty if there is no sink. */
    List<Long> sinkNumbers() {
        Supplier<List<Long>> numbers = sink;
        return numbers == null ? List.of() : numbers.get();
    }

    /** Returns the number of the input record of an output record; negative if none can be found. */
    long numberOf(ConsumerRecord<byte[], byte[]> record) {
        try {
            return outputNumber.applyAsLong(record);
        } catch (RuntimeException e) {
            return -1;
        }
    }

    private long numberInText(ConsumerRecord<byte[], byte[]> record) {
        return record.value() == null ? -1 : textNumber.apply(new String(record.value(), StandardCharsets.UTF_8));
    }

    /** Returns the number at the beginning of a text; -1 if there is none, or if it is too long to be one of a run. */
    static Long leadingNumber(String value) {
        int end = 0;
        while (end < value.length() && value.charAt(end) >= '0' && value.charAt(end) <= '9') {
            end++;
        }
        return end == 0 || end > MOST_DIGITS ? -1L : Long.parseLong(value.substring(0, end));
    }
}
