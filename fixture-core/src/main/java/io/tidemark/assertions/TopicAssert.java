package io.tidemark.assertions;

import io.tidemark.Cluster;
import io.tidemark.RunningTests;
import io.tidemark.TopicHandle;
import io.tidemark.assertions.RecordReading.Part;
import io.tidemark.assertions.RecordSelection.Isolation;
import io.tidemark.assertions.Verdict.Met;
import io.tidemark.assertions.Verdict.Never;
import io.tidemark.assertions.Verdict.NotYet;
import io.tidemark.backend.Capability;
import io.tidemark.broker.types.ApiStatus;
import io.tidemark.clients.KafkaReaders;
import io.tidemark.clients.RecordDeserializer;
import io.tidemark.internal.explain.causes.RecordStories;
import io.tidemark.internal.modules.ExactClaims;
import io.tidemark.internal.observe.quiet.Obstacle.Weight;
import io.tidemark.internal.support.json.JsonMatching;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on the records of a topic, with keys and values as UTF-8 text. Each one checks all partitions. Records of
 * aborted transactions do not count, and an assertion must hold however the open transactions end. {@link #readCommitted()} and
 * {@link #readUncommitted()} check what such a consumer can read now instead.
 * After {@link #eventually()} each one waits until it holds, and fails early if the topic is
 * deleted. Too many records do not end the wait, because retention may delete some. For objects and headers, see
 * {@link #records(Class, Class)}; for JSON, {@link #jsonValues()}. A null among the expected values matches a tombstone.
 *
 * <p>{@code eventually()} cannot wait for nothing to happen, so it refuses a claim that an empty topic would pass: see
 * {@link #hasNoRecords()}.
 *
 * <pre>{@code
 * // passes as soon as both orders are there, in any partition
 * assertThat(cluster.topic("orders")).eventually().hasValues("{\"amt\":30}", "{\"amt\":40}");
 *
 * // passes while the transaction of the second one is open, and after its abort
 * assertThat(cluster.topic("orders")).readCommitted().hasValues("{\"amt\":30}");
 *
 * // fails if the records of this key are in a different order
 * assertThat(cluster.topic("orders")).hasValuesOfKey("order-3", "placed", "paid");
 * }</pre>
 */
@ApiStatus.Stable
public final class TopicAssert extends WaitingAssert<TopicAssert, TopicHandle> implements ResultNeeded.OfTopic {
    private final RecordSelection selection;
    private final @Nullable AwaitedInput input;

    /** For each assertion on records that has passed in this chain, whether it would fail for an empty topic. */
    private final List<BooleanSupplier> earlierNeeds = new ArrayList<>();

    TopicAssert(TopicHandle topic, RecordSelection selection, @Nullable Patience patience) {
        this(topic, selection, patience, null);
    }

    private TopicAssert(
            TopicHandle topic, RecordSelection selection, @Nullable Patience patience, @Nullable AwaitedInput input) {
        super(topic, TopicAssert.class, patience);
        this.selection = selection;
        this.input = input;
    }

    @Override
    Cluster cluster() {
        return actual.cluster();
    }

    @Override
    TopicAssert waiting(@Nullable Patience patience) {
        TopicAssert same = new TopicAssert(actual, selection, patience, input);
        same.earlierNeeds.addAll(earlierNeeds);
        return same;
    }

    /**
     * Makes each of the following assertions wait for proof that the application has processed its input, and then check the
     * topic once. Use it for "nothing was sent" and for "exactly these records". It does not wait by itself: to wait only, use
     * {@link #isProcessed()}.
     *
     * <pre>{@code
     * producer.send(new ProducerRecord<>("orders", "order-2", "cancelled"));
     * assertThat(cluster.topic("bills")).whenProcessed("orders").hasNoRecords();
     * }</pre>
     *
     * <p>The proof is that there is input, that a group reads it, that the groups have received and committed it, and that all
     * sends have arrived. The same holds for each topic that was written since the input, because it may be an intermediate one;
     * {@link #byGroups} narrows that. A consumer that was removed from its group must have polled again, committed or
     * closed. No producer may hold a record, and no refused write or open transaction may be pending in the output or
     * an intermediate topic. With {@link #sinceTestBegan()}, some of the input must be from this test.
     *
     * <p>Without that proof, the assertion fails after 20 seconds, and says who has not finished what.
     * {@link #eventually(Duration)} only changes that limit.
     *
     * <p>It cannot see work after the commit, for example in the application's own threads, in a timer or through an outbox.
     * Nor can it know of a second group that has not joined yet. Sends are seen in the JMX metrics of producers, so the
     * application has to run in this JVM, unless it commits its offsets in transactions.
     *
     * <h4>Which groups count</h4>
     *
     * <p>If a test checks {@code bills} after {@code whenProcessed("orders")}, a group that has not finished reading is treated as
     * follows:
     *
     * <ul>
     *   <li>If it reads {@code orders}, or another topic that was written after the first order, the assertion waits for it and fails at
     *       its timeout, also if that group has stopped during the test.
     *   <li>If it lacks a record that this test wrote before the first order, the assertion waits until its timeout, logs a warning, and
     *       checks {@code bills}.
     *   <li>If it lacks a record of an earlier test, the assertion waits while that group is active. A group is active for 8 seconds
     *       after it last had a new record or commit.
     *   <li>If it reads {@code bills}, it is ignored, unless it is active and also reads other topics.
     * </ul>
     *
     * <p>A group that had stopped before the test began is ignored. So is an injected consumer that the test's thread polls, unless it
     * was given a {@code group.id}. A broker that is down or paused matters only if it leads one of these partitions or coordinates one
     * of these groups.
     *
     * <h4>What else it cannot see</h4>
     *
     * <ul>
     *   <li>A share group that joined too late for the input, or a member that keeps working after its lock has expired. Wait for that
     *       group before you write, and keep the lock longer than the work.
     *   <li>A record that is still on its way with {@code acks=0}, or that the producer has given up without sending it. Use
     *       {@code acks=all}, and check the result of {@code send}.
     *   <li>The rest of an oversized batch that a producer without idempotence has split. Keep {@code enable.idempotence=true}.
     *   <li>The difference between clients with the same {@code client.id}. Give each producer and each consumer its own id.
     *   <li>The difference between two consumers without a group that {@code assign} the same partition. Let them subscribe.
     * </ul>
     *
     * @param inputTopic the topic that the test writes to
     * @param moreTopics other input, or intermediate topics; if one of them has records, a group must read it too
     * @throws io.tidemark.errors.UnsupportedByBackendException on a backend that does not show the requests of clients
     */
    @Override
    public TopicAssert whenProcessed(String inputTopic, String... moreTopics) {
        isNotNull();
        require(Capability.REQUEST_FAULTS);
        TopicAssert waiting = of(
                selection,
                new AwaitedInput(
                        Stream.of(
                                        input == null ? Stream.<String>empty() : input.topics().stream(),
                                        Stream.of(inputTopic),
                                        Stream.of(moreTopics))
                                .flatMap(names -> names)
                                .distinct()
                                .toList(),
                        input == null ? List.of() : input.groups()));
        return expectingUseOf(waiting, "whenProcessed(...)");
    }

    /**
     * Names the groups that lie between the input of {@link #whenProcessed} and this topic. Each of them must exist and finish its
     * records, and no other group is awaited. Use it if the application also writes to a topic whose reader does not finish.
     *
     * <pre>{@code
     * // passes although the group "audit" hangs
     * assertThat(cluster.topic("bills")).whenProcessed("orders").byGroups("billing").hasValues("book");
     * }</pre>
     *
     * @throws IllegalStateException if {@code whenProcessed} does not come before it
     */
    @Override
    public TopicAssert byGroups(String groupId, String... moreGroupIds) {
        if (input == null) {
            throw new IllegalStateException(
                    "Cannot use byGroups(" + groupId + ") without input. Put whenProcessed(inputTopic) before it");
        }
        List<String> groups = new ArrayList<>(input.groups());
        groups.add(groupId);
        groups.addAll(List.of(moreGroupIds));
        return of(selection, new AwaitedInput(input.topics(), List.copyOf(groups)));
    }

    /**
     * Waits for the proof of {@link #whenProcessed} that the application has processed the records of this topic. Use it before you check
     * something else than Kafka, such as a database.
     *
     * <pre>{@code
     * assertThat(cluster.topic("orders")).isProcessed();
     * }</pre>
     *
     * @throws IllegalStateException after {@code throughout}, {@code withKey} or {@code withHeader}, to which the proof cannot be limited
     */
    public TopicAssert isProcessed() {
        whenItselfProcessed().exists();
        return this;
    }

    /** Waits like {@link #isProcessed()}, but only for the named groups, as {@link #byGroups} does. */
    public TopicAssert isProcessedBy(String groupId, String... moreGroupIds) {
        whenItselfProcessed().byGroups(groupId, moreGroupIds).exists();
        return this;
    }

    private TopicAssert whenItselfProcessed() {
        isNotNull();
        if (patience() instanceof Throughout || selection.isByContent()) {
            onUse.run();
            throw new IllegalStateException("isProcessed() waits once for all records of " + actual.name()
                    + ". Remove throughout(...), withKey(...) and withHeader(...) before it");
        }
        return whenProcessed(actual.name());
    }

    @Override
    boolean awaitsProof() {
        return input != null;
    }

    @Override
    <S> TopicAssert check(Subject<S> subject, Expectation<S> expectation, @Nullable Patience patience) {
        if (input == null) {
            return super.check(subject, expectation, patience);
        }
        Patience limit = patience instanceof Eventually ? patience : new Eventually(PATIENCE);
        Patience afterwards = patience instanceof Eventually ? null : patience;
        if (input.await(this, selection, limit, Weight.IN_PROGRESS)) {
            if (subject.unmet(expectation, null) == null) {
                return afterwards == null ? this : super.check(subject, expectation, afterwards);
            }
            // The test may expect a result of work that was there before it began.
            input.await(this, selection, limit, Weight.LEFT_OVER);
        }
        return super.check(subject, expectation, afterwards);
    }

    <S> void checkWithoutProof(Subject<S> subject, Expectation<S> expectation, Patience patience) {
        super.check(subject, expectation, patience);
    }

    /**
     * Makes the following assertions check what a read_committed consumer can read. With one record, in an open or
     * aborted transaction, {@code readCommitted().hasRecords(0)} passes and {@code readCommitted().hasRecords(1)}
     * fails.
     */
    public TopicAssert readCommitted() {
        return of(selection.in(Isolation.READ_COMMITTED));
    }

    /**
     * Makes the following assertions check what a read_uncommitted consumer can read. With one
     * record, in an open or aborted transaction, {@code readUncommitted().hasRecords(1)} passes.
     */
    public TopicAssert readUncommitted() {
        return of(selection.in(Isolation.READ_UNCOMMITTED));
    }

    /**
     * Makes the following assertions check only the records that were appended since the running test began, which includes
     * its {@code @BeforeEach} methods. Use it on a cluster that several tests share. The timestamps of the records do not
     * matter. Records that a parallel test writes to the same topic count too, and so does late output for an earlier test.
     *
     * <pre>{@code
     * // passes although an earlier test has written bills
     * assertThat(cluster.topic("bills")).sinceTestBegan().hasNoRecords();
     * }</pre>
     *
     * <p>The dynamic tests of a {@code @TestFactory} count as one test. In JUnit 4, the field of a {@code ClusterRule} needs
     * {@code @Rule}, also beside {@code @ClassRule}, because JUnit tells only a {@code @Rule} of each test.
     *
     * <p>Nodes in processes or containers are asked for their state once before each test. On Apache Kafka, the assertion fails for a
     * partition that had no leader then. A running cluster is not asked, because that would burden a cluster that others use.
     *
     * @throws IllegalStateException if the cluster was not started by {@code @KafkaCluster}, a {@code ClusterExtension} or
     *     a {@code @Rule}; or if tests use it in parallel, and this is not the thread of one of them
     * @throws io.tidemark.errors.UnsupportedByBackendException on a cluster that was already running
     */
    public TopicAssert sinceTestBegan() {
        isNotNull();
        RunningTests.Test test = RunningTests.of(actual.cluster()).current();
        test.start().requireKnown();
        return of(selection.since(test));
    }

    /**
     * Makes the following assertions check only the records that have a header with this name and this UTF-8 text. Use it to
     * select one type of event, or the records of one request. After several calls, a record needs all of these headers.
     *
     * <pre>{@code
     * // fails if the only bill has another trace id, or none
     * assertThat(cluster.topic("bills")).withHeader("trace-id", "t-1").hasRecords(1);
     * }</pre>
     */
    public TopicAssert withHeader(String name, String value) {
        return of(selection.with(new ReplicaRecord.Header(
                Objects.requireNonNull(name, "name"), value.getBytes(StandardCharsets.UTF_8))));
    }

    /**
     * Makes the following assertions check only the records with this key. The key is UTF-8 text, or the JSON of a key that has a schema
     * in the cluster's registry. The assertions fail if the topic has a key that is no text; use {@link #withKey(byte[])} then.
     *
     * <pre>{@code
     * // fails if this order has no bill, or two
     * assertThat(cluster.topic("bills")).withKey("order-1").hasRecords(1);
     * }</pre>
     *
     * @throws IllegalStateException if the chain has selected a key already
     */
    public TopicAssert withKey(String key) {
        return with(SelectedKey.of(Objects.requireNonNull(key, "key")));
    }

    /** Selects like {@link #withKey(String)} the records whose key has these bytes, for example those from a {@code LongSerializer}. */
    public TopicAssert withKey(byte[] key) {
        return with(SelectedKey.of(key));
    }

    private TopicAssert with(SelectedKey key) {
        if (selection.key() != null) {
            onUse.run();
            throw new IllegalStateException("A record has only one key, so withKey(...) cannot follow withKey(...)."
                    + " Begin a new assertion for each key");
        }
        return of(selection.withKey(key));
    }

    private TopicAssert of(RecordSelection selected) {
        return of(selected, input);
    }

    private TopicAssert of(RecordSelection selected, @Nullable AwaitedInput awaited) {
        isNotNull();
        TopicAssert same = new TopicAssert(actual, selected, patience(), awaited);
        same.info.description(info.description());
        same.onUse = onUse;
        same.earlierNeeds.addAll(earlierNeeds);
        return same;
    }

    /**
     * Returns assertions on the records, with their keys and values as objects of the given classes.
     *
     * <ul>
     *   <li>{@code String} is UTF-8 text, or the JSON of data that has a schema in the cluster's registry. {@code byte[]} is the
     *       data as it is.
     *   <li>{@code Long}, {@code Integer}, {@code UUID} and the other types that Kafka has a deserializer for are read with it.
     *   <li>Classes of Avro and Protobuf, generated or generic, are read through the cluster's schema registry. A deserializer of
     *       Confluent or Apicurio must be on the class path.
     *   <li>Any other class is read from JSON, with the Jackson 2 or 3 on the class path and its modules for types such as those
     *       of {@code java.time}. Fields that the class lacks are ignored. Data with a schema is first decoded to JSON.
     *       In a Spring test, a mapper of the application is used if it fits the JSON better. If a field of the JSON stays
     *       empty in the object, the assertion fails and names it.
     * </ul>
     *
     * <pre>{@code
     * assertThat(cluster.topic("bills")).eventually().records(String.class, Bill.class)
     *         .anySatisfy(bill -> assertThat(bill.value().amount()).isEqualTo(30));
     * }</pre>
     *
     * <p>In a Spring test, JSON is read with the mapper of the application's Kafka serializer or {@code KafkaTemplate} converter. A
     * record may come from another writer, for example if it lacks that serializer's {@code __TypeId__} header. Tidemark then tries
     * Jackson's default mapper and the application's mappers, and takes the one that can read the most fields. If they read equally
     * many, it takes the default mapper. That choice can be wrong, for example if the application sends JSON as a {@code String}, and
     * only its own mapper has the right time zone. Pass a deserializer in that case.
     *
     * <p>A field of the JSON that stays empty in the object is not noticed if the two names are wholly different, if Jackson cannot set
     * the field, or if the test passes its own deserializer.
     *
     * <p>A value with a logical or well-known type has a stored form and a meaning. A field gets the form that fits its type, and the
     * other one if that throws an exception. A {@code String} field gets the stored form, except for Avro's decimals and UUIDs.
     * {@link #jsonValues} accepts both:
     *
     * <ul>
     *   <li>Avro's timestamps, dates and times: stored as {@code 7123}, meaning {@code "1970-01-01T00:00:07.123Z"}, as {@code java.time}
     *       prints it.
     *   <li>Avro's decimals, and a {@code uuid} of fixed size: stored as {@code "C8I="}, meaning {@code 30.10}, or the text of the UUID.
     *   <li>Protobuf's {@code Timestamp}, {@code Duration}, {@code Date} and {@code TimeOfDay}: stored as {@code {"seconds":7}}, meaning
     *       {@code "PT7S"}, as {@code java.time} prints it.
     *   <li>Protobuf's wrappers, {@code Struct}, {@code Value}, {@code ListValue} and {@code Decimal}: stored as {@code {"value":30}},
     *       meaning {@code 30}.
     *   <li>A map of Protobuf: stored as {@code [{"key":"a","value":1}]}, meaning {@code {"a":1}}.
     *   <li>An unsigned number of Protobuf: stored as {@code -1}, meaning {@code 4294967295}.
     *   <li>A field of Protobuf that has its default value: left out, meaning {@code 0}, {@code ""} or {@code []}.
     * </ul>
     *
     * <p>A field of the type {@code Object} or {@code JsonNode} gets the stored form, and so do assertions on text such
     * as {@code hasValues}. For {@code java.time}, Jackson 2 needs {@code jackson-datatype-jsr310} on the class path.
     */
    public <K, V> RecordsAssert<K, V> records(Class<K> key, Class<V> value) {
        isNotNull();
        return new RecordsAssert<>(this, () -> {
            Part keys = RecordReading.partOf(actual.cluster(), key, true);
            try {
                return new RecordReading<>(keys, RecordReading.partOf(actual.cluster(), value, false));
            } catch (RuntimeException e) {
                keys.reader().close();
                throw e;
            }
        });
    }

    /** Returns assertions on the records, with their keys and values as the given deserializers read them. */
    public <K, V> RecordsAssert<K, V> records(RecordDeserializer<K, V> deserializer) {
        isNotNull();
        Part keys = new Part("by the given deserializer", KafkaReaders.of(deserializer, true), Part.OBJECT_FACTOR);
        Part values = new Part("by the given deserializer", KafkaReaders.of(deserializer, false), Part.OBJECT_FACTOR);
        return new RecordsAssert<>(this, () -> new RecordReading<>(keys, values));
    }

    /**
     * Returns assertions that compare the values as JSON, by their content.
     *
     * <pre>{@code
     * assertThat(cluster.topic("bills")).eventually().jsonValues().ignoringExtraFields().contains("{\"amount\": 30}");
     * }</pre>
     */
    public JsonValuesAssert jsonValues() {
        isNotNull();
        return new JsonValuesAssert(this, new JsonMatching(false, false));
    }

    /** Verifies that the topic exists. */
    public TopicAssert exists() {
        return checkPresence("there", true);
    }

    /** Verifies that the topic does not exist. */
    public TopicAssert doesNotExist() {
        return checkPresence("not there", false);
    }

    /** Verifies the number of records. */
    public TopicAssert hasRecords(int count) {
        return new TextClaims(this).count(count);
    }

    /**
     * Verifies that the existing topic has no records. To prove that an application writes none, call
     * {@link #whenProcessed} first. To check for a time, call {@link #throughout}.
     *
     * <p>After {@code eventually()}, this and each other claim that an empty topic would pass is refused if it holds at the first look
     * that can read the topic, because it would pass before the application has done anything. It is not refused in these cases:
     *
     * <ul>
     *   <li>The chain has {@code whenProcessed}.
     *   <li>An earlier claim of the chain needs a record, as in {@code eventually().hasRecords(1).hasNoDuplicateValues()}.
     *   <li>The topic has records in an open transaction, or records of it were aborted or removed during this test, so that a test can
     *       wait for that. Retention, DeleteRecords, compaction and a leader that lacks committed records remove them.
     * </ul>
     *
     * <p>Outside of a test, and on a running cluster, each earlier abort or removal counts. On Apache Kafka, an earlier compaction counts
     * too, and a leader that lacks records is not noticed.
     *
     * @throws IllegalStateException if it is refused
     */
    public TopicAssert hasNoRecords() {
        return hasRecords(0);
    }

    /** Verifies the number of partitions. With {@link #eventually()}, fails early if the topic has more. */
    public TopicAssert hasPartitions(int count) {
        isNotNull();
        return check(partitions(), new Expectation<>("count of partitions", Integer.toString(count), partitions -> {
            int seen = partitions.all().size();
            if (seen == count) {
                return new Met();
            }
            return seen < count
                    ? new NotYet(Integer.toString(seen))
                    : new Never(Integer.toString(seen), "a topic never loses a partition");
        }));
    }

    private Subject<Partitions> partitions() {
        return subject(() -> actual.exists() ? Optional.of(new Partitions(actual.snapshot())) : Optional.empty());
    }

    /**
     * Verifies {@link PartitionAssert#hasAdvancingHighWatermark} for at least one partition. The others must commit the records that
     * they have at this call. So it passes if a partition is idle, and fails if one is stuck or has no leader.
     */
    public TopicAssert hasAdvancingHighWatermark() {
        return afterNeedForRecord(load().advancingHighWatermark());
    }

    /**
     * Verifies {@link PartitionAssert#hasMonotonicHighWatermark} for every partition. It passes if some of them are empty, and fails if
     * all are.
     */
    public TopicAssert hasMonotonicHighWatermark() {
        return afterNeedForRecord(load().monotonicHighWatermark());
    }

    /**
     * Verifies {@link PartitionAssert#hasLastStableOffsetCaughtUp} for every partition. It passes under steady transactional load, and
     * fails while a transaction hangs in any of them.
     */
    public TopicAssert hasLastStableOffsetCaughtUp() {
        return load().lastStableOffsetCaughtUp();
    }

    /**
     * Verifies that the topic has never gone longer than this without a new record for read_committed consumers, up to this call. Use it
     * while steady load is running: a broker cannot tell a producer that is stuck from one that has nothing to send.
     *
     * <pre>{@code
     * chaos.vanish(cluster.partition("bills", 0).leader());
     * // fails if the application needs longer to write bills again, or if it still writes none
     * assertThat(cluster.topic("bills")).hasAdvancingHighWatermark().hasNoStallLongerThan(Duration.ofSeconds(15));
     * }</pre>
     *
     * <ul>
     *   <li>The time begins with the first such record or the first fault of the test, whichever is earlier, so the start of an
     *       application does not count. It is real time, which {@linkplain io.tidemark.ClusterClock#advance advancing the clock} does not
     *       change.
     *   <li>A gap that is still going on counts with its length so far.
     *   <li>A record in any partition ends a gap. To bound a single partition, assert on that.
     *   <li>It waits for leaders and a first record, for at most 20 seconds or the limit of {@link #eventually(Duration)}. It fails
     *       without them, because nothing could be measured.
     *   <li>It also fails if the history cannot show that the bound was kept: records that decide it were removed from the log, or the
     *       longest gap is too close to the bound. Times are exact to about a thousandth of the length of the load, unless many
     *       partitions are busy.
     * </ul>
     *
     * <p>Requires {@link Capability#RECORD}.
     */
    public TopicAssert hasNoStallLongerThan(Duration max) {
        return afterNeedForRecord(load().noStallLongerThan(max));
    }

    private static TopicAssert afterNeedForRecord(TopicAssert chain) {
        chain.earlierNeeds.add(() -> true);
        return chain;
    }

    private LoadClaims<TopicAssert> load() {
        isNotNull();
        if (selection.isByContent() || selection.isolation() == Isolation.READ_UNCOMMITTED) {
            onUse.run();
            throw new IllegalStateException("Assertions on offsets and progress cover the whole topic " + actual.name()
                    + ". Remove withKey(...), withHeader(...) and readUncommitted() before them");
        }
        return new LoadClaims<>(this, partitions());
    }

    /**
     * Verifies the values of all records, in any order. After "a" and "b", {@code hasValues("b", "a")} passes and
     * {@code hasValues("a")} fails.
     */
    public TopicAssert hasValues(@Nullable String @Nullable ... values) {
        return new TextClaims(this).values(GivenValues.of(values));
    }

    /**
     * Verifies the values of all records with one key, in this order. After "placed" and "paid",
     * {@code hasValuesOfKey("order-3", "placed", "paid")} passes and
     * {@code hasValuesOfKey("order-3", "paid", "placed")} fails.
     */
    public TopicAssert hasValuesOfKey(String key, @Nullable String @Nullable ... values) {
        return new TextClaims(this).valuesOfKey(key, GivenValues.of(values));
    }

    /**
     * Verifies the values of all records, grouped by key. The values of each key must be in this order, and there must
     * be no other keys.
     */
    public TopicAssert hasValuesByKey(Map<String, List<String>> values) {
        return new TextClaims(this).valuesByKey(values);
    }

    /**
     * Verifies that each of these values occurs at least once. After "a" and "b", {@code containsValues("a")} passes
     * and {@code containsValues("a", "c")} fails.
     */
    public TopicAssert containsValues(@Nullable String @Nullable ... values) {
        requireAny(values, "value");
        return new TextClaims(this).containing(GivenValues.of(values));
    }

    /**
     * Verifies that none of these values occurs. To prove that none arrives later, call {@link #whenProcessed} first.
     * {@link #hasNoRecords()} says when it is refused after {@code eventually()}.
     */
    public TopicAssert doesNotContainValues(@Nullable String @Nullable ... values) {
        requireAny(values, "value");
        return new TextClaims(this).lacking(GivenValues.of(values));
    }

    /** Verifies that no value occurs more than once. Values are compared by their bytes. */
    public TopicAssert hasNoDuplicateValues() {
        return new TextClaims(this).noDuplicates();
    }

    /**
     * Verifies that all records with the same key are in the same partition, where Kafka keeps their order. Records
     * without a key are ignored.
     */
    public TopicAssert hasEachKeyInOnePartition() {
        return new TextClaims(this).eachKeyInOnePartition();
    }

    /**
     * Checks a claim that one more record can make false.
     *
     * @param what names what is checked, for a message
     * @param needsRecord returns false if the claim holds for an empty topic
     * @param look judges logs once
     * @param claim checks the claim with the waits of the chain that it gets
     */
    void checkAll(
            String what,
            String expected,
            BooleanSupplier needsRecord,
            Function<TopicLogs, Checked> look,
            Consumer<TopicAssert> claim) {
        if (patience() instanceof Eventually
                && input == null
                && !needsRecord.getAsBoolean()
                && earlierNeeds.stream().noneMatch(BooleanSupplier::getAsBoolean)) {
            WaitForNothing.refuse(this, what, expected, look);
        }
        claim.accept(this);
        earlierNeeds.add(needsRecord);
        ExactClaims.of(actual.cluster()).onPassed(actual.name(), () -> claim.accept(withoutWaits()));
    }

    /** Checks a claim that needs a record, and that further records leave true. */
    void checkSome(Consumer<TopicAssert> claim) {
        claim.accept(this);
        earlierNeeds.add(() -> true);
        ExactClaims.of(actual.cluster()).onInexactPassed(actual.name());
    }

    private TopicAssert withoutWaits() {
        TopicAssert same = new TopicAssert(actual, selection, null);
        same.info.description(info.description());
        return same;
    }

    /** Returns the logs of a topic without records. */
    TopicLogs noLogs() {
        return new TopicLogs(actual.name(), selection, List.of());
    }

    String qualified(String what) {
        return what + selection.isolation().suffix();
    }

    TopicHandle handle() {
        return actual;
    }

    /**
     * Returns what has happened to the records, for the message of a failure. Returns nothing if the chain selects
     * only some records, because the explanation could be about the others.
     */
    String told(Function<RecordStories, List<String>> telling) {
        try {
            if (actual.cluster().isClosed() || selection.isPartial()) {
                return "";
            }
            RecordStories stories = new RecordStories(actual);
            List<String> sentences = telling.apply(stories);
            hasToldCause |= stories.hasToldCause();
            return String.join("\n", sentences);
        } catch (RuntimeException e) {
            return "The history of these records cannot be read: " + e;
        }
    }

    private TopicAssert checkPresence(String expected, boolean wanted) {
        isNotNull();
        Subject<Boolean> subject = new Subject<>(
                "topic " + actual.name(),
                "topic",
                actual.cluster(),
                () -> actual.exists() || !wanted ? Optional.of(actual.exists()) : Optional.empty(),
                Absence.ofTopic(actual.cluster(), actual.name()),
                seen -> null,
                actual.name());
        return check(
                subject,
                new Expectation<>(
                        "presence",
                        expected,
                        there -> there == wanted ? new Met() : new NotYet(there ? "there" : "not there")));
    }

    <S extends OfTopic> Subject<S> subject(Supplier<Optional<S>> look) {
        return new Subject<>(
                "topic " + actual.name() + selection.suffix(),
                "topic, or a partition has no leader",
                actual.cluster(),
                look,
                Absence.ofTopic(actual.cluster(), actual.name()),
                seen -> Subject.deletedSince(actual.cluster(), seen.partitions().getFirst()),
                actual.name());
    }

    Optional<TopicLogs> logs() {
        return actual.exists() ? Optional.of(TopicLogs.of(actual, selection)) : Optional.empty();
    }

    /** A state that belongs to a topic. */
    interface OfTopic {
        /** Returns all partitions, at least one. */
        List<PartitionState> partitions();
    }

    record Partitions(List<PartitionState> all) implements OfTopic {
        @Override
        public List<PartitionState> partitions() {
            return all;
        }

        @Override
        public String toString() {
            return all.stream().map(PartitionState::toString).collect(Collectors.joining("\n"));
        }
    }
}
