package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.TestMistakes;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.chaos.internal.engine.content.RecordDecoding;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SourceCalls;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.report.ReportFiles;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.engine.waiting.Timeouts;
import io.tidemark.chaos.internal.numbered.Description;
import io.tidemark.chaos.internal.numbered.VerdictRun;
import io.tidemark.chaos.internal.numbered.described.Observation;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.OutputFormat;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.internal.support.waiting.Deadline;
import io.tidemark.requests.ClientFault;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * Tests whether an application processes each record exactly once, or with another guarantee. The test writes records
 * to the input, and learns the steps in which the application processes them. A step is a kind of request that the
 * application repeats for each record or batch. The test then runs trials, each of which injects one fault at one step,
 * and checks the output.
 *
 * <pre>{@code
 * ExactlyOnce.on(cluster)
 *         .from("orders")
 *         .inputExample("{\"orderId\": ${n}, \"amount\": 30}")
 *         .pipeline(2, instance -> Pipeline.of(() -> new Billing(instance)))
 *         .verify();
 * }</pre>
 *
 * <p>Without a description of the output, an input must have the same effects with a fault as without one. The effects
 * are the records of every topic that the application writes, the rows of its databases, and its requests to HTTP
 * services and Redis.
 *
 * <p>{@link #to}, {@link #toSink} and {@link #expect} describe the output instead, which also checks its content and
 * order. Each input record has a number. By default the number, as text, is its value, and the value of an output
 * record begins with the number of its input record. {@link #inputRecord} and {@link #outputNumber} support other
 * formats. Records that other producers write to the topics are ignored. Not thread-safe.
 *
 * <h2>Kills</h2>
 *
 * <p>After a kill, Tidemark removes the instance from its groups and aborts its transactions at once, as the brokers
 * would within 60 s. That includes the transaction of a producer that the instance has closed and replaced. A
 * transaction whose {@code transaction.timeout.ms} is above 60 s stays open, so that the next start can commit it, as
 * Flink does. Tidemark starts the new instance only when the old one has ended, because it could otherwise fence the
 * old producer or read outdated offsets.
 *
 * <p>If the proxy cannot see the writes of a process, the process is killed at three different times after a fetch. A
 * frozen instance continues as a zombie when another instance has taken over, or after 8 s. If an application replaces
 * a failed consumer, Tidemark ends the session of the old one at once.
 *
 * <h2>Sequences of rebalances</h2>
 *
 * <p>{@link ClientFault#REBALANCE} also runs sequences of up to three events. An event is that another member joins or
 * leaves, which needs two instances, that the member is evicted, that a classic group rebalances without moving a
 * partition, or that a request of the rebalance is late. In a share group, the locks of the records expire, or an
 * acknowledgement is lost. Each event waits until the work of the member is in one of these states:
 *
 * <ul>
 *   <li>In progress: Tidemark holds the first write. If the member cannot rebalance before that write has returned, the
 *       write goes through once the member knows of the event.
 *   <li>Failing: that write fails up to 9 times in a row, or twice in a share group. This is tried only if the faults
 *       of the test include the errors of that write, such as {@link ClientFault#FAILED_SEND}.
 *   <li>Fetched: records arrive just before the member learns of the event. This is tried if the application collects
 *       records before it writes them.
 * </ul>
 *
 * <p>The other instances get no input meanwhile, so that they cannot repair a mistake. A fixed list of up to 14
 * sequences has each event in each state, and each two events together. {@code tidemark.verdict.all.rebalances=true}
 * tries all sequences. A sequence is listed as not tried if its state was not reached, or if its rebalance did not end
 * within 8 s.
 *
 * <p>With {@code group.protocol=consumer}, these trials find repeats in the usual transactional loop, which also occur
 * on Apache Kafka 4.4.0. A consumer without a rebalance listener joins again in the background after an eviction, so
 * {@code groupMetadata()} can have a new epoch while the old records are still being processed. Read it right after
 * {@code poll()}.
 *
 * <h2>Outages of the brokers</h2>
 *
 * <p>With {@link ClientFault#BROKER_OUTAGE}, the brokers refuse a send with a retriable error for up to 10 s. The
 * outage ends earlier when the producer gives up, or when the application commits without having waited. Kafka's
 * default timeouts are one and two minutes, so two long outages follow, at the send and at the commit, if the test lets
 * that time pass quickly:
 *
 * <ul>
 *   <li>With {@code @ClientClock}, up to three minutes pass for the clients in a few seconds. Up to three further
 *       minutes pass afterwards while output is missing, because a call may still wait for its timeout.
 *   <li>With {@code SpringBootPipeline}, the timeouts of Spring's producers and commits end within a second.
 *   <li>In any other test, the long outages are listed as not tried. An application that sends nothing gets an outage
 *       of 10 s at its commit.
 * </ul>
 *
 * <p>A long outage ends when the client gives up for the first time. A client that still retries after three minutes is
 * correct.
 */
@ApiStatus.Stable
public final class ExactlyOnce {

    private final Cluster cluster;
    private final Runnable onEnd;
    private final Map<String, LongFunction<? extends Collection<String>>> values = new HashMap<>();
    private boolean allowsRepeats;
    private boolean isOrdered = true;
    private @Nullable Function<List<Observation.Input>, Map<String, ?>> finalValues;
    private final List<ExpectedOutput> expected = new ArrayList<>();
    private final Set<String> ignored = new HashSet<>();
    private final Set<String> allowed = new HashSet<>();
    private final Set<String> repeatable = new HashSet<>();
    private final Map<String, DataSource> databases = new HashMap<>();
    private OutputFormat format = OutputFormat.DEFAULT;
    private List<String> inputs = List.of();
    private List<String> outputs = List.of();
    private String group = "";
    private int records = 200;
    private int keys = 7;
    private OptionalInt kills = OptionalInt.empty();
    private long seed;
    private boolean hasAbortedInput = true;
    private boolean isTransactional = true;

    private Duration patience = Timeouts.DEFAULT_PATIENCE;

    private Description.@Nullable InputRecords inputRecords;

    private @Nullable Function<OutputFormat, List<Content>> sink;

    private SourceCalls.@Nullable Source source;

    private final Set<ClientFault> faults = StepFaults.byDefault();
    private boolean allowsCrashes = true;
    private String firstTrial = "";
    private String lastTrial = "";
    private boolean stopsAtFinding;
    private int instances = 1;
    private Pipeline.@Nullable Factory factory;
    private final List<Stage> laterStages = new ArrayList<>();
    private @Nullable Script script;
    private @Nullable LongConsumer preparation;
    private @Nullable Duration windowStep;
    private final Map<String, Callable<? extends Iterable<?>>> readers = new HashMap<>();
    private final Map<String, RecordDecoding.Decoder> decoders = new HashMap<>();

    /** One application of a chain, with the topic that it reads. */
    private record Stage(String input, String group, int instances, Pipeline.Factory factory) {}

    private ExactlyOnce(Cluster cluster) {
        this.cluster = cluster;
        this.seed = cluster.seed();
        this.onEnd = TestMistakes.of(cluster).expectFinalCall("verify() or verdict()", ExactlyOnce.class);
    }

    /** What a test does while the application runs, such as sending input and injecting faults. */
    @FunctionalInterface
    public interface Script {
        /** Called once, after all instances were started. */
        void play(ExactlyOnceRun run) throws Exception;
    }

    /** Calls the application, to give it one input. */
    @FunctionalInterface
    public interface Call {
        /** Gives the application the input with a number. Throws if the application has not accepted it. */
        void send(long number, RunningApplication application) throws Exception;
    }

    /** Reads the binary value of a record. */
    @FunctionalInterface
    public interface Decoder {
        /** Returns a record of Avro, a message of Protobuf, a map, another object or a text of JSON. */
        Object decode(byte[] value) throws Exception;
    }

    /** Writes the state that one input needs. */
    @FunctionalInterface
    public interface Preparation {
        /** Returns when the state for the input with this number is committed. */
        void prepare(long number) throws Exception;
    }

    /**
     * A committed input record, from which {@link #finalValues} computes the expected values.
     *
     * @param topic its topic; empty with {@link #fromSource}
     * @param key its key as text; empty if it has none
     */
    public record Input(long number, String topic, String key) {}

    /** Starts a test on a cluster, with the cluster's seed. */
    public static ExactlyOnce on(Cluster cluster) {
        return new ExactlyOnce(cluster);
    }

    /** Sets the topic that the application reads. It must exist. */
    public ExactlyOnce from(String topic) {
        return from(topic, new String[0]);
    }

    /** Sets several input topics. They get the records in turn, unless {@link #inputRecord} chooses the topic. */
    public ExactlyOnce from(String topic, String... more) {
        inputs = topics(topic, more);
        return this;
    }

    /**
     * Sets the input of an application that does not read a topic but, for example, a table: a source connector of
     * Kafka Connect (KIP-618). The order of the output is not checked, and a missing record is
     * {@link Finding.Kind#UNPROCESSED}.
     *
     * <pre>{@code
     * .fromSource(number -> ordersTable.insert(number)).to("orders")
     * }</pre>
     *
     * @param source adds the record with a number to the source; is called once for each number, in rising order. It
     *     may call the application and wait for its answer; it then runs in another thread during the faults. It must
     *     throw if the record was not accepted, which then needs no output. With several outputs, it needs all of them
     *     or none
     */
    public ExactlyOnce fromSource(LongConsumer source) {
        this.source = (number, running) -> source.accept(number);
        return inAnyOrder().withoutTransactions();
    }

    /**
     * Sets the input like {@link #fromSource}, for calls to a running instance. The instances get the calls in turn.
     *
     * <pre>{@code
     * .fromCalls((number, application) -> post("http://localhost:" + application.port() + "/orders", orderJson(number)))
     * }</pre>
     */
    public ExactlyOnce fromCalls(Call call) {
        this.source = (number, running) -> {
            try {
                call.send(number, PipelineProgram.running(running.get()));
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException("The call for number " + number + " has failed: " + e, e);
            }
        };
        return inAnyOrder().withoutTransactions();
    }

    /** Sets the topic that the application writes. It must exist. */
    public ExactlyOnce to(String topic) {
        return to(topic, new String[0]);
    }

    /** Sets several output topics. An output may be in any of them, unless {@link #outputs} names its topic. */
    public ExactlyOnce to(String topic, String... more) {
        outputs = topics(topic, more);
        return this;
    }

    /**
     * Sets the output of an application that does not write to a topic but, for example, to a database.
     *
     * <p>Let the application reach its sink through {@link Pipeline.Instance#jdbcUrl} or
     * {@link Pipeline.Instance#addressOf}, or run it with {@link Pipeline#process}. Otherwise it could still write to
     * its sink while it is closed, which a crashed process cannot. It is then never killed, and the verdict cannot
     * hold.
     *
     * <p>Topics in {@link #to} beside a sink are checked too, if they get one record for each input without a fault:
     * for lost records, and if they are written in transactions also for repeats and order. {@link #expect} gives each
     * output guarantees of its own.
     *
     * @param contents returns the current contents of the sink, in the order in which they were written. Each is a text
     *     that begins with the number of its input record; {@link #numbered} supports other formats
     */
    public ExactlyOnce toSink(Supplier<? extends Collection<String>> contents) {
        sink = ExpectedOutput.rowsOf(contents);
        return withoutTransactions();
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
        sink = _ -> contents.get().stream()
                .map(row -> new Content(number.applyAsLong(row), "", "", RecordText.shown(row)))
                .toList();
        isTransactional = false;
        return this;
    }

    /**
     * Adds an output with guarantees of its own. {@link #atLeastOnce} and {@link #inAnyOrder} apply to all outputs.
     *
     * <pre>{@code
     * .expect(ExpectedOutput.inSink("ledger", ledger::rows))
     * .expect(ExpectedOutput.inTopic("events").atLeastOnce())
     * }</pre>
     */
    public ExactlyOnce expect(ExpectedOutput output) {
        expected.add(output);
        return withoutTransactions();
    }

    /**
     * Leaves effects out of a verdict that has no description of the output. The report lists them as not checked.
     *
     * @param names as findings print them: a topic, a table, a service, a column such as {@code payment.note}, or a
     *     field such as {@code bills.value.note}
     */
    public ExactlyOnce ignoring(String... names) {
        ignored.addAll(List.of(names));
        return this;
    }

    /**
     * Lets a verdict without a description of the output read a database. It only selects. This is needed if the login
     * is neither in the URL of {@link Pipeline.Instance#jdbcUrl} nor in a data source of Spring.
     *
     * @param name the name under which the application reaches it
     * @param direct connects to the database itself, not through an instance's address
     */
    public ExactlyOnce database(String name, DataSource direct) {
        databases.put(name, direct);
        return this;
    }

    /**
     * Lets a verdict without a description of the output read any other store. The result is compared like a table,
     * with {@code _id} or {@code id} as the key. If the store is not behind the proxy, no fault can hit its writes, and
     * the verdict asks whether that is acceptable.
     *
     * <pre>{@code
     * .reading("mongo.payment", () -> shop.getCollection("payment").find())
     * }</pre>
     *
     * @param name that of the service in {@link Pipeline.Instance#addressOf}, with a dot and any name after it if it
     *     has several readers
     * @param rows returns the current rows in any order, as maps, objects or texts of JSON. It is called several times
     *     a second, and may return 20,000 rows. It must connect to the store directly, not through an instance's
     *     address
     */
    public ExactlyOnce reading(String name, Callable<? extends Iterable<?>> rows) {
        if (name.isBlank() || readers.putIfAbsent(name, rows) != null) {
            throw refused(new IllegalArgumentException(
                    "Each call of reading(...) needs a name of its own, such as mongo.payment: [" + name + "]"));
        }
        return this;
    }

    /**
     * Lets a verdict without a description of the output read the fields of binary values, in an input or an output
     * topic. Values whose schema is in the cluster's registry need no decoder. A dead letter that is a copy of an input
     * needs none either.
     *
     * <p>If a value stays binary, the verdict stops and asks. If the test allows it, each such value is compared as a
     * whole, as binary keys, headers, columns and HTTP bodies are.
     *
     * <pre>{@code
     * .decoding("bills", Bill::parseFrom)
     * }</pre>
     */
    public ExactlyOnce decoding(String topic, Decoder values) {
        decoders.put(topic, values::decode);
        return this;
    }

    /**
     * Sets a function that runs once before each input is made, such as the insert of the order that a payment updates.
     * A row that it writes with an id of its input is no effect until the application changes or deletes it.
     *
     * <pre>{@code
     * .beforeEachInput(n -> purchases.save(new Purchase("p-" + n, "OPEN")))
     * }</pre>
     *
     * @param step writes to the store itself, not through an instance, so that no fault disturbs it
     */
    public ExactlyOnce beforeEachInput(Preparation step) {
        preparation = number -> {
            try {
                step.prepare(number);
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                throw new IllegalStateException(
                        "The function of beforeEachInput() has failed for number " + number
                                + ", so there is no verdict: " + Secrets.UNKNOWN.hide(e.toString()),
                        e);
            }
        };
        return this;
    }

    /**
     * Declares that the application writes a result when a window of event time closes, in a verdict without a
     * description of the output. The test then sets the timestamps of the input. Each round of 12 inputs is later than
     * the last by the given time, and so closes the windows of the last. A further round follows each fault.
     *
     * <p>The timestamps lie in the future. For a time above 15 seconds, raise the broker config
     * {@code log.message.timestamp.after.max.ms}. Neither a time within the value of a record nor the application's
     * clock is changed. If the application repartitions its input, the input topic needs a single partition. Otherwise
     * a round can overtake the one before it, whose records are then dropped as late.
     *
     * <p>If results may repeat, put the start or the end of the window into each result, in ISO 8601 or as seconds or
     * milliseconds since 1970. The verdict then counts each result once, and checks that a repeat equals its original.
     * Without that time, it cannot tell a repeat from the next result, and asks an open question.
     *
     * @param step a multiple of the size of a window, and at least its size and its grace period together
     */
    public ExactlyOnce closingWindows(Duration step) {
        if (step.compareTo(Duration.ofSeconds(1)) < 0) {
            throw refused(
                    new IllegalArgumentException("The time in closingWindows() must be at least a second: " + step));
        }
        windowStep = Deadline.capped(step);
        return this;
    }

    /**
     * Declares differences harmless, which answers open questions with "yes". Each allows only the difference that it
     * names, so any other difference in the same topic, table or service is still reported. An allowed repeat must
     * equal the first effect.
     *
     * <pre>{@code
     * .allowing("repeats at payments POST /charges with the same body.idempotency_key")
     * }</pre>
     *
     * <p>An allowed repeat must equal the first request in its body and in the ids of its headers. Each field or header
     * that differs is a question of its own. These differences need no answer:
     *
     * <ul>
     *   <li>the headers of tracing, such as {@code traceparent};
     *   <li>the current time, if both requests have the same idempotency key, or the same header that the line names;
     *   <li>fields that describe one attempt, such as {@code trace_id} or {@code X-Request-Id}, if the line names a key
     *       or a header that stays the same.
     * </ul>
     *
     * <p>Two shorter lines are accepted too. {@code repeats at api POST /hooks} allows an equal repeat, and
     * {@code differences in the intermediate topic seats} allows further or other records. Neither allows a loss.
     *
     * <p>An input that a fault has sent to a dead letter topic needs no output if the test allows
     * {@code dead letters in orders.DLT}, for example. A topic counts as one for dead letters if the application writes
     * it only after a fault and never reads it, or if its name contains {@code dlt}, {@code dlq} or
     * {@code dead-letter}. If the dead letter has no copy of the input, or if the input also has its output, that is
     * another question.
     *
     * @param differences as a report prints them; see {@link OpenQuestion#difference}
     */
    public ExactlyOnce allowing(String... differences) {
        allowed.addAll(List.of(differences));
        return this;
    }

    /**
     * Allows an equal effect to come again in these topics, tables or services, in a verdict without a description of
     * the output.
     */
    public ExactlyOnce atLeastOnceIn(String... names) {
        repeatable.addAll(List.of(names));
        return withoutTransactions();
    }

    /**
     * Allows an output to be repeated. Only its first occurrence has to be in order. Without a description of the
     * output, this applies to equal records in topics: rows and requests must still come once, unless
     * {@link #atLeastOnceIn} names them.
     */
    public ExactlyOnce atLeastOnce() {
        allowsRepeats = true;
        return withoutTransactions();
    }

    /** Allows the outputs of a key to be in any order, as with retry topics or a share group. */
    public ExactlyOnce inAnyOrder() {
        isOrdered = false;
        return this;
    }

    /**
     * Sets the expected outputs of an application that filters, or writes several outputs for one input record. Each
     * output must contain the number of its input record. Here, every third input has an output:
     *
     * <pre>{@code
     * .outputs(number -> number % 3 == 0 ? List.of(number + " thanks") : List.of())
     * }</pre>
     *
     * @param expected returns the values or rows for a number, as text; none if the record is filtered out
     */
    public ExactlyOnce outputs(LongFunction<? extends Collection<String>> expected) {
        return outputs(Promise.ANY_TOPIC, expected);
    }

    /** Sets the expected outputs like {@link #outputs(LongFunction)}, for one of the output topics. */
    public ExactlyOnce outputs(String topic, LongFunction<? extends Collection<String>> expected) {
        values.put(topic, expected);
        return this;
    }

    /**
     * Sets the expected result of an aggregation: the last value of each key in the output topic, compared as text.
     * This call expects the number of orders for each key:
     *
     * <pre>{@code
     * .finalValues(orders -> orders.stream().collect(Collectors.toMap(ExactlyOnce.Input::key, order -> 1, Integer::sum)))
     * }</pre>
     *
     * @param expected returns the values by key for the input so far, and is called repeatedly. Other keys are ignored,
     *     except that a key which it drops at a tombstone must not keep its value
     */
    public ExactlyOnce finalValues(Function<List<Input>, Map<String, ?>> expected) {
        finalValues = ExpectedOutput.ofInputs(expected);
        return this;
    }

    /** Sets the expected result like {@link #finalValues(Function)}, for keys or values that are not text. */
    public ExactlyOnce finalValues(
            Function<List<Input>, Map<String, ?>> expected, Deserializer<?> keys, Deserializer<?> values) {
        format = format.withRecords(record -> List.of(), keys, values);
        return finalValues(expected);
    }

    /** Sets the expected result like {@link #finalValues(Function)}, for a table, which is the application's sink. */
    public ExactlyOnce finalValues(Function<List<Input>, Map<String, ?>> expected, Supplier<Map<String, ?>> table) {
        sink = ExpectedOutput.valuesOf(table);
        return finalValues(expected).withoutTransactions();
    }

    /** Sets the consumer group of the application. Findings show its offset commits. */
    public ExactlyOnce group(String groupId) {
        group = groupId;
        return this;
    }

    /** Sets the number of input records, including the aborted ones; 200 by default. The trials may add more. */
    public ExactlyOnce records(int count) {
        records = atLeast(0, count, "records");
        return this;
    }

    /** Sets the number of different keys; 7 by default. Has no effect with {@link #inputRecord}. */
    public ExactlyOnce keys(int count) {
        keys = atLeast(1, count, "keys");
        return this;
    }

    /**
     * Sets how often instances are killed in the middle of their work, in addition to the kills in {@link #during}. By
     * default there is a kill at each step of the application. With 0, Tidemark injects no other faults either. If no
     * kill and no fault of {@link #during} hits work in progress, the verdict is
     * {@link io.tidemark.chaos.Conclusion#SHOWN_NOTHING}.
     */
    public ExactlyOnce kills(int count) {
        kills = OptionalInt.of(atLeast(0, count, "kills"));
        return this;
    }

    /** Injects no other faults than kills. */
    public ExactlyOnce withoutDisturbances() {
        return only(ClientFault.KILL);
    }

    /**
     * Adds kinds of faults that are off by default, because not every application has to survive them.
     *
     * <ul>
     *   <li>{@link ClientFault#DUPLICATE_INPUT} sends the same input twice more, before and after a restart of the
     *       application.
     *   <li>{@link ClientFault#UNREADABLE_INPUT} sends a record whose value is three invalid bytes. It needs no output.
     *   <li>{@link ClientFault#TOMBSTONES} sends a record without a value. It needs no output.
     *   <li>{@link ClientFault#UNORDERED_TIMESTAMPS} gives the records of one key equal timestamps, and in a second
     *       trial decreasing ones.
     *   <li>{@link ClientFault#ADDED_PARTITIONS} adds a partition with records to the input topic while the application
     *       restarts. The partition stays.
     *   <li>{@link ClientFault#MOVE_COORDINATOR} gives the group a new coordinator just before a commit. It needs two
     *       brokers.
     *   <li>{@link ClientFault#SLOW_SEND} lets a broker append the records of a send, but respond only after 12 s.
     * </ul>
     */
    public ExactlyOnce with(ClientFault... kinds) {
        faults.addAll(List.of(kinds));
        return this;
    }

    /**
     * Leaves kinds of faults out. The report lists them as not tried. Without {@code KILL}, no other fault ends in a
     * kill.
     */
    public ExactlyOnce without(ClientFault... kinds) {
        faults.removeAll(List.of(kinds));
        allowsCrashes &= !List.of(kinds).contains(ClientFault.KILL);
        return this;
    }

    /** Injects only these kinds of faults. */
    public ExactlyOnce only(ClientFault... kinds) {
        faults.clear();
        return with(kinds);
    }

    /**
     * Runs a single trial, to repeat a finding quickly. The harm of a fault can depend on timing, so the fault is
     * injected up to three times, unless it is an outage.
     *
     * @param name as the finding prints it, for example {@code a kill after PRODUCE to bills}
     */
    public ExactlyOnce onlyTrial(String name) {
        return trialsBetween(name, name);
    }

    /** Runs the trials from one to another, in their usual order, to repeat a finding that needs earlier trials. */
    public ExactlyOnce trialsBetween(String first, String last) {
        firstTrial = first;
        lastTrial = last;
        return this;
    }

    /** Lets the run end at the first trial with a finding. */
    public ExactlyOnce stopAtFirstFinding() {
        stopsAtFinding = true;
        return this;
    }

    /**
     * Sets the seed for the keys, the sizes of the input's transactions, and the choice of aborted ones. Without a
     * description of the output, it chooses the numbers of the inputs. The list of trials does not depend on it.
     */
    public ExactlyOnce seed(long seed) {
        this.seed = seed;
        return this;
    }

    /** Leaves out the trial {@code aborted input}, and lets a script send no records in aborted transactions. */
    public ExactlyOnce withoutAbortedInput() {
        hasAbortedInput = false;
        return this;
    }

    /**
     * Declares that the application does not write its output and offsets in one transaction, so that the report
     * does not point this out. The conclusion is the same without it.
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
     * @param record returns the record for a number, always the same one. Its topic must be one of {@link #from}; it
     *     may have headers
     */
    public <K, V> ExactlyOnce inputRecord(
            LongFunction<ProducerRecord<K, V>> record, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        return inputRecords(number -> List.of(record.apply(number)), keySerializer, valueSerializer);
    }

    /**
     * Sets the input records without naming serializers. Text is sent as UTF-8, and bytes as they are. With
     * {@code SpringBootPipeline}, other objects are sent with the serializers that the application has configured.
     *
     * <pre>{@code
     * .inputRecord(number -> new ProducerRecord<>("orders", "customer-" + number % 5, new Order(number, 30)))
     * }</pre>
     */
    public ExactlyOnce inputRecord(LongFunction<? extends ProducerRecord<?, ?>> record) {
        inputRecords = new InputObjects(record, null);
        return this;
    }

    /**
     * Sets the input by one example of a value. The key of a record is its number, as text.
     *
     * <p>In the example, <code>${n}</code> stands for the number of the input, and <code>${n % 5}</code> for a
     * remainder. JSON without <code>${n}</code> gets the number in its own ids: in {@code id}, {@code eventId} and the
     * like, and in an id that is named after the topic, such as {@code orderId} for {@code orders}. Without a
     * description of the output, the run also varies the ids in nested envelopes and in headers, and keeps the form and
     * the length of each id that has room for the number. The run prints which fields it varies.
     *
     * <p>Other ids refer to something that exists, and stay as they are. If the value has <code>${n}</code>, no other
     * id in it is changed. A UUID, a ULID, a hexadecimal id and a number keep their form, unless they are too short for
     * eight digits. A check digit is not kept, so make such ids with {@link #inputRecord}. With a description of the
     * output, nested ids may be overlooked, so write <code>${n}</code> there.
     *
     * <p>Without a description of the output, the numbers begin with eight digits and fit into an {@code int}. A second
     * verdict on a cluster continues after the numbers of the first.
     *
     * @throws IllegalArgumentException if it has neither a placeholder nor such an id
     * @throws IllegalStateException if {@link #from} has not named one topic
     */
    public ExactlyOnce inputExample(String value) {
        inputRecords = new ExampleRecords(recordOf(value), true, false, null);
        return this;
    }

    private ProducerRecord<?, ?> recordOf(Object value) {
        if (inputs.size() != 1) {
            throw refused(new IllegalStateException(
                    "An example of a value needs one topic. Call from(topic) first, or pass a ProducerRecord"));
        }
        return new ProducerRecord<>(inputs.getFirst(), value);
    }

    /**
     * Sets the input like {@link #inputExample(String)}, by a text file.
     *
     * @throws java.io.UncheckedIOException if it cannot be read
     */
    public ExactlyOnce inputExample(Path file) {
        return inputExample(InputExample.read(file));
    }

    /**
     * Sets the input like {@link #inputExample(String)}, by a record. Its key and its headers may have placeholders
     * too.
     */
    public ExactlyOnce inputExample(ProducerRecord<String, String> record) {
        inputRecords = new ExampleRecords(record, false, false, null);
        return this;
    }

    /**
     * Sets the input like {@link #inputExample(String)}, by an object or by a {@code ProducerRecord} of objects. With
     * {@code SpringBootPipeline}, it is sent with the serializers of the application.
     *
     * @param message a record of Avro, a message of Protobuf, or an object that is serialized as JSON. It is not
     *     changed
     */
    public ExactlyOnce inputExample(Object message) {
        if (message instanceof File file) {
            return inputExample(file.toPath());
        }
        inputRecords = message instanceof ProducerRecord<?, ?> record
                ? new ExampleRecords(record, false, true, null)
                : new ExampleRecords(recordOf(message), true, true, null);
        return this;
    }

    /** Sets the input like {@link #inputExample(Object)}, with these serializers. */
    @SuppressWarnings("unchecked") // A copy has the type of its original.
    public <K, V> ExactlyOnce inputExample(
            ProducerRecord<K, V> record, Serializer<K> keySerializer, Serializer<V> valueSerializer) {
        inputRecords = new ExampleRecords(
                record,
                false,
                true,
                (topic, headers, content, isKey) -> isKey
                        ? keySerializer.serialize(topic, headers, (K) content)
                        : valueSerializer.serialize(topic, headers, (V) content));
        return this;
    }

    /**
     * Sets the format of the input like {@link #inputRecord}, where one input is several records, such as an order and
     * its payment. They are written in one transaction, and the first one has the key of the input.
     */
    public <K, V> ExactlyOnce inputRecords(
            LongFunction<List<ProducerRecord<K, V>>> records,
            Serializer<K> keySerializer,
            Serializer<V> valueSerializer) {
        inputRecords = (number, running) -> records.apply(number).stream()
                .map(made -> new ProducerRecord<>(
                        made.topic(),
                        made.partition(),
                        made.timestamp(),
                        keySerializer.serialize(made.topic(), made.headers(), made.key()),
                        valueSerializer.serialize(made.topic(), made.headers(), made.value()),
                        made.headers()))
                .toList();
        return this;
    }

    /**
     * Sets how to find the number of the input record in an output record: in its key, value or headers. Output records
     * for which the function throws an exception or returns a negative number are ignored. If that explains the missing
     * outputs, {@link #verdict} throws the exception.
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
        format = format.withRecords(record -> List.of(number.applyAsLong(record)), keyDeserializer, valueDeserializer);
        return this;
    }

    /** Sets how to find the number of the input record in the text of an output value or of a row in the sink. */
    public ExactlyOnce numbered(Function<String, Long> numberOfValue) {
        format = format.withText(text -> List.of(numberOfValue.apply(text)));
        return this;
    }

    /**
     * Sets the timeout of each wait, for example for outputs or for the end of an instance; 60 seconds by default.
     *
     * <p>The wait for a missing output ends early if the output must be in order, and a later record with the same key
     * has come out. If it is only likely that the output will not come, the test prints a hint and goes on waiting. The
     * wait begins again with each output, so a slow application only makes the verdict longer. A running instance is
     * restarted only after this time, and output that only such a restart brings is an open question. If a running
     * application does not ask for its input in this time, the conclusion is {@code SHOWN_NOTHING}.
     *
     * <p>After each trial, each consumer that has partitions must take new input within this time, or its instance must
     * have ended. An instance without partitions only has to keep running.
     */
    public ExactlyOnce patience(Duration patience) {
        this.patience = Deadline.capped(patience);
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
     * Adds the next application of a chain. The last one writes the output. Instances are numbered through the chain.
     * Here, {@code billing} reads {@code orders} and writes {@code bills}, and {@code mailing} reads these and writes
     * {@code letters}:
     *
     * <pre>{@code
     * .from("orders")
     * .pipeline(1, billing)
     * .then("bills", "mailing", 1, mailing)
     * .to("letters")
     * }</pre>
     *
     * @param topic the topic that the previous application writes and this one reads
     */
    public ExactlyOnce then(String topic, String groupId, int instances, Pipeline.Factory factory) {
        laterStages.add(new Stage(topic, groupId, atLeast(1, instances, "instances"), factory));
        return this;
    }

    /**
     * Sets a script that is played while the application runs. After the script, the rest of the input is sent, and
     * instances that it stopped or killed are started again. An instance that ends at one of its faults is restarted,
     * as in a trial.
     *
     * <p>A fault of the script, such as the kill of a broker or a triggered request fault, counts as a test of the
     * application only if the application has unfinished work at that moment. That is a write or a commit without a
     * response, or fetched input that is not committed. To be sure of that, hold one of its requests.
     */
    public ExactlyOnce during(Script script) {
        this.script = script;
        return this;
    }

    /**
     * Runs the test, and fails unless the verdict holds. This is {@code verdict().assertHolds()}.
     *
     * <h4>Effects that are not compared</h4>
     *
     * <p>Without a description of the output, the run leaves these out, and the report lists them:
     *
     * <ul>
     *   <li>The current time, also in a repeated record or row. The value advances with the clock. In a repeated
     *       request, another time is a question unless the idempotency key is the same, because a time series would get
     *       two points.
     *   <li>Ids that the database generates. The schema declares them as generated.
     *   <li>Gaps in a sequence, such as JPA's ids. Tidemark recognizes a sequence if its values rise by a fixed
     *       increment that is not the amount in the input. If all inputs have the same amount, it also recognizes
     *       values that are the keys of their inputs' rows. Any other number that rises by the amount counts as a
     *       running sum, and is compared.
     *   <li>An optimistic lock. The statement looks like {@code set version = ? where version = ?}.
     *   <li>Offsets and cursors. They follow the offsets of the input, or the generated ids of another table, and no
     *       statement increments them.
     *   <li>Whether two tables, topics or requests have the same generated number or trace id. Two sequences may agree
     *       by chance, and a {@code trace_id} or {@code event_id} may be new in each attempt.
     *   <li>The internal topics of Kafka Streams and Connect. They are named after one of the application's own groups.
     *   <li>Migrations and other writes at the start of the application. No instance sends them after it has got its
     *       first input.
     * </ul>
     *
     * <h4>How effects are compared</h4>
     *
     * <p>Before the first fault, the application gets five rounds of 12 inputs. The first round warms it up, and the
     * other four show its usual effects. Inputs at the same position of two rounds differ only in their ids. If the
     * usual effects are missing, vary, or look like a refusal of the input, the run stops and says so. Before it
     * reports a finding, it sends more input without a fault. If that has the same unusual effects, the conclusion is
     * {@code SHOWN_NOTHING}.
     *
     * <ul>
     *   <li>An effect with the id of its input must match that of the input at the same position of a round without a
     *       fault, in number and in content. JSON in a column is compared field by field.
     *   <li>Effects without such an id are compared by their totals. Each round must add the same number of rows or
     *       records, and change each number and date by the same amount. In a topic, the value of a key is that of its
     *       last record. If each customer has a row, each row is compared too. If each instance or time window has a
     *       row, only their sum counts.
     *   <li>To see whether a redelivery changes a row, the last trial delivers one record twice, and reads the rows
     *       after each delivery.
     *   <li>To find a lost update of a row that later inputs overwrite, the run also injects faults while it sends a
     *       single record, and reads the row before it sends more.
     *   <li>A repeated {@code PUT} or {@code DELETE} counts once, unless it undoes a later one, or a time in it has
     *       moved by more than the clock has. Requests to one resource with the same {@code Idempotency-Key} count
     *       once.
     *   <li>Whole numbers and decimals must be exact. Floating-point numbers and dates may be off by at most 0.1 % of
     *       what a round adds. The same tolerance applies to a sum that varies slightly even without a fault, such as a
     *       sum of rounded fees.
     *   <li>A {@code POST} of {@code [order-1, order-2]} counts as two effects in {@code verify()}, so it does not
     *       matter which inputs share a request. The same holds for lines of NDJSON and for Elasticsearch's bulk
     *       actions. Tidemark reads only the status of the response, so it does not see that a service has refused a
     *       single item.
     *   <li>The last {@code PUT} or {@code DELETE} to an address decides its state, so the requests of one input must
     *       end in the same state as without a fault. If the states {@code PENDING} and {@code PAID} are sent, and only
     *       {@code PENDING} is repeated after a kill, the finding is {@code LOST}.
     *   <li>The run compares the tables that the application's statements name. It also compares any other table that
     *       changes with the input, for example through a trigger. If such a table also changes while the application
     *       is idle, it may belong to another test, so the report lists it as not checked. If the run sees a stored
     *       procedure or a trigger, it watches all tables.
     *   <li>For a table with more than 2,000 rows, Tidemark keeps only a digest of each old row. A database with a
     *       million other rows and a written table with 200,000 old ones therefore needs less than 256 MB of heap.
     * </ul>
     *
     * <h4>How much is read</h4>
     *
     * <p>If the application writes beyond one of these limits, the verdict asks an open question:
     *
     * <ul>
     *   <li>A written table may have 1,000,000 rows, of which 50,000 or 48 MB are new or changed. Large objects of
     *       PostgreSQL are not read.
     *   <li>A database that is watched as a whole may have 500 tables of 20,000 rows each.
     *   <li>A string in Redis may have 1 MB.
     *   <li>An HTTP body may have 64 KB, and all bodies together 32 MB.
     *   <li>A partition of a topic may have 100,000 records.
     * </ul>
     *
     * <h4>After a finding</h4>
     *
     * <p>Before the next trial, {@code verify()} checks that input without a fault comes out right again. The run ends
     * early, and says why, if that check fails, if the application is stuck at a record, or if the test has
     * {@code finalValues}, which stay wrong. If the JVM is ended during the run, the page has the findings so far.
     *
     * <p>To save time, Tidemark waits the whole {@code patience} only once for each cause. If missing output arrives
     * during a later trial, the finding is withdrawn. That is not possible for a sum or an overwritten value. If the
     * report has several such findings, confirm the later ones with the calls that it prints.
     *
     * @throws AssertionError with each cause, the line to paste for each question, and the address of the page. If no
     *     page is written, the whole report follows
     * @throws Exception as {@link #verdict} does
     */
    public ExactlyOnceVerdict verify() throws Exception {
        return verdict().assertHolds();
    }

    /**
     * Runs the test and returns its verdict. On return all instances are stopped. Faults that the script does not heal
     * stay active until the end of the run. A test that never looks at the verdict fails at its end.
     *
     * <p>The verdict does not hold while a question is open. A question is open for each write that was neither
     * compared nor allowed, and for each difference that only the owner of the application can judge.
     *
     * <p>The run goes on after a finding, and reports each cause once. The trials that failed in the last run come
     * first. That order does not change in a test with {@link #onlyTrial}, {@link #trialsBetween} or {@link #kills}.
     *
     * <p>What the application prints goes to a file for each trial, beside the page of the verdict. Secrets are hidden,
     * and a trial keeps its first 4 MB. Tests that run in parallel keep their console. So do Log4j appenders without
     * {@code follow="true"}, and asynchronous appenders that started before the verdict. With
     * {@code tidemark.evidence.directory=off}, everything stays on the console.
     *
     * <p>The verdict holds only if the output is written through the proxy. For a topic, the test compares the number
     * of records that have passed the proxy with the number in the topic. For a sink, it lets the requests through one
     * by one, and the contents of the sink must change within 1.5 seconds of one of them.
     *
     * <p>A trial is repeated if an unrelated rebalance or restart happened during it, because that could have delivered
     * a lost record again. To save time, the proxy lets an empty fetch wait for 100 ms at most during the trials.
     *
     * @throws IllegalStateException if a required setting is missing, the application rejects the input, the test
     *     cannot recognize its output, a topic cannot be read in time, or another producer writes records with the same
     *     numbers to the input topic
     * @throws Exception if the script throws it
     */
    public ExactlyOnceVerdict verdict() throws Exception {

        onEnd.run();
        Pipeline.Factory made = factory;
        if (made == null || (inputs.isEmpty() && source == null)) {
            throw new IllegalStateException(
                    "Missing setting: from(topic) and pipeline(instances, factory) are required; input " + inputs
                            + ", output " + outputs + ", " + (made == null ? "no pipeline" : "a pipeline"));
        }
        if (source != null
                && (!inputs.isEmpty()
                        || !group.isEmpty()
                        || inputRecords != null
                        || (sink != null && outputs.isEmpty() && expected.isEmpty()))) {
            throw new IllegalStateException(
                    "fromSource() needs to(topic), and cannot be combined with from(), group() or inputRecord(), which are for applications that read a topic");
        }
        if (!isDescribed() && (!values.isEmpty() || finalValues != null || !format.equals(OutputFormat.DEFAULT))) {
            throw new IllegalStateException(
                    "Missing setting: outputs(), finalValues(), outputNumber() and numbered() need to(topic) or toSink(contents)");
        }
        if (isDescribed() && !(ignored.isEmpty() && repeatable.isEmpty() && databases.isEmpty())) {
            throw new IllegalStateException(
                    "ignoring(), atLeastOnceIn() and database() are for a verdict that finds the effects by itself. With to(), toSink()"
                            + " or expect(), only these outputs are checked");
        }
        if (isDescribed() && (!readers.isEmpty() || !decoders.isEmpty() || windowStep != null)) {
            throw new IllegalStateException(
                    "reading(), decoding() and closingWindows() are for a verdict that finds the effects by itself. Leave out to(), toSink() and expect()");
        }
        if (source != null && windowStep != null) {
            throw new IllegalStateException("closingWindows() sets the timestamps of records, so it needs from(topic)");
        }

        ExactlyOnceVerdict verdict;
        try (RunScope scope = new RunScope(cluster, true);
                VerdictRun run = new VerdictRun(description(made, scope))) {
            run.begin();
            if (script != null) {
                script.play(new ExactlyOnceRun(cluster, run));
            }
            verdict = new ExactlyOnceVerdict(run.finish(ReportFiles.currentTest()));
        }
        return UnreadVerdicts.watch(cluster, verdict, ExactlyOnceVerdict::wasRead);
    }

    private boolean isDescribed() {
        return !outputs.isEmpty() || sink != null || !expected.isEmpty();
    }

    /** Returns the sink first, because the waits of a script count its rows. */
    private List<Description.Target> targets() {
        Promise promise = new Promise(values, null, false, true, finalValues);
        promise.requireFits(outputs);
        List<Description.Target> targets = new ArrayList<>();
        String topics = String.join(" or ", outputs);
        if (sink == null && !outputs.isEmpty()) {
            targets.add(new ExpectedOutput(topics, outputs, null, format, promise)
                    .target(allowsRepeats, !isOrdered, false));
        } else if (sink != null) {
            Map<String, LongFunction<? extends Collection<String>>> inTopics = new HashMap<>(values);
            LongFunction<? extends Collection<String>> inSink = inTopics.remove(Promise.ANY_TOPIC);
            Promise ofSink = new Promise(
                    inSink == null ? Map.of() : Map.of(Promise.ANY_TOPIC, inSink), null, false, true, finalValues);
            targets.add(new ExpectedOutput(Observation.Output.SINK, List.of(), sink, format, ofSink)
                    .target(allowsRepeats, !isOrdered, false));
            if (!outputs.isEmpty()) {
                targets.add(new ExpectedOutput(
                                topics, outputs, null, format, new Promise(inTopics, null, false, true, null))
                        .target(allowsRepeats, !isOrdered, inTopics.isEmpty() && source == null));
            }
        }
        expected.forEach(output -> targets.add(output.target(allowsRepeats, !isOrdered, false)));
        return List.copyOf(targets);
    }

    private Description description(Pipeline.Factory first, RunScope scope) {
        List<Description.Target> targets = targets();
        List<String> chain = laterStages.stream().map(Stage::input).toList();
        List<String> written = Stream.concat(
                        chain.stream(), targets.stream().flatMap(target -> target.topics().stream()))
                .toList();
        List<Stage> all = new ArrayList<>(laterStages);
        all.add(0, new Stage(inputs.isEmpty() ? "" : inputs.getFirst(), group, instances, first));
        List<Description.Stage> stages = new ArrayList<>();
        DatabaseLogins logins = new DatabaseLogins(databases);
        for (Stage stage : all) {
            String output = written.stream().skip(stages.size()).findFirst().orElse("");
            PipelineProgram.Work work = new PipelineProgram.Work(stage.input(), output, stage.group());
            stages.add(new Description.Stage(
                    stage.instances(), PipelineProgram.factory(scope, work, logins, stage.factory())));
        }
        boolean hasSink = targets.stream().anyMatch(target -> target.sink() != null);
        return new Description(
                cluster,
                inputs,
                chain,
                targets,
                isDescribed()
                        ? null
                        : new Description.Effects(
                                Rounds.ofSeed(seed),
                                new Allowances(ignored, repeatable, allowsRepeats, windowStep != null),
                                logins,
                                Map.copyOf(readers),
                                Map.copyOf(decoders),
                                windowStep),
                group,
                records,
                keys,
                hasAbortedInput,
                isTransactional,
                script != null,
                !isDescribed() && inputRecords instanceof ExampleRecords example
                        ? example.varyingAllIds()
                        : inputRecords,
                preparation,
                source,
                new FaultSelection(Set.copyOf(faults), kills, firstTrial, lastTrial, stopsAtFinding),
                new Instances.Setup(seed, patience, hasSink, source != null, allowsCrashes),
                List.copyOf(stages),
                new Policy(allowed));
    }

    private static List<String> topics(String first, String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more))
                .filter(topic -> !topic.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the exception of an invalid call. A test may expect it, so the verdict need not run afterwards. */
    private RuntimeException refused(RuntimeException reason) {
        onEnd.run();
        return reason;
    }

    private int atLeast(int least, int count, String name) {
        if (count < least) {
            throw refused(new IllegalArgumentException(
                    "The number of " + name + " must be at least " + least + ": " + count));
        }
        return count;
    }
}
