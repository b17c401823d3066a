package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.clients.calls.ObservedProducer;
import io.tidemark.internal.clients.calls.ObservedProducer.Site;
import io.tidemark.internal.clients.calls.Send;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.settings.Incident;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names the clients of one cluster as rows of the report. Clients with one name get each incident once in a run, so the name has what
 * decides their fate: their settings, and the number of brokers. Thread-safe.
 */
final class ClientRows {
    final When start;

    private final Subjects subjects;
    private final String ofBrokers;
    private final Map<Target, String> names = new ConcurrentHashMap<>();

    ClientRows(Cluster cluster, When start) {
        int brokers = cluster.brokers().size();
        this.subjects = Subjects.of(cluster);
        this.start = start;
        this.ofBrokers = brokers == 1 ? "" : ", " + brokers + " brokers";
    }

    /** Returns the writers and readers that have a row, and have worked since the start. */
    List<Target> targetsIn(Account account) {
        Stream<Delivery> shared = account.clients().values().stream()
                .flatMap(client -> client.shareSteps().stream())
                .filter(step -> step.type() == ShareStep.Type.ACQUIRED)
                .map(ShareStep::asDelivery);
        return Stream.<Target>concat(
                        account.writes().stream()
                                .filter(write -> start.isBefore(write.when()))
                                .map(Target.Writer::of),
                        Stream.concat(account.deliveries().stream(), shared)
                                .filter(delivery -> start.isBefore(delivery.when()))
                                .map(delivery -> new Target.Reader(delivery.clientId(), delivery.groupId(), "")))
                .distinct()
                .filter(this::hasRow)
                .toList();
    }

    boolean isOfThisTest(Send send) {
        return send.startNanos() - start.nanos() > 0;
    }

    /** Returns nothing for what only the test uses, and for a consumer without a group. */
    Optional<String> rowOf(Target target) {
        return hasRow(target) ? Optional.of(names.computeIfAbsent(target, this::nameOf)) : Optional.empty();
    }

    private boolean hasRow(Target target) {
        String id = target.clientId();
        return switch (target) {
            case Target.Writer writer -> !subjects.isOfTest(id, writer.topic(), start);
            case Target.Reader reader when reader.groupId().isEmpty() -> false;
            case Target.Reader reader when reader.transactionalId().isEmpty() -> !subjects.isConsumerOfTest(id);
            case Target.Reader _ -> !isLastSendOfTest(id, _ -> true);
        };
    }

    /** Returns true if a write is input of the test, which may use a producer and a topic of the application. */
    boolean isInput(Target target) {
        return target instanceof Target.Writer writer
                && isLastSendOfTest(writer.clientId(), sender -> sender.topic.equals(writer.topic()));
    }

    private boolean isLastSendOfTest(String id, Predicate<Site> which) {
        return subjects.sendersOf(id, start).stream()
                .filter(which)
                .findFirst()
                .map(sender -> subjects.isOfTest(id, sender))
                .orElseGet(() -> subjects.isProducerOfTest(id));
    }

    private String nameOf(Target target) {
        String name = switch (target) {
            case Target.Reader reader -> "group " + Subjects.stable(reader.groupId());
            case Target.Writer writer -> subjects.ownerOfProducer(writer.clientId()) + settingsOf(writer);
        };
        return Secrets.KNOWN.hide(name + ofBrokers).replaceAll("\\p{Cc}+", " ");
    }

    private String settingsOf(Target.Writer writer) {
        String retries = observed(writer)
                .filter(producer -> producer.retries() < Integer.MAX_VALUE)
                .map(producer -> ", retries=" + producer.retries())
                .orElse("");
        if (writer.acks() >= 0) {
            return ", acks=" + writer.acks() + retries;
        }
        if (!writer.transactionalId().isEmpty()) {
            return ", transactional" + retries;
        }
        return (writer.isIdempotent() ? "" : ", not idempotent") + retries;
    }

    /** Returns false if an incident cannot happen to a client. Only a retry without idempotence can be overtaken. */
    boolean canMeet(Target target, Incident incident) {
        return target.canMeet(incident)
                && (incident != Incident.REORDERED
                        || (target instanceof Target.Writer writer
                                && !writer.isIdempotent()
                                && observed(writer)
                                        .filter(producer -> producer.retries() == 0 || producer.maxInFlight() == 1)
                                        .isEmpty()));
    }

    Optional<ObservedProducer> observed(Target target) {
        return subjects.observedProducers(target.clientId()).stream().findFirst();
    }

    /** Returns the name under which the report joins the findings about a client. */
    String subjectOf(Target target) {
        return target instanceof Target.Reader reader
                ? subjects.consumer(reader.clientId(), reader.groupId(), "")
                : subjects.producer(target.clientId(), false);
    }
}
