package io.tidemark.chaos.internal.numbered;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SourceCalls;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.topics.CommittedRecords;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.InputProducer.Numbered;
import io.tidemark.chaos.internal.numbered.InputProducer.Place;
import io.tidemark.chaos.internal.numbered.InputProducer.SendOutcome;
import io.tidemark.chaos.internal.numbered.described.GroupCommits;
import io.tidemark.chaos.internal.numbered.described.Observation.Input;
import io.tidemark.chaos.internal.numbered.described.Observation.InputFate;
import io.tidemark.chaos.internal.numbered.twins.Model;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.internal.support.text.RecordText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The numbered input of a run. The seed decides its keys and the sizes of its transactions. A source gets only the numbers. */
final class SeededInput implements AutoCloseable {
    /** Aborted input fills such a block of numbers, so that a pair or another small group of them is aborted whole. */
    static final int ABORTED_BLOCK = 12;

    private static final int MOST_IN_TRANSACTION = 8;
    private static final int ONE_IN_ABORTED = 6;
    private static final int LEAST_TRANSACTIONS = 25;
    private static final int MOST_TRANSACTIONS = 100;
    private static final int MOST_SKIPPED = 50;

    /** Keeps the numbers within an {@code int}. */
    private static final int MOST_EARLIER = 100_000;

    private record Sent(long number, List<ProducerRecord<byte[], byte[]>> records, SendOutcome told) {}

    final GroupCommits commits;
    private final Description test;
    private final Supplier<Program> running;
    private final Traffic traffic;
    private final InputProducer producer;
    private final Optional<SourceCalls> source;
    private final Map<Long, Sent> sent = new LinkedHashMap<>();
    /** The high watermarks before the run, by partition. */
    private final Map<String, Long> starts;

    private final List<String> strangers = new ArrayList<>();
    /** Present if the input comes in whole rounds. */
    private final Optional<Rounds> rounds;

    private final Optional<EventTime> eventTime;

    private SplittableRandom random;
    private LongSupplier firstNumber = () -> 0;
    private long next;
    private boolean abortsSome;
    private boolean choosesKeys;
    private boolean hasUnknownOutcomes;
    private int ofOthers;
    private Consumer<Map<Long, List<ProducerRecord<byte[], byte[]>>>> onPrepared = made -> {};
    private final Set<Long> replayed = new HashSet<>();
    private Optional<Model> model = Optional.empty();

    /** How many numbers will have been sent with the input that a trial sends alone; negative if it sends whole rounds. */
    private int endOfSingle = -1;

    /** True if the windows of a trial's input have yet to be closed. */
    private boolean hasOpenWindows;

    SeededInput(Description test, Traffic traffic, Instances instances) {
        this.test = test;
        this.running = instances::nextRunning;
        this.traffic = traffic;
        this.commits = new GroupCommits(test.cluster(), test.group(), test.inputs(), traffic.groups()::working);
        this.producer = new InputProducer(test.cluster());
        this.random = new SplittableRandom(test.seed());
        this.abortsSome = test.hasAbortedInput();
        this.rounds = Optional.ofNullable(test.effects()).map(Description.Effects::rounds);
        this.eventTime = Optional.ofNullable(test.effects())
                .map(Description.Effects::windowStep)
                .map(step -> new EventTime(test.cluster(), test.inputs(), step));
        this.source = Optional.ofNullable(test.source()).map(calls -> new SourceCalls(calls, traffic, instances));
        this.starts = CommittedRecords.endsOf(test.cluster());
        // Binary records and hashed ids do not show which numbers an earlier verdict has used, but it has used no
        // more than these.
        long earlier = test.cluster().partitions().stream()
                .filter(partition -> test.inputs().contains(partition.topic()))
                .mapToLong(partition -> partition.highWatermark().orElse(0))
                .sum();
        next = rounds.map(all -> all.afterInputs(earlier % MOST_EARLIER)).orElse(0L);
    }

    /** Sets what is asked for the first number when it is needed. Only then may a sink be readable. */
    void beginAt(LongSupplier first) {
        firstNumber = first;
    }

    /** Makes the input that follows depend only on the seed and a name, and none of it aborted by chance. */
    void beginTrial(String name) {
        random = new SplittableRandom(test.seed() * 31 + name.hashCode());
        abortsSome = false;
        hasOpenWindows = eventTime.isPresent() && !name.isEmpty();
    }

    /** Sets what is told of inputs whose state is written, before they are sent. */
    void whenPrepared(Consumer<Map<Long, List<ProducerRecord<byte[], byte[]>>>> listener) {
        onPrepared = listener;
    }

    void onLearned(Model learned) {
        model = Optional.of(learned);
    }

    boolean closesWindows() {
        return eventTime.isPresent();
    }

    /**
     * Returns true if a trial has to send one input alone, because the rest of its round would overwrite its values. That round then
     * stays open until the trial has been checked.
     *
     * @param isRepetition true if the trial has already run with whole rounds
     */
    boolean beginSingle(boolean isRepetition) {
        boolean isSingle = Rounds.positionOf(nextNumber()) == 0
                && model.filter(known -> isRepetition ? known.hasLastValues() : known.hasOnlyLastValues())
                        .isPresent();
        endOfSingle = isSingle ? sent.size() + 1 : -1;
        return isSingle;
    }

    /** Lets it skip numbers to get records of certain keys from the test's function. Aborted input leaves such gaps too. */
    void chooseKeys() {
        choosesKeys = test.hasAbortedInput() && test.preparation() == null;
    }

    Optional<SourceCalls> source() {
        return source;
    }

    long nextNumber() {
        if (sent.isEmpty()) {
            next = Math.max(next, firstNumber.getAsLong());
        }
        next = from(next);
        return next;
    }

    private long from(long number) {
        return rounds.map(all -> all.from(number)).orElse(number);
    }

    /** Lets a later record overtake those from a number on, if it is repeated after them. */
    void allowReplayOrder(long firstNumber) {
        sent.keySet().stream().filter(number -> number >= firstNumber).forEach(replayed::add);
    }

    /** Returns the numbers that a later record may overtake, if it is repeated after them. */
    Set<Long> replayed() {
        return Collections.unmodifiableSet(replayed);
    }

    void skipTo(long number) {
        next = Math.max(next, number);
    }

    /** Sends the rest of a round that has begun, and after the input of a trial the round that closes its windows. */
    void completeRound() {
        if (rounds.isPresent() && Rounds.positionOf(next) > 0 && sent.size() != endOfSingle) {
            sendTogether(Collections.nCopies(Rounds.SIZE, ""));
        }
        if (hasOpenWindows) {
            hasOpenWindows = false;
            sendTogether(Collections.nCopies(Rounds.SIZE, ""));
        }
    }

    /** Returns the keys of the nearest number of whole rounds, or of the rest of one. A single record stays one. */
    private List<String> inRounds(int count) {
        int position = Rounds.positionOf(nextNumber());
        int size = count == 1 ? 1 : Math.max(1, Math.round((float) count / Rounds.SIZE)) * Rounds.SIZE - position;
        return IntStream.range(position, position + size)
                .mapToObj(i -> "key-" + i % Rounds.SIZE % test.keys())
                .toList();
    }

    /** Returns the records of a number; none for a source. */
    List<ProducerRecord<byte[], byte[]>> sentRecords(long number) {
        return source.isPresent()
                ? List.of()
                : Objects.requireNonNull(sent.get(number)).records();
    }

    /** Returns true if one of these topics had records before the run. */
    boolean wasUsed(List<String> topics) {
        return starts.entrySet().stream()
                .anyMatch(start -> start.getValue() > 0 && topics.contains(GroupCommits.topicOf(start.getKey())));
    }

    /** Returns true if a record of any topic was written during this run. */
    boolean isSinceStart(String partition, long offset) {
        return offset >= starts.getOrDefault(partition, 0L);
    }

    /** Returns the first record of each number. */
    Map<Long, ProducerRecord<byte[], byte[]>> records() {
        return sent.values().stream()
                .collect(Collectors.toMap(Sent::number, one -> one.records().getFirst()));
    }

    /** Returns how many numbers were sent so far. */
    int sent() {
        return sent.size();
    }

    /** Returns how many of them are committed for certain. */
    private int committed() {
        return (int) sent.values().stream()
                .filter(one -> one.told() == SendOutcome.COMMITTED)
                .count();
    }

    /** Returns true if this run has sent a record with this number. */
    boolean hasSent(long number) {
        return sent.containsKey(number);
    }

    /** Returns the offset after the last numbered record that is committed, by partition. */
    Map<String, Long> endOffsets() {
        Map<String, Long> ends = new HashMap<>();
        producer.numbers.forEach((place, number) -> {
            if (sent.containsKey(number) && sent.get(number).told() == SendOutcome.COMMITTED) {
                ends.merge(place.partition(), place.offset() + 1, Math::max);
            }
        });
        return ends;
    }

    /** Sends the next records, this many at most. */
    void send(int count) {
        sendUpTo(Math.min(test.records(), sent.size() + count));
    }

    /** Sends records until this many more are committed, even if the total exceeds the number that the test has set. */
    void sendCommitted(int count) {
        int wanted = committed() + count;
        for (int i = 0; i < MOST_TRANSACTIONS && committed() < wanted; i++) {
            sendUpTo(sent.size() + wanted - committed());
        }
    }

    /** Returns keys for this many records: a few that the seed chooses, this many different ones at most, in turn. */
    List<String> keys(int count, int different) {
        int start = random.nextInt(test.keys());
        return IntStream.range(0, count)
                .mapToObj(i -> choosesKeys && test.inputRecords() != null
                        ? keyOf(recordsOf(nextNumber() + i % different, ""))
                        : "key-" + (start + i % different) % test.keys())
                .toList();
    }

    private static String keyOf(List<ProducerRecord<byte[], byte[]>> records) {
        return records.getFirst().key() == null
                ? ""
                : RecordText.shown(records.getFirst().key());
    }

    /** Sends a record for each key in one transaction, so that the application gets them together. */
    void sendTogether(List<String> keys) {
        send(keys, false, records -> records);
    }

    void sendBatch() {
        sendTogether(keys(TrialInput.RECORDS, TrialInput.RECORDS));
    }

    /** Sends records that follow the earlier ones with these keys, in each input topic. */
    void sendBehind(List<String> keys) {
        // If the keys cannot be chosen, more records are more likely to have them.
        int each = Math.max(test.inputs().size(), test.inputRecords() == null || choosesKeys ? 1 : 2);
        sendTogether(keys.stream()
                .distinct()
                .flatMap(key -> Collections.nCopies(each, key).stream())
                .toList());
    }

    /** Sends a block of records with these keys in an aborted transaction, after committed ones up to its beginning. */
    void sendAborted(List<String> keys) {
        int before = Math.floorMod(-nextNumber(), ABORTED_BLOCK);
        if (before > 0) {
            sendTogether(keys(before, before));
        }
        send(
                IntStream.range(0, ABORTED_BLOCK)
                        .mapToObj(i -> keys.get(i % keys.size()))
                        .toList(),
                true,
                records -> records);
    }

    private void sendUpTo(int end) {
        // Each transaction waits for the markers of the last one, so much input gets larger ones.
        int most = Math.max(MOST_IN_TRANSACTION, (end - sent.size()) / LEAST_TRANSACTIONS);
        while (sent.size() < end) {
            int size = Math.min(end - sent.size(), 1 + random.nextInt(most));
            boolean isAborted = random.nextInt(ONE_IN_ABORTED) == 0 && abortsSome;
            send(
                    IntStream.range(0, size)
                            .mapToObj(i -> "key-" + random.nextInt(test.keys()))
                            .toList(),
                    isAborted,
                    records -> records);
        }
    }

    /**
     * Sends a number for each key in one transaction.
     *
     * @param change may change the records, and add some with the number {@link InputProducer#EXTRA}
     */
    void send(List<String> wanted, boolean isAborted, UnaryOperator<List<Numbered>> change) {
        traffic.starts().onInput();
        List<String> keys = rounds.isPresent() ? inRounds(wanted.size()) : wanted;
        long number = nextNumber();
        List<Long> prepared = prepare(number, keys.size());
        if (source.isPresent()) {
            if (!prepared.isEmpty()) {
                onPrepared.accept(prepared.stream().collect(Collectors.toMap(one -> one, one -> List.of())));
            }
            for (int i = 0; i < keys.size(); i++) {
                source.get().add(next);
                producer.numbers.put(new Place(Input.SOURCE, sent.size()), next);
                sent.put(next, new Sent(next, List.of(new ProducerRecord<>("", new byte[0])), SendOutcome.COMMITTED));
                next = from(next + 1);
            }
            return;
        }
        Map<Long, List<ProducerRecord<byte[], byte[]>>> made = new LinkedHashMap<>();
        for (String key : keys) {
            long chosen = choosesKeys ? numberWith(key, number) : number;
            made.put(chosen, recordsOf(chosen, key));
            number = from(chosen + 1);
        }
        eventTime.ifPresent(time -> made.replaceAll(time::stamp));
        if (!prepared.isEmpty()) {
            onPrepared.accept(made);
        }
        List<Numbered> records = new ArrayList<>();
        made.forEach((one, all) -> all.forEach(record -> records.add(new Numbered(one, record))));
        SendOutcome told = sendRecords(change.apply(records), isAborted);
        made.forEach((one, all) -> sent.put(one, new Sent(one, all, told)));
        next = number;
    }

    /** Returns the numbers whose state it has written. */
    private List<Long> prepare(long first, int count) {
        LongConsumer preparation = test.preparation();
        if (preparation == null) {
            return List.of();
        }
        List<Long> numbers =
                Stream.iterate(first, number -> from(number + 1)).limit(count).toList();
        numbers.forEach(preparation::accept);
        return numbers;
    }

    private long numberWith(String key, long from) {
        return LongStream.range(from, from + MOST_SKIPPED)
                .filter(number -> keyOf(recordsOf(number, key)).equals(key))
                .findFirst()
                .orElse(from);
    }

    private SendOutcome sendRecords(List<Numbered> records, boolean isAborted) {
        SendOutcome told = producer.send(records, isAborted);
        hasUnknownOutcomes |= told == SendOutcome.NOTHING;
        return told;
    }

    /** Sends the committed records from a number on again, as an upstream that repeats its events. */
    void sendAgain(long from) {
        sendRecords(
                sent.values().stream()
                        .filter(one -> one.number() >= from && one.told() == SendOutcome.COMMITTED)
                        .flatMap(one -> one.records().stream())
                        .map(record -> new Numbered(InputProducer.EXTRA, record))
                        .toList(),
                false);
    }

    long nextTimestamp() {
        return producer.nextTimestamp();
    }

    private List<ProducerRecord<byte[], byte[]>> recordsOf(long number, String key) {
        Description.InputRecords format = test.inputRecords();
        if (format == null) {
            String topic = test.inputs().get((int) (number % test.inputs().size()));
            return List.of(new ProducerRecord<>(
                    topic, key.getBytes(UTF_8), Long.toString(number).getBytes(UTF_8)));
        }
        List<ProducerRecord<byte[], byte[]>> records = format.of(number, running);
        if (records.isEmpty()) {
            throw new IllegalStateException(
                    "inputRecords() returned no record for number " + number + ". Return at least one");
        }
        for (ProducerRecord<byte[], byte[]> record : records) {
            if (!test.inputs().contains(record.topic())) {
                throw new IllegalStateException(
                        "inputRecord() returned a record for topic [" + record.topic() + "], but the input topic is "
                                + test.inputs() + ". Use the same topic in from() and inputRecord()");
            }
        }
        return records;
    }

    /** See {@link InputProducer#endTransactions}. */
    void endTransactions() {
        if (!sent.isEmpty() && source.isEmpty()) {
            producer.endTransactions();
        }
    }

    /** Returns true if only {@link #judged} can tell which records are committed. */
    boolean hasUnknownOutcomes() {
        return hasUnknownOutcomes;
    }

    /** Returns the trace of an input record; empty if it was never delivered. Without a number, returns the steps around the fault. */
    List<Moment> traceOf(long number, String trial) {
        return acknowledged().stream()
                .filter(one -> one.number() == number && one.partition() != null)
                .findFirst()
                .map(one -> traffic.traceOf(String.valueOf(one.partition()), one.offset(), trial))
                .orElseGet(() -> traffic.traceOf("", -1, trial));
    }

    /** Returns all sent records with the state that the producer was told. */
    List<Input> acknowledged() {
        return inputs(producer.numbers);
    }

    /**
     * Returns all sent records with their state in the input topic.
     *
     * @param numbersIn returns the numbers that the outputs would find in a record of another producer
     * @throws IllegalStateException if other producers have written records with the numbers of this run
     */
    List<Input> judged(Function<ConsumerRecord<byte[], byte[]>, Stream<Long>> numbersIn) {
        if (source.isPresent()) {
            return acknowledged();
        }
        ofOthers = 0;
        Map<Place, Long> there = new HashMap<>();
        for (ConsumerRecord<byte[], byte[]> record : new CommittedRecords<>(
                        test.cluster(), Map.of(), CommittedRecords::asConsumed)
                .readToEnd(test.inputs(), test.patience())) {
            Place place = new Place(record.topic() + "-" + record.partition(), record.offset());
            there.put(place, numberInInput(place, record, numbersIn));
        }
        producer.numbers.keySet().retainAll(there.keySet());
        hasUnknownOutcomes = false;
        if (!strangers.isEmpty()) {
            throw new IllegalStateException("Topic " + test.inputs() + " has records that this run did not write and"
                    + " that carry its numbers, " + Collections.min(sent.keySet()) + " to " + (next - 1) + ": "
                    + strangers
                    + ". Their outputs cannot be distinguished from those of this run. Let other producers write to"
                    + " another topic during the test, or use a different format for this run's records with"
                    + " inputRecord() and outputNumber()");
        }
        return inputs(there);
    }

    private List<Input> inputs(Map<Place, Long> there) {
        Map<Long, Place> places = new HashMap<>();
        Comparator<Place> order = Comparator.comparing(Place::partition).thenComparing(Place::offset);
        there.forEach((place, number) -> places.merge(number, place, BinaryOperator.minBy(order)));
        List<Input> inputs = new ArrayList<>();
        for (Sent one : sent.values()) {
            Place at = places.get(one.number());
            InputFate fate = at != null && one.told() != SendOutcome.ABORTED
                    ? InputFate.THERE
                    : switch (one.told()) {
                        case COMMITTED -> InputFate.GONE;
                        case ABORTED -> InputFate.ABORTED;
                        case NOTHING -> InputFate.UNKNOWN;
                    };
            inputs.add(new Input(
                    one.number(),
                    keyOf(one.records()),
                    fate,
                    at == null ? null : at.partition(),
                    at == null ? -1 : at.offset(),
                    one.records().getFirst().value() == null));
        }
        return inputs;
    }

    /** Returns how many records of other producers {@link #judged} has found in the input topic. */
    int ofOthers() {
        return ofOthers;
    }

    /** Returns the number of a record in the input topic; negative if this run did not write it. */
    private long numberInInput(
            Place place,
            ConsumerRecord<byte[], byte[]> record,
            Function<ConsumerRecord<byte[], byte[]>, Stream<Long>> numbersIn) {
        Long known = producer.numbers.get(place);
        if (known != null) {
            return known;
        }
        // If the answer to a send was lost, its offset is not known yet: compare key and value.
        for (Sent one : sent.values()) {
            if (one.told() == SendOutcome.NOTHING
                    && one.records().stream()
                            .anyMatch(own -> Arrays.equals(own.key(), record.key())
                                    && Arrays.equals(own.value(), record.value()))) {
                producer.numbers.put(place, one.number());
                return one.number();
            }
        }
        ofOthers++;
        if (numbersIn.apply(record).anyMatch(this::hasSent)) {
            strangers.add(place.partition() + " offset " + place.offset());
        }
        return -1;
    }

    @Override
    public void close() {
        producer.close();
        source.ifPresent(SourceCalls::close);
    }
}
