package io.tidemark.chaos.internal.numbered.readers;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.content.RecordDecoding;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Question;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import io.tidemark.chaos.internal.numbered.twins.Write;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest.Language;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.LongPredicate;

/**
 * Reads all topics, tables and requests that the instances have written through their gateways, and says of each kind of write
 * where it goes. The first reading must come before the first input.
 */
public final class Places implements AutoCloseable {
    private final Traffic traffic;
    private final Allowances allowances;
    private final List<String> inputs;
    private final TopicPlaces topics;
    private final RequestPlaces requests;
    private final Stores stores;
    private final Map<Rounds, UsedNumbers> used = new HashMap<>();
    private final List<FunctionTable> functions = new ArrayList<>();

    /**
     * @param inputs the topics of the test, which have no effects
     * @param isSent accepts the numbers of the inputs, by which the items of a bulk request are told apart
     */
    public Places(
            Cluster cluster,
            Traffic traffic,
            DatabaseLogins logins,
            Allowances allowances,
            List<String> inputs,
            RecordDecoding decoding,
            LongPredicate isSent) {
        this.traffic = traffic;
        this.allowances = allowances;
        this.inputs = inputs;
        this.topics = new TopicPlaces(cluster, decoding);
        this.requests = new RequestPlaces(traffic.services(), new BulkItems(isSent));
        this.stores = new Stores(
                traffic, logins, allowances, cell -> used.values().stream().anyMatch(numbers -> numbers.mayBeIn(cell)));
    }

    /**
     * Returns the places by their names. A table that is slow to read may lack the latest writes.
     *
     * @throws IllegalStateException if a database that the application changes cannot be read
     */
    public Map<String, Place> read() {
        return withoutIgnored(readAll(false));
    }

    /** Returns the places as {@link #read} does, but with all writes that were answered before the call. */
    public Map<String, Place> readFresh() {
        return withoutIgnored(readAll(true));
    }

    private Map<String, Place> withoutIgnored(Map<String, Place> places) {
        places.values().removeIf(allowances::ignores);
        return places;
    }

    /** Adds a table that a function of the test reads. */
    public void add(String name, Callable<? extends Iterable<?>> rows) {
        if (!allowances.ignores(name)) {
            functions.add(new FunctionTable(name, rows));
        }
    }

    /** While this is on, a fresh reading also looks for tables that change although no statement names them. Those stay among the places. */
    public void survey(boolean isOn) {
        stores.survey(isOn);
    }

    /** Returns the places after the test itself has written to them, which no gateway has seen. */
    public Map<String, Place> readAfterOwnWrites() {
        stores.onOwnWrite();
        return readFresh();
    }

    private Map<String, Place> readAll(boolean isFresh) {
        traffic.starts().onInput();
        Set<String> written = traffic.topics().written().keySet();
        Map<String, Place> places = new TreeMap<>();
        if (!written.isEmpty()) {
            topics.read(topic -> written.contains(topic) && mayHaveEffects(topic))
                    .forEach(topic -> places.put(topic.name(), topic.with(traitsOf(topic.name()))));
        }
        requests.read().forEach(kind -> places.put(kind.name(), kind));
        stores.read(isFresh).forEach(table -> places.put(table.name(), table));
        for (FunctionTable function : functions) {
            if (places.containsKey(function.name())) {
                throw new IllegalStateException("The test reads a topic or a table [" + function.name()
                        + "] by itself. Give reading(...) another name");
            }
            function.read(traffic.services().exchanges(), isFresh).ifPresent(table -> places.put(table.name(), table));
        }
        return places;
    }

    private Set<Place.Trait> traitsOf(String topic) {
        return traffic.topics().isRead(topic) ? Set.of(Place.Trait.READ_BACK) : Set.of();
    }

    private static boolean isNamedAsInStreams(String topic) {
        return topic.endsWith("-changelog") || topic.endsWith("-repartition");
    }

    private boolean mayHaveEffects(String topic) {
        return whyWithoutEffects(topic).isEmpty() && !allowances.ignores(topic);
    }

    private String whyWithoutEffects(String topic) {
        if (inputs.contains(topic)) {
            return "the test sends its input to " + topic + ", so the records there do not count as effects";
        }
        if (topic.startsWith("__")) {
            return topic + " is an internal topic of Kafka";
        }
        return traffic.topics().isInternal(topic) ? topic + " is an internal topic of Kafka Streams or Connect" : "";
    }

    /** Returns the topics that have got records, but not through a gateway. */
    public List<Place> readOthers() {
        Set<String> others = topics.grown();
        others.removeAll(traffic.topics().written().keySet());
        // Without a gateway, the groups of an application are unknown.
        return topics.read(topic -> others.contains(topic) && mayHaveEffects(topic) && !isNamedAsInStreams(topic));
    }

    /**
     * Returns each kind of write that the gateways have seen so far.
     *
     * @throws IllegalStateException if a database that the application changes cannot be read
     */
    public List<Write> writes() {
        readAll(false);
        List<Write> writes = new ArrayList<>();
        new TreeSet<>(traffic.topics().written().keySet()).forEach(topic -> writes.add(writeTo(topic)));
        traffic.services().writes().stream()
                .filter(sent -> sent.kind().language() == Language.HTTP)
                .forEach(sent -> writes.add(requests.describe(sent)));
        stores.writes().stream().filter(write -> !isReadByFunction(write)).forEach(writes::add);
        functions.forEach(function -> writes.add(function.write()));
        return Writes.distinct(writes);
    }

    private boolean isReadByFunction(Write write) {
        return !write.unread().isEmpty()
                && write.places().isEmpty()
                && functions.stream().anyMatch(function -> function.isIn(write.service()));
    }

    private Write writeTo(String topic) {
        Set<Write.Fact> facts = EnumSet.noneOf(Write.Fact.class);
        if (traffic.topics().isWrittenOnlyAtStart(topic)) {
            facts.add(Write.Fact.ONLY_AT_START);
        }
        if (traffic.topics().isInternal(topic)) {
            facts.add(Write.Fact.INTERNAL_TOPIC);
        }
        String unread = whyWithoutEffects(topic);
        return new Write(
                "PRODUCE to " + topic,
                "",
                Set.of(topic),
                Set.of(),
                unread.isEmpty() ? topics.gapOf(topic) : unread,
                facts);
    }

    /**
     * Returns the first number of the round that follows all that an earlier run may have left: in the places, in their old rows,
     * and in the tables that the application has queried so far. It looks only once at what is not among the places.
     *
     * <p>From the first call on, a row with a number of these rounds is an effect, also at the first reading of a large table.
     */
    public long firstFreeNumber(Rounds rounds) {
        UsedNumbers numbers = used.computeIfAbsent(rounds, UsedNumbers::new);
        long afterEffects = rounds.after(readAll(false).values());
        stores.findNumbers(numbers);
        return Math.max(afterEffects, numbers.firstFree());
    }

    /** Returns true if it reads all that the application has written to services. */
    public boolean readsAllServices() {
        return allowances.ignored().isEmpty()
                && functions.isEmpty()
                && stores.unproxied().findAny().isEmpty()
                && writes().stream().allMatch(write -> write.unread().isEmpty());
    }

    /** Returns the requests that were answered with 409 up to the last reading, by the names of their places. */
    public Map<String, List<Effect>> conflicts() {
        return requests.conflicts();
    }

    /** Returns a sentence for each reason why a request that its service has accepted has no effect. */
    public List<String> suspicions() {
        return requests.suspicions();
    }

    /** Reports what the test leaves out, and the limits that no write shows. */
    public void report(Coverage coverage) {
        stores.writes().stream()
                .filter(this::isReadByFunction)
                .forEach(write -> coverage.notChecked(
                        "data in " + write.service() + " that no function of reading(...) returns",
                        "the proxy cannot read the requests to it"));
        functions.stream()
                .filter(function -> traffic.services().writes().stream()
                        .noneMatch(sent -> function.isIn(sent.kind().service())))
                .forEach(
                        function -> coverage.ask(
                                new Question(
                                        "no faults at the writes to " + function.name(),
                                        function.name()
                                                + " is not named after a service that the application writes through the proxy",
                                        "If it is in one, use the name from instance.addressOf(...). May its writes go without faults of their own?")));
        stores.unproxied()
                .forEach(service -> coverage.notChecked(
                        "the large and the unreadable tables of " + service,
                        "no statement to that database has passed the proxy, so only its tables with up to "
                                + Store.MOST_UNNAMED_ROWS + " rows are read"));
        stores.foreign()
                .sorted()
                .forEach(table -> coverage.notChecked(
                        table, "no statement names it, and it has changed without a write of the application"));
        suspicions().forEach(coverage::suspect);
        allowances.ignored().stream().sorted().forEach(name -> coverage.notChecked(name, "left out by the test"));
    }

    @Override
    public void close() {
        stores.close();
    }
}
