package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.records.ReplicaRecords;
import io.tidemark.internal.explain.causes.Cause.Concern;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.ErrorSeen;
import io.tidemark.internal.nodes.account.Write;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.PartitionState;
import io.tidemark.state.ReplicaRecord;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells how closely a cause is linked to the failed assertion: by its record, its topic, a client that has touched them, or the input
 * from which that topic may be filled.
 *
 * <p>Brokers do not see which consumer and which producer form an application. So a topic counts as input if this test has used it, unless
 * the writers or the missing record show that it is something else. An assertion of another library names no topic, so each topic that
 * this test has used counts for it, and its record is one whose key or value it quotes.
 */
final class Links {
    /** The links, the closest first. */
    enum Closeness {
        RECORD,
        TOPIC,
        CLIENT,
        INPUT,
        NONE
    }

    private final Facts facts;
    private final Account account;
    private final Failure failure;

    /** Empty if the assertion names none. */
    private final String checked;

    private final Set<String> existing;
    /** The topics that have a partition without a leader. */
    private final Set<String> offline;

    /** The clients that have written to each topic in this test. */
    private final Map<String, Set<String>> writers = new HashMap<>();

    /** The topics that each client fetches. */
    private final Map<String, Set<String>> fetched = new HashMap<>();

    /** The topics that were written or delivered in this test. */
    private final Set<String> used = new HashSet<>();

    /** The other topics that have a record which the assertion has missed or not expected. */
    private final Set<String> carriers = new HashSet<>();

    /** The clients that have sent such a record as input. */
    private final Set<String> senders = new HashSet<>();

    /** For each topic, whether the failure of another assertion library quotes a record that this test has written to it. */
    private final Map<String, Boolean> quoted = new HashMap<>();

    private final Map<String, Boolean> included = new HashMap<>();

    Links(Facts facts, Failure failure) {
        this.facts = facts;
        this.account = facts.account;
        this.failure = failure;
        checked = failure.symptom.topic();
        existing = facts.partitions.stream().map(PartitionState::topic).collect(Collectors.toSet());
        offline = facts.partitions.stream()
                .filter(state -> state.leader().isEmpty())
                .map(PartitionState::topic)
                .collect(Collectors.toSet());
        for (Write write : account.writes()) {
            String topic = write.partition().topic();
            if (failure.testStart.isBefore(write.when())) {
                writers.computeIfAbsent(topic, first -> new HashSet<>()).add(write.clientId());
                if (!checked.isEmpty()
                        && !topic.equals(checked)
                        && facts.isOfApplication(topic)
                        && isChecked(write.records())) {
                    carriers.add(topic);
                    if (mayBeInput(write)) {
                        senders.add(write.clientId());
                    }
                }
            }
        }
        used.addAll(writers.keySet());
        failure.deliveries().forEach(sent -> used.add(sent.partition().topic()));
        account.positions()
                .keySet()
                .forEach(reader -> onFetch(reader.clientId(), reader.partition().topic()));
        facts.shareSteps()
                .forEach(step -> onFetch(step.clientId(), step.partition().topic()));
    }

    /** Returns false if a write may be output in the wrong topic: its topic has a similar name, or an application wrote it after a delivery. */
    private boolean mayBeInput(Write write) {
        return KnownNames.nearest(List.of(write.partition().topic()), checked) == null
                && (FixtureClients.includes(write.clientId())
                        || failure.deliveries().noneMatch(sent -> sent.when().isBefore(write.when())));
    }

    private void onFetch(String clientId, String topic) {
        fetched.computeIfAbsent(clientId, first -> new HashSet<>()).add(topic);
    }

    Closeness of(Cause cause) {
        Concern concern = cause.concern();
        if (concern.isLogged()) {
            return ofLogged(concern);
        }
        if (concern.topics().isEmpty()) {
            return concern.clients().isEmpty() ? Closeness.INPUT : closest(concern.clients(), this::ofClient);
        }
        if (concern.clients().isEmpty() || concern.topics().stream().anyMatch(this::includes)) {
            return ofTopics(cause);
        }
        // The client has asked for a topic in vain, so the test has not used that topic.
        boolean isMissing = Collections.disjoint(concern.topics(), existing);
        return isMissing || checked.isEmpty()
                ? closest(concern.clients(), id -> isMissing || !isConsumer(id) ? ofStray(id) : Closeness.NONE)
                : Closeness.NONE;
    }

    private static Closeness closest(Set<String> clients, Function<String, Closeness> link) {
        return clients.stream().map(link).min(Comparator.naturalOrder()).orElse(Closeness.NONE);
    }

    /** The application's own error says more than its results at the brokers, unless it is about another record. */
    private Closeness ofLogged(Concern concern) {
        if (!concern.topics().stream().allMatch(topic -> includes(topic) && failure.mayComeFromReadersOf(topic))) {
            return Closeness.NONE;
        }
        if (checked.isEmpty()) {
            return isIdentified(concern.records()) ? Closeness.RECORD : Closeness.INPUT;
        }
        boolean isOfOtherRecord = !senders.isEmpty() && !concern.records().isEmpty() && !isChecked(concern.records());
        return isOfOtherRecord ? Closeness.INPUT : Closeness.RECORD;
    }

    private Closeness ofTopics(Cause cause) {
        Concern concern = cause.concern();
        if (concern.topics().stream().noneMatch(this::includes)) {
            return Closeness.NONE;
        } else if (checked.isEmpty() ? isIdentified(concern.records()) : isChecked(concern.records())) {
            return Closeness.RECORD;
        } else if (cause.weight() == Cause.Weight.HARM
                && concern.topics().stream().allMatch(this::isDeadEnd)) {
            return Closeness.NONE;
        }
        // That nothing has happened in a topic is a result of whatever has gone wrong before it.
        boolean hasHappened =
                cause.weight() == Cause.Weight.HARM || !concern.records().isEmpty();
        return hasHappened && concern.topics().contains(checked) ? Closeness.TOPIC : Closeness.INPUT;
    }

    /**
     * Returns true for another topic that nobody reads while other input is read. Harm to its records cannot reach the checked topic,
     * or the records that the failure quotes.
     */
    private boolean isDeadEnd(String topic) {
        return account.hasAllWrites()
                && existing.contains(topic)
                && !failure.symptom.isAbout(topic)
                && !carriers.contains(topic)
                && !isRead(topic)
                && used.stream().anyMatch(other -> !other.equals(checked) && isRead(other))
                && (!checked.isEmpty()
                        || (!isQuoted(topic) && writers.keySet().stream().anyMatch(this::isQuoted)));
    }

    private boolean isQuoted(String topic) {
        return quoted.computeIfAbsent(
                topic,
                first -> account.writes().stream()
                        .filter(write ->
                                write.partition().topic().equals(topic) && failure.testStart.isBefore(write.when()))
                        .anyMatch(write -> isIdentified(write.records())));
    }

    private Closeness ofClient(String id) {
        Set<String> touched = new HashSet<>(account.client(id).topics());
        touched.addAll(fetched.getOrDefault(id, Set.of()));
        writers.forEach((topic, ids) -> {
            if (ids.contains(id)) {
                touched.add(topic);
            }
        });
        touched.removeIf(topic -> !existing.contains(topic) && !topic.equals(checked));
        if (touched.isEmpty() || (checked.isEmpty() && !isConsumer(id))) {
            return ofStray(id);
        }
        if (isConsumer(id)) {
            touched.removeIf(topic -> !failure.mayComeFromReadersOf(topic));
        }
        if (touched.contains(checked) || !Collections.disjoint(touched, carriers)) {
            return Closeness.CLIENT;
        }
        return touched.stream().anyMatch(this::includes) ? Closeness.INPUT : Closeness.NONE;
    }

    /** A client that has reached no topic is linked if the reader of some input, or the writer of the checked topic, is missing. */
    private Closeness ofStray(String id) {
        boolean isMissed = isConsumer(id)
                ? used.isEmpty()
                        || used.stream()
                                .anyMatch(topic -> includes(topic)
                                        && !isRead(topic)
                                        && facts.isOfApplication(topic)
                                        && failure.mayComeFromReadersOf(topic))
                : !writers.containsKey(checked);
        return isMissed ? Closeness.INPUT : Closeness.NONE;
    }

    /** A client that has only looked for its coordinator may be a transactional producer. */
    private boolean isConsumer(String id) {
        ClientProfile client = account.client(id);
        return !ClientCauses.mayProduce(client)
                && !ClientCauses.isAdmin(client)
                && !(client.topics().isEmpty() && client.groupId().isEmpty());
    }

    private boolean isRead(String topic) {
        return fetched.values().stream().anyMatch(topics -> topics.contains(topic));
    }

    private boolean isChecked(List<ReplicaRecord> records) {
        Set<String> values = failure.symptom.values();
        return !values.isEmpty()
                && records.stream()
                        .map(ReplicaRecords::exactValue)
                        .anyMatch(value -> value != null && values.contains(value));
    }

    /** Returns true if the failure of another assertion library quotes one of these records. */
    boolean isIdentified(List<ReplicaRecord> records) {
        return records.stream().limit(Diagnosis.MOST_EXAMINED).anyMatch(failure.symptom::identifies);
    }

    /** Returns true if a record that the assertion has missed or not expected was written to this other topic. */
    boolean carriesRecord(String topic) {
        return carriers.contains(topic);
    }

    /** Returns true for the checked topic, and for those that may be its input. */
    boolean includes(String topic) {
        return included.computeIfAbsent(topic, this::isCheckedOrInput);
    }

    private boolean isCheckedOrInput(String topic) {
        if (failure.symptom.isAbout(topic) || carriers.contains(topic) || used.isEmpty() || !account.hasAllWrites()) {
            return true;
        }
        return used.contains(topic) && (checked.isEmpty() || !isBeside(topic));
    }

    /** Returns true for a further output of the writers of the checked topic, and for other input than that with the record. */
    private boolean isBeside(String topic) {
        Set<String> ids = writers.getOrDefault(topic, Set.of());
        if (ids.isEmpty()) {
            return false;
        }
        if (writers.getOrDefault(checked, Set.of()).containsAll(ids) && !isRead(topic)) {
            return true;
        }
        // A consumer may join the record with those of another topic.
        return !senders.isEmpty()
                && ids.stream().allMatch(id -> senders.contains(id) || FixtureClients.includes(id))
                && fetched.values().stream()
                        .noneMatch(topics -> topics.contains(topic) && !Collections.disjoint(topics, carriers));
    }

    /** Returns true if the state of a topic's partitions can matter to the assertion. A topic without a leader cannot be used at all. */
    boolean concerns(String topic) {
        return checked.isEmpty()
                || includes(topic)
                || !facts.isOfApplication(topic)
                || (offline.contains(topic)
                        && account.clients().values().stream()
                                .anyMatch(client -> client.topics().contains(topic)));
    }

    /** Returns true if neither the failure nor a client that was active in this test has named the topic of a partition. */
    boolean isUntouched(PartitionState partition) {
        String topic = partition.topic();
        return account.hasAllWrites()
                && facts.isOfApplication(topic)
                && !used.contains(topic)
                && !failure.symptom.isAbout(topic)
                && !failure.symptom.names(partition.name())
                && account.clients().values().stream()
                        .noneMatch(client -> failure.testStart.isBefore(client.lastSeen())
                                && client.topics().contains(topic));
    }

    /** Returns false if the clients that the brokers have refused are known, and none of them is linked to the assertion. */
    boolean concernsRefusals() {
        List<ErrorSeen> refused = account.errors().stream()
                .filter(seen -> ClientCauses.isOfRights(seen.error()) && !facts.isInjected(seen))
                .toList();
        return refused.isEmpty()
                || refused.stream().anyMatch(seen -> of(ClientCauses.causeOf(facts, seen)) != Closeness.NONE);
    }
}
