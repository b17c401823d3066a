package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static io.tidemark.chaos.model.Transcript.arguments;

import io.tidemark.assertions.GroupAssert;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.ModelRecords.Outcome;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.chaos.model.Topics.Entry;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** What the assertions on the group of an application must say. */
final class GroupChecks {
    private GroupChecks() {}

    static Claims.About<GroupAssert> group(Trial trial, Claims claims, String id) {
        return claims.about("assertThat(cluster.group('" + id + "'))", () -> assertThat(trial.cluster.group(id)));
    }

    static void add(Trial trial, Claims claims, Application application) {
        var group = group(trial, claims, application.groupId());
        Reading reading = application.design.reading();
        group(trial, claims, "mistyped").passes("doesNotExist()", GroupAssert::doesNotExist);
        group(trial, claims, "mistyped").fails("hasNoLag()", GroupAssert::hasNoLag);
        if (reading == Reading.ASSIGN && application.committed.isEmpty()) {
            return;
        }
        if (!application.wasDisturbed && application.current != null) {
            members(group, application, application.current);
        }
        if (reading == Reading.SHARE) {
            if (!application.wasDisturbed && application.current != null) {
                deliveries(group, application, trial.pick(application.partitions()));
                acknowledgements(trial, application);
            }
        } else if (application.knowsOffsets && (!application.committed.isEmpty() || application.isSteady)) {
            offsets(group, application, trial.pick(application.partitions()));
            lag(trial, group, application);
        }
    }

    /** Checks each share group whose member has records in hand, which is too rare a state to leave it to chance. */
    static void checkLocks(Trial trial) {
        for (Application application : trial.applications.all()) {
            if (application.design.reading() == Reading.SHARE
                    && !application.wasDisturbed
                    && application.current != null
                    && !application.current.inHand.isEmpty()) {
                Entry held = application.current.inHand.get(0);
                Claims claims = new Claims(trial);
                deliveries(
                        group(trial, claims, application.groupId()),
                        application,
                        new TopicPartition(held.topic(), held.partition()));
                claims.check();
            }
        }
    }

    /** The members accept each record that they finish. These claims draw nothing, so that the seeds keep their sequences. */
    private static void acknowledgements(Trial trial, Application application) {
        Claims claims = new Claims(trial);
        var group = group(trial, claims, application.groupId());
        List<Entry> unfinished = application.uncommitted();
        for (Entry record : application.polled.stream().distinct().limit(2).toList()) {
            String topic = record.topic();
            int number = record.partition();
            long offset = record.offset();
            String where = "(" + arguments(List.of(topic, number, offset)) + ")";
            if (application.processed.contains(record) != unfinished.contains(record)) {
                group.passesIf(
                        application.processed.contains(record),
                        "hasAccepted" + where,
                        it -> it.hasAccepted(topic, number, offset));
            }
            group.fails("hasRejected" + where, it -> it.hasRejected(topic, number, offset));
            if (application.starts == 1) {
                group.fails("hasReleased" + where, it -> it.hasReleased(topic, number, offset));
            }
        }
        claims.checkInOrder();
    }

    private static void members(Claims.About<GroupAssert> group, Application application, Instance member) {
        Reading reading = application.design.reading();
        boolean isMember = reading != Reading.ASSIGN;
        String type = reading == Reading.CONSUMER ? "consumer" : reading == Reading.SHARE ? "share" : "classic";
        for (String each : List.of("classic", "consumer", "share")) {
            group.passesIf(each.equals(type), "hasType('" + each + "')", it -> it.hasType(each));
        }
        group.fails("doesNotExist()", GroupAssert::doesNotExist);
        group.passesOnlyFor(isMember ? 1 : 0, "hasMembers", GroupAssert::hasMembers);
        group.passesIf(isMember, "hasState('Stable')", it -> it.hasState("Stable"));
        group.passesIf(!isMember, "hasState('Empty')", it -> it.hasState("Empty"));
        List<String> names =
                application.partitions().stream().map(Object::toString).toList();
        String[] all = names.toArray(String[]::new);
        group.passesIf(isMember, "hasAssigned(" + arguments(names) + ")", it -> it.hasAssigned(all));
        group.passesIf(!isMember, "hasAssigned()", it -> it.hasAssigned());
        group.passesIf(
                isMember,
                "hasAssignedTo(" + member.name + ".consumerId, " + arguments(names) + ")",
                it -> it.hasAssignedTo(member.consumerId, all));
        group.fails("hasAssignedTo('nobody', " + arguments(names) + ")", it -> it.hasAssignedTo("nobody", all));
        group.passesIf(reading == Reading.CLASSIC, "hasAssignor('range')", it -> it.hasAssignor("range"));
        if (reading == Reading.CLASSIC) {
            group.passesOnlyFor(
                    ((OffsetSource) member.source).generation(), "hasGeneration", GroupAssert::hasGeneration);
        }
    }

    private static void offsets(Claims.About<GroupAssert> group, Application application, TopicPartition partition) {
        String topic = partition.topic();
        int number = partition.partition();
        String where = arguments(List.of(topic, number));
        Long offset = application.committed.get(partition);
        group.passesIf(offset == null, "hasNotCommitted(" + where + ")", it -> it.hasNotCommitted(topic, number));
        if (offset == null) {
            group.fails("hasCommitted(" + where + ", 0)", it -> it.hasCommitted(topic, number, 0));
        } else {
            group.passesOnlyFor(offset, "hasCommitted", where, (it, n) -> it.hasCommitted(topic, number, n));
        }
        if ((offset != null || application.isSurelyMember()) && !mayGoBack(application, partition)) {
            group.passesOnlyFor(lagIn(application, partition), "hasLag", where, (it, n) -> it.hasLag(topic, number, n));
        }
    }

    private static void lag(Trial trial, Claims.About<GroupAssert> group, Application application) {
        long lag = application.partitions().stream()
                .mapToLong(partition -> lagIn(application, partition))
                .sum();
        if (application.partitions().stream().anyMatch(partition -> mayGoBack(application, partition))) {
            if (lag > 0) {
                group.fails("hasNoLag()", GroupAssert::hasNoLag);
            }
        } else if (application.committed.keySet().containsAll(application.partitions())) {
            group.passesOnlyFor(lag, "hasLag", (it, records) -> it.hasLag(records));
            group.passesIf(lag == 0, "hasNoLag()", GroupAssert::hasNoLag);
        } else if (application.isSurelyMember()) {
            if (lag == 0) {
                group.passes("hasNoLag()", GroupAssert::hasNoLag);
            } else {
                group.fails("hasNoLag()", it -> {
                    if (application.committed.isEmpty()) {
                        trial.traps.add(Trap.LAG_WITHOUT_COMMIT);
                    }
                    it.hasNoLag();
                });
            }
        }
    }

    /** Returns true if a truncation has put unfinished records below the commit. They add to the lag if a consumer goes back to them. */
    private static boolean mayGoBack(Application application, TopicPartition partition) {
        return application.wasDisturbed
                && application.uncommitted().stream()
                        .anyMatch(record -> new TopicPartition(record.topic(), record.partition()).equals(partition)
                                && record.offset() < application.committed.getOrDefault(partition, 0L));
    }

    private static long lagIn(Application application, TopicPartition partition) {
        return logOf(application, partition).stream()
                .filter(written -> written.offset() >= application.committed.getOrDefault(partition, 0L)
                        && !written.is(Outcome.ABORTED))
                .count();
    }

    private static List<Written> logOf(Application application, TopicPartition partition) {
        return application.topics.log(partition.topic()).of(partition.partition());
    }

    private static void deliveries(Claims.About<GroupAssert> group, Application application, TopicPartition partition) {
        List<Entry> unfinished = application.uncommitted();
        List<Written> log = logOf(application, partition);
        // Markers take offsets, and a share group finishes them only when it fetches them.
        if (application.partitions().stream()
                .flatMap(each -> logOf(application, each).stream())
                .anyMatch(written -> written.transaction() != null)) {
            return;
        }
        if (unfinished.isEmpty()) {
            group.passes("hasNoLag()", GroupAssert::hasNoLag);
        } else {
            group.fails("hasNoLag()", GroupAssert::hasNoLag);
        }
        String topic = partition.topic();
        int number = partition.partition();
        String where = arguments(List.of(topic, number));
        List<Entry> records =
                log.stream().map(written -> Entry.of(topic, written)).toList();
        if (records.stream().noneMatch(application.polled::contains)) {
            return;
        }
        List<Entry> open = records.stream().filter(unfinished::contains).toList();
        long start = open.isEmpty() ? records.size() : open.get(0).offset();
        group.passesOnlyFor(start, "hasStartOffset", where, (it, offset) -> it.hasStartOffset(topic, number, offset));
        group.passesOnlyFor(open.size(), "hasLag", where, (it, count) -> it.hasLag(topic, number, count));
        // The client acquires records in the background, so the locks are known only if it has been given all.
        Instance member = application.current;
        if (open.stream().allMatch(record -> member.inHand.contains(record) || member.worked.contains(record))) {
            long[] offsets = open.stream().mapToLong(Entry::offset).toArray();
            String listed = open.stream().map(record -> ", " + record.offset()).reduce("", String::concat);
            group.passes("hasAcquired(" + where + listed + ")", it -> it.hasAcquired(topic, number, offsets));
            group.passesIf(open.isEmpty(), "hasAcquired(" + where + ")", it -> it.hasAcquired(topic, number));
            if (!open.isEmpty() && application.starts == 1) {
                group.passesOnlyFor(
                        Collections.frequency(application.polled, open.get(0)),
                        "hasDeliveryCount",
                        where + ", " + start,
                        (it, count) -> it.hasDeliveryCount(topic, number, start, count));
            }
        }
    }
}
