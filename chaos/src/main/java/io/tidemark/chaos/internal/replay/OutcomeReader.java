package io.tidemark.chaos.internal.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.ClusterService;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.chaos.internal.engine.content.BinaryValues;
import io.tidemark.chaos.internal.engine.content.DeadLetterForms;
import io.tidemark.chaos.internal.engine.content.RecordFields;
import io.tidemark.chaos.internal.engine.effects.Effect;
import io.tidemark.chaos.internal.engine.effects.OldRows;
import io.tidemark.chaos.internal.engine.effects.Place;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.run.Services;
import io.tidemark.chaos.internal.engine.traffic.ServiceTraffic;
import io.tidemark.chaos.internal.engine.traffic.TopicTraffic;
import io.tidemark.chaos.internal.proxy.service.HttpCall;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.HttpResources;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.UnseenCauses;
import io.tidemark.chaos.internal.replay.loop.Noise;
import io.tidemark.chaos.internal.stores.Checkpoint;
import io.tidemark.chaos.internal.stores.SavedStores;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.fields.Fields;
import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.content.secrets.KnownSecrets;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads what the application has written for one burst, in the test and in a replay. */
final class OutcomeReader {
    private final List<ClusterService> services;
    private final SavedStores stores;
    private final Burst burst;
    private final Noise noise;

    /** The topics that the application writes without a fault. */
    private final Set<String> usualTopics = new HashSet<>();

    private final Set<String> internalTopics = new HashSet<>();
    private final IdentityHashMap<ReplicaRecord, Effect> effects = new IdentityHashMap<>();
    private final Set<String> reliedOn = new TreeSet<>();
    private Instant start = SystemTime.now();

    /** @param services those of the test's cluster, which decode records */
    OutcomeReader(List<ClusterService> services, SavedStores stores, Burst burst, Noise noise) {
        this.noise = noise;
        this.services = services;
        this.stores = stores;
        this.burst = burst;
    }

    /**
     * Returns the outcome of the own run. The rows that have changed between the application's last commit and the next burst count
     * as the test's if the first replay has not written them.
     */
    Outcome ofOwnRun(StoreChanges tables, Outcome firstReplay) {
        Outcome whole = ofOwnRun(tables);
        Outcome untilCommit =
                burst.storesAtCommit().map(end -> ofOwnRun(tables, end)).orElse(null);
        if (untilCommit == null) {
            return whole;
        }
        Set<Target> explained = new TreeSet<>(Expectation.differing(whole, List.of(firstReplay), Set.of()));
        Set<Target> remaining = Expectation.differing(untilCommit, List.of(firstReplay), Set.of());
        if (!explained.containsAll(remaining) || explained.equals(remaining)) {
            return whole;
        }
        explained.removeAll(remaining);
        explained.forEach(table -> reliedOn.add(
                "the test itself has changed " + table + " between the application's commit and the next burst"));
        return untilCommit;
    }

    Set<String> reliedOn() {
        reliedOn.addAll(stores.reliedOn());
        if (internalTopics.stream().anyMatch(topic -> topic.endsWith("-changelog"))) {
            reliedOn.add(
                    "the state stores of Kafka Streams matter only through the output, so they are not compared. Without"
                            + " processing.guarantee=exactly_once_v2, a kill can count a record twice in them");
        }
        return reliedOn;
    }

    /** Returns the outcome of the own run with all changes until the next burst. */
    Outcome ofOwnRun(StoreChanges tables) {
        return ofOwnRun(tables, burst.end().stores());
    }

    private Outcome ofOwnRun(StoreChanges tables, Checkpoint end) {
        List<Place> places = new ArrayList<>(tables.between(burst.start().stores(), end));
        burst.output().stream()
                .filter(sent -> !internalTopics.contains(sent.topic()))
                .sorted(Comparator.comparing(sent -> sent.partition().partition()))
                .collect(Collectors.groupingBy(
                        Sent::topic, TreeMap::new, Collectors.mapping(Sent::record, Collectors.toList())))
                .forEach((topic, records) -> places.add(placeOf(topic, records, Set.of())));
        return noise.leaveOut(Outcome.of(places, List.of()));
    }

    /** @param firstCall the index of the first HTTP request that counts */
    Outcome of(RunningCopy run, List<Place> tables, int firstCall, boolean isUndisturbed) {
        TopicTraffic traffic = run.traffic.topics();
        Stream.concat(
                        traffic.written().keySet().stream(),
                        burst.output().stream().map(Sent::topic))
                .filter(traffic::isInternal)
                .forEach(internalTopics::add);
        Map<String, List<ReplicaRecord>> topics = new TreeMap<>();
        for (PartitionState partition : run.logs.partitions()) {
            if (traffic.written().containsKey(partition.topic()) && !internalTopics.contains(partition.topic())) {
                topics.computeIfAbsent(partition.topic(), first -> new ArrayList<>())
                        .addAll(run.outputOf(partition));
            }
        }
        topics.values().removeIf(List::isEmpty);
        if (isUndisturbed) {
            usualTopics.addAll(topics.keySet());
        }
        List<Place> places = new ArrayList<>(tables);
        Set<String> deadLetters = new TreeSet<>();
        Set<Integer> otherInput = new HashSet<>(inputThat(any -> true));
        topics.forEach((topic, records) -> {
            boolean isRead = traffic.isRead(topic);
            places.add(placeOf(topic, records, isRead ? Set.of(Place.Trait.READ_BACK) : Set.of()));
            if (DeadLetterForms.hasUsualName(topic) || (!usualTopics.contains(topic) && !isRead)) {
                for (ReplicaRecord letter : records) {
                    inputOf(letter).forEach(position -> {
                        deadLetters.add(topic);
                        otherInput.remove(position);
                    });
                }
            }
        });
        Map<Target, String> unseen = new TreeMap<>();
        List<Outcome.Request> requests = new ArrayList<>();
        Set<String> keys = burst.input().stream()
                .flatMap(sent -> Stream.ofNullable(ReplicaRecords.exactKey(sent.record())))
                .collect(Collectors.toSet());
        for (ServiceTraffic.Call call : run.traffic.services().allCallsFrom(firstCall)) {
            requests.addAll(requestsOf(call, keys));
            if (call.http().isCut()) {
                unseen.put(new Target(Target.Kind.REQUESTS, call.name()), UnseenCauses.CUT_BODY);
            } else if (call.http().status() == HttpURLConnection.HTTP_CONFLICT
                    && run.services.lacksResponseTo(call.name())) {
                unseen.put(new Target(Target.Kind.REQUESTS, call.name()), UnseenCauses.CONFLICT);
            }
        }
        addUnread(run.traffic.services(), unseen);
        Map<Target, Long> messages = new TreeMap<>();
        stores.messages().forEach((kind, count) -> messages.put(new Target(Target.Kind.OTHER, kind), count));
        return noise.leaveOut(new Outcome(
                places,
                requests,
                new Outcome.DeadLetters(deadLetters, otherInput),
                unseen,
                messages,
                start,
                SystemTime.now(),
                input(),
                run.traffic.deliveries().last().stream().anyMatch(last -> last.rewinds() > 0)));
    }

    private List<Effect> input() {
        return burst.input().stream()
                .map(sent -> effects.computeIfAbsent(sent.record(), record -> effectOf(sent.topic(), record)))
                .toList();
    }

    /** Returns the positions of the input records that a dead letter stands for: by its value and its key, or else by one of them. */
    private List<Integer> inputOf(ReplicaRecord letter) {
        Predicate<ReplicaRecord> hasValue = input -> DeadLetterForms.carries(letter.value(), input.value());
        Predicate<ReplicaRecord> hasKey = input -> input.key() != null && Arrays.equals(letter.key(), input.key());
        return Stream.of(hasValue.and(hasKey), hasValue, hasKey)
                .map(this::inputThat)
                .filter(positions -> !positions.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private List<Integer> inputThat(Predicate<ReplicaRecord> matches) {
        List<Sent> input = burst.input();
        return IntStream.range(0, input.size())
                .filter(position -> matches.test(input.get(position).record()))
                .boxed()
                .toList();
    }

    /** Called when a run begins. */
    void forgetRecords() {
        effects.clear();
        start = SystemTime.now();
    }

    /** Each look reads all records of the run, and a retry topic may have hundreds with a stack trace. */
    private Place placeOf(String topic, List<ReplicaRecord> records, Set<Place.Trait> traits) {
        List<Effect> all = records.stream()
                .map(record -> effects.computeIfAbsent(record, first -> effectOf(topic, record)))
                .toList();
        return new Place(topic, "", Place.Kind.TOPIC, all, Set.of(), traits, OldRows.NONE);
    }

    private Effect effectOf(String topic, ReplicaRecord raw) {
        ReplicaRecord record = raw;
        for (ClusterService service : services) {
            record = service.decode(topic, record);
        }
        KnownSecrets.noteRecord(record);
        return new Effect(
                Objects.toString(ReplicaRecords.exactKey(record), ""),
                RecordFields.whole(record),
                "offset " + record.offset());
    }

    /** Each element of a posted array is a request of its own, because the poll decides which of them share one. */
    private static List<Outcome.Request> requestsOf(ServiceTraffic.Call call, Set<String> keys) {
        HttpCall http = call.http();
        String[] target = http.target().split("\\?", 2);
        List<byte[]> bodies =
                http.method().equals("POST") && http.idempotencyKey().isEmpty()
                        ? elementsOf(http.body())
                        : List.of(http.body());
        return bodies.stream()
                .map(body -> {
                    Map<String, List<String>> fields = new TreeMap<>(
                            body.length > 0 ? Fields.whole("body", BinaryValues.ofMessage(body)) : Map.of());
                    fields.put("path", List.of(target[0]));
                    fields.putAll(Fields.whole("query", target.length > 1 ? target[1].getBytes(UTF_8) : null));
                    http.headers().stream()
                            .map(header -> header.split(":", 2))
                            .forEach(header -> fields.computeIfAbsent(
                                            "header." + header[0].toLowerCase(Locale.ROOT), first -> new ArrayList<>())
                                    .add(header[1].strip()));
                    return new Outcome.Request(
                            call.service(),
                            call.name(),
                            http.method(),
                            HttpResources.pathOf(http.target(), keys),
                            http.idempotencyKey(),
                            http.status(),
                            fields);
                })
                .toList();
    }

    private static List<byte[]> elementsOf(byte[] body) {
        JsonValue json = JsonReader.readIfJson(new String(body, UTF_8)).orElse(null);
        return json instanceof JsonValue.JsonArray array && !array.elements().isEmpty()
                ? array.elements().stream()
                        .map(element -> ("[" + element + "]").getBytes(UTF_8))
                        .toList()
                : List.of(body);
    }

    private void addUnread(ServiceTraffic seen, Map<Target, String> unseen) {
        stores.unread()
                .forEach((name, why) ->
                        unseen.put(new Target(Target.Kind.TABLE, name), why + UnseenCauses.orIgnore(name)));
        for (Services.Sent write : seen.writes()) {
            String service = write.kind().service();
            if (write.kind().language() == ServiceRequest.Language.UNKNOWN && !stores.has(service)) {
                unseen.put(
                        new Target(Target.Kind.OTHER, service),
                        "its protocol is unknown or encrypted, so its writes are neither compared nor undone. Turn TLS off. If it is a store,"
                                + " give the test a field ReplayedStore.of(\"" + service + "\", rows, reset)"
                                + UnseenCauses.orIgnore(service));
            }
        }
        if (seen.isFull()) {
            unseen.put(new Target(Target.Kind.OTHER, "requests"), UnseenCauses.TOO_MANY_BYTES);
        }
    }
}
