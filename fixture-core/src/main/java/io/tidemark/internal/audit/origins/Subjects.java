package io.tidemark.internal.audit.origins;

import io.tidemark.Cluster;
import io.tidemark.ClusterInternals;
import io.tidemark.internal.audit.origins.Application.Role;
import io.tidemark.internal.support.names.FixtureClients;
import io.tidemark.internal.support.text.Uuids;
import java.util.regex.Pattern;

/**
 * Names the listener or the producer that a finding is about. The name is the same in all tests and on all clusters, so that a
 * report can show each of them once. Thread-safe.
 */
public final class Subjects {
    private static final Pattern GENERATED = Pattern.compile(Uuids.FORM + "|[0-9a-f]{8,}");

    private final Cluster cluster;
    private final ClientOrigins origins;

    private Subjects(Cluster cluster) {
        this.cluster = cluster;
        this.origins = ClientOrigins.during(cluster);
    }

    /** The first call for a cluster begins to note where clients are created, so it should come before they are. */
    public static Subjects of(Cluster cluster) {
        return ClusterInternals.attached(cluster, Subjects.class, () -> new Subjects(cluster));
    }

    /** Returns for example {@code The listener shop.Billing.onOrder}. */
    public String consumer(String clientId, String groupId, String topic) {
        return Application.of(cluster)
                .listenerOf(clientId)
                .map(name -> "The listener " + name)
                .orElseGet(() -> {
                    // Each test may create the consumer of the same listener in another method.
                    Origin origin = origins.of(clientId);
                    String place = origin.role() == Role.APPLICATION ? origin.place() : "";
                    return "The consumer" + (topic.isEmpty() ? "" : " of " + stable(topic)) + " in group ["
                            + stable(groupId) + "]" + (place.isEmpty() ? "" : ", " + place);
                });
    }

    /** Returns for example {@code The producer created in shop.Audit.open}. */
    public String producer(String clientId) {
        Origin origin = originOfProducer(clientId);
        return (origin.role() == Role.TEST ? "The test's producer " : "The producer ")
                + (origin.place().isEmpty() ? "[" + withoutNumber(clientId) + "]" : origin.place());
    }

    /** Returns the short name of a producer: the class that creates it, its bean, or its client id. */
    public String ownerOfProducer(String clientId) {
        String owner = originOfProducer(clientId).owner();
        return owner.isEmpty() ? withoutNumber(clientId) : owner;
    }

    private static String withoutNumber(String clientId) {
        return stable(clientId).replaceAll("-\\d+(?=-|$)", "-*");
    }

    public boolean isProducerOfTest(String clientId) {
        return originOfProducer(clientId).role() == Role.TEST;
    }

    public boolean isConsumerOfTest(String clientId) {
        Application application = Application.of(cluster);
        Role role = application.isListening(clientId)
                ? application.roleOf(clientId)
                : origins.of(clientId).role();
        return role == Role.TEST || FixtureClients.includes(clientId);
    }

    /** A framework is asked first: it may create the application's producer only when the test sends the first record. */
    private Origin originOfProducer(String clientId) {
        if (FixtureClients.includes(clientId)) {
            return Origin.FIXTURE;
        }
        return Application.of(cluster).producerOf(clientId).orElseGet(() -> origins.of(clientId));
    }

    /** Replaces what a test generates anew each time, such as a UUID, with an asterisk. */
    public static String stable(String name) {
        return GENERATED.matcher(name).replaceAll("*");
    }
}
