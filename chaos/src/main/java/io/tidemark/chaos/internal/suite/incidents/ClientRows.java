package io.tidemark.chaos.internal.suite.incidents;

import io.tidemark.Cluster;
import io.tidemark.internal.audit.Target;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.content.secrets.Secrets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names the clients of one cluster as rows of the report. Clients with one name get each incident once in a run, so the name has what
 * decides their fate: the settings that their requests show, and the number of brokers. Thread-safe.
 */
final class ClientRows {
    private final Subjects subjects;
    private final String ofBrokers;
    private final Map<Target, Optional<String>> owners = new ConcurrentHashMap<>();

    ClientRows(Cluster cluster) {
        int brokers = cluster.brokers().size();
        this.subjects = Subjects.of(cluster);
        this.ofBrokers = brokers == 1 ? "" : ", " + brokers + " brokers";
    }

    /** Returns nothing for a client of the test itself, and for a consumer without a group. */
    Optional<String> rowOf(Target target) {
        return rowOf(
                target, target instanceof Target.Writer writer ? writer.topic() : ((Target.Reader) target).groupId());
    }

    /** Returns the row without its topic or group, which a test may name anew in each run. */
    Optional<String> kindOf(Target target) {
        return rowOf(target, "*");
    }

    private Optional<String> rowOf(Target target, String name) {
        return owners.computeIfAbsent(target, this::ownerOf)
                .map(owner -> Secrets.KNOWN
                        .hide(owner + Subjects.stable(name) + settingsOf(target) + ofBrokers)
                        .replaceAll("\\p{Cc}+", " "));
    }

    private Optional<String> ownerOf(Target target) {
        String id = target.clientId();
        if (target instanceof Target.Reader reader) {
            boolean isOfTest =
                    reader.transactionalId().isEmpty() ? subjects.isConsumerOfTest(id) : subjects.isProducerOfTest(id);
            return isOfTest || reader.groupId().isEmpty() ? Optional.empty() : Optional.of("group ");
        }
        return subjects.isProducerOfTest(id)
                ? Optional.empty()
                : Optional.of(subjects.ownerOfProducer(id).replaceFirst("(-\\*)?-StreamThread-.*", "") + " to ");
    }

    private static String settingsOf(Target target) {
        if (!(target instanceof Target.Writer writer)) {
            return "";
        }
        if (writer.acks() >= 0) {
            return ", acks=" + writer.acks();
        }
        if (!writer.transactionalId().isEmpty()) {
            return ", transactional";
        }
        return writer.isIdempotent() ? "" : ", not idempotent";
    }

    /** Returns the name under which the report joins the findings about a client. */
    String subjectOf(Target target) {
        return target instanceof Target.Reader reader
                ? subjects.consumer(reader.clientId(), reader.groupId(), "")
                : subjects.producer(target.clientId());
    }
}
