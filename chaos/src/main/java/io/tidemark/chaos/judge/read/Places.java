package io.tidemark.chaos.judge.read;

import io.tidemark.Cluster;
import io.tidemark.chaos.judge.effects.Allowances;
import io.tidemark.chaos.judge.effects.Place;
import io.tidemark.chaos.judge.effects.Rounds;
import io.tidemark.chaos.judge.effects.Write;
import io.tidemark.chaos.judge.observe.Services;
import io.tidemark.chaos.judge.observe.Timing;
import io.tidemark.chaos.judge.observe.Traffic;
import io.tidemark.chaos.judge.report.Coverage;
import io.tidemark.chaos.judge.run.DatabaseLogins;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads all topics, tables and requests that the instances have written through their gateways. */
public final class Places implements AutoCloseable {
    private static final String EXPIRING = " (expiring)";

    private final Traffic traffic;
    private final DatabaseLogins logins;
    private final Allowances allowances;
    private final List<String> inputs;
    private final TopicPlaces topics;
    private final RequestPlaces requests = new RequestPlaces();
    private final Map<String, TablePlaces> databases = new TreeMap<>();
    private final Map<Services.Redis, TablePlaces> redis = new LinkedHashMap<>();
    private final Map<String, String> gaps = new TreeMap<>();
    private final Set<String> gapsOfReaders = new TreeSet<>();
    /** The service of the first table that had each name. */
    private final Map<String, String> owners = new HashMap<>();

    private List<Place> tables = List.of();
    private long changesAtRead = -1;
    private long readNanos;

    /** @param inputs the topics of the test, which have no effects */
    public Places(Cluster cluster, Traffic traffic, DatabaseLogins logins, Allowances allowances, List<String> inputs) {
        this.traffic = traffic;
        this.logins = logins;
        this.allowances = allowances;
        this.inputs = inputs;
        this.topics = new TopicPlaces(cluster);
    }

    /**
     * Returns the places by their names.
     *
     * @throws IllegalStateException if a database that the application changes cannot be read
     */
    public Map<String, Place> read() {
        Set<String> written = traffic.topics().written().keySet();
        written.stream()
                .filter(inputs::contains)
                .forEach(topic -> gaps.put(
                        "what it writes to " + topic,
                        "the test sends its input to that topic, so its records do not count as effects"));
        Map<String, Place> places = new TreeMap<>();
        topics.read(topic -> written.contains(topic) && mayHaveEffects(topic), gaps)
                .forEach(topic -> places.put(topic.name(), topic));
        if (traffic.services().isFull()) {
            gaps.put("its HTTP requests", "together they have more than 32 MB, which is more than the test keeps");
        } else {
            requests.read(traffic.services()).forEach(kind -> places.put(kind.name(), kind));
        }
        for (Place table : tables()) {
            if (table.name().endsWith(EXPIRING)) {
                gaps.put(table.name(), "keys with an expiry count as locks or cache entries, not as effects");
            } else {
                boolean isTaken = written.contains(table.name())
                        || !owners.computeIfAbsent(table.name(), first -> table.service())
                                .equals(table.service());
                String name = isTaken ? table.service() + "." + table.name() : table.name();
                places.put(name, new Place(name, table.service(), table.kind(), table.effects(), table.generated()));
            }
        }
        places.values().removeIf(allowances::ignores);
        return places;
    }

    /** Returns the places, with all writes that were answered before the call. */
    public Map<String, Place> readFresh() {
        changesAtRead = -1;
        return read();
    }

    /** Returns each kind of write that the gateways have seen. */
    public List<Write> writes() {
        return traffic.topics().written().keySet().stream()
                .sorted()
                .map(topic -> new Write(
                        "PRODUCE to " + topic, "", Set.of(topic), Set.of(), gaps.getOrDefault(topic, ""), Set.of()))
                .toList();
    }

    /** Returns the first number of the round that follows all that an earlier run may have left. */
    public long firstFreeNumber(Rounds rounds) {
        return rounds.after(read().values());
    }

    /** Kafka Streams keeps its state in the topics with these names. */
    private boolean mayHaveEffects(String topic) {
        return !inputs.contains(topic)
                && !topic.startsWith("__")
                && !topic.endsWith("-changelog")
                && !topic.endsWith("-repartition")
                && !allowances.ignores(topic);
    }

    /** Returns the topics that have got records, but not through a gateway. */
    public List<Place> readOthers() {
        Set<String> others = topics.grown();
        others.removeAll(traffic.topics().written().keySet());
        return topics.read(topic -> others.contains(topic) && mayHaveEffects(topic), new HashMap<>());
    }

    private List<Place> tables() {
        long changes = traffic.services().changes();
        if (changes == changesAtRead && !Timing.hasPassed(Timing.MOMENT, readNanos)) {
            return tables;
        }
        changesAtRead = changes;
        List<Place> all = new ArrayList<>();
        logins.all().forEach((name, login) -> {
            if (!allowances.ignores(name)) {
                all.addAll(read(
                        name,
                        databases.computeIfAbsent(name, first -> TablePlaces.of(name, login)),
                        "Pass a data source with database(\"" + name + "\", dataSource), or leave"));
            }
        });
        traffic.services().redis().stream()
                .filter(one -> !allowances.ignores(one.service()))
                .forEach(one -> all.addAll(read(one.service(), redis.computeIfAbsent(one, TablePlaces::of), "Leave")));
        tables = all;
        readNanos = System.nanoTime();
        return all;
    }

    private List<Place> read(String name, TablePlaces reader, String cure) {
        List<Place> read = reader.read();
        gapsOfReaders.addAll(reader.gaps());
        Exception failure = reader.failure().orElse(null);
        if (failure != null
                && (redis.containsValue(reader) || traffic.services().others().contains(name))) {
            // The message of a driver may quote the URL with its password.
            String why = failure instanceof SQLException sql
                    ? "SQL state " + sql.getSQLState()
                    : failure.getClass().getSimpleName();
            throw new IllegalStateException(
                    "The test cannot read [" + name + "], so there is no verdict. Its own connection has failed with "
                            + why + ". " + cure + " it out with ignoring(\"" + name + "\")");
        }
        return read;
    }

    /** Returns true if it reads all that the application has written to services. */
    public boolean readsAllServices() {
        return gapsOfReaders.isEmpty()
                && gaps.isEmpty()
                && allowances.ignored().isEmpty()
                && databases.keySet().containsAll(traffic.services().others());
    }

    /** Reports what was written and could not be read. */
    public void report(Coverage coverage) {
        gaps.forEach(coverage::notChecked);
        traffic.topics().written().keySet().stream()
                .filter(topic -> topic.endsWith("-changelog"))
                .sorted()
                .forEach(topic -> coverage.notChecked(
                        "the store of " + topic,
                        "the state stores of Kafka Streams are not compared, only what the"
                                + " application writes from them to other places"));
        gapsOfReaders.forEach(gap -> coverage.notChecked("a part of a database", gap));
        traffic.services().others().stream()
                .filter(service -> !databases.containsKey(service) && !allowances.ignores(service))
                .forEach(service -> coverage.notChecked(
                        "what it writes to " + service,
                        "the test cannot read that service. If it has a JDBC driver, use database(name, dataSource)"));
        allowances.ignored().stream().sorted().forEach(name -> coverage.notChecked(name, "left out by the test"));
    }

    @Override
    public void close() {
        databases.values().forEach(TablePlaces::close);
        redis.values().forEach(TablePlaces::close);
    }
}
