package io.tidemark.chaos.internal.suite.effects;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.internal.audit.origins.Application;
import io.tidemark.internal.clients.calls.Role;
import io.tidemark.internal.nodes.account.Account;
import io.tidemark.internal.nodes.account.ClientProfile;
import io.tidemark.internal.nodes.account.Delivery;
import io.tidemark.internal.nodes.account.ShareStep;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.nodes.account.Write;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Says which deliveries of a test {@link Redeliveries} does not repeat, so that their silence is not taken for a pass. */
final class Gaps {
    private Gaps() {}

    static Stream<String> consumers(Account account, When start, Application application) {
        Stream<String> shared = account.clients().values().stream()
                .filter(client ->
                        client.hasSent(ApiKey.SHARE_GROUP_HEARTBEAT) && application.roleOf(client.id()) != Role.TEST)
                .filter(client -> start.isBefore(client.lastSeen())
                        || account.writes().stream()
                                .anyMatch(write -> start.isBefore(write.when())
                                        && client.topics()
                                                .contains(write.partition().topic())))
                .map(ClientProfile::groupId)
                .distinct()
                .map(groupId -> ofShareGroup(account, start, groupId));
        boolean hasDropped = !account.hasAllReads()
                && account.deliveries().stream().allMatch(delivery -> start.isBefore(delivery.when()));
        return hasDropped
                ? Stream.concat(
                        shared,
                        Stream.of("The test has more deliveries than Tidemark keeps. Only the newest were judged."))
                : shared;
    }

    /** Tidemark repeats no delivery to a share group, but an incident, a release or the end of a lock does. */
    private static String ofShareGroup(Account account, When start, String groupId) {
        Set<List<Object>> once = new HashSet<>();
        Set<List<Object>> again = new HashSet<>();
        account.clients().values().stream()
                .flatMap(client -> client.shareSteps().stream())
                .filter(step -> step.type() == ShareStep.Type.ACQUIRED
                        && step.groupId().equals(groupId)
                        && start.isBefore(step.when()))
                .forEach(step -> LongStream.range(step.fromOffset(), step.endOffset())
                        .mapToObj(offset -> List.<Object>of(step.partition(), offset))
                        .filter(record -> !once.add(record) || step.deliveryCount() > 1)
                        .forEach(again::add));
        return "The effects of a repeated delivery to share group [" + groupId + "] were not compared"
                + (again.isEmpty()
                        ? ": Tidemark repeats none to a share group."
                        : ", although it has got " + again.size() + (again.size() == 1 ? " record" : " records")
                                + " more than once.");
    }

    /** An earlier record cannot come again alone, and not at all after its own commit has succeeded. */
    static Optional<String> earlierRecords(Account account, When start, Delivery last, long lastOffset) {
        Map<TopicPartition, Long> fromOffsets = account.deliveries().stream()
                .filter(each -> start.isBefore(each.when())
                        && each.groupId().equals(last.groupId())
                        && each.partition().topic().equals(last.partition().topic()))
                .collect(Collectors.toMap(Delivery::partition, Delivery::fromOffset, Math::min));
        boolean areSeveral = account.writes().stream()
                        .filter(write -> write.isAcknowledged()
                                && write.baseOffset() + write.batch().recordCount()
                                        > fromOffsets.getOrDefault(write.partition(), Long.MAX_VALUE))
                        .flatMap(Gaps::valuesOf)
                        .distinct()
                        .limit(2)
                        .count()
                > 1;
        // The account lacks the writes of a saved folder.
        long firstOffset = fromOffsets.getOrDefault(last.partition(), lastOffset);
        boolean areUnknown = firstOffset < lastOffset
                && account.writes().stream()
                        .noneMatch(write -> write.isAcknowledged()
                                && write.partition().equals(last.partition())
                                && write.baseOffset() <= firstOffset);
        return areSeveral || areUnknown
                ? Optional.of("Only the last record of " + last.partition().topic() + " came again to group ["
                        + last.groupId() + "]. The earlier ones may have other effects.")
                : Optional.empty();
    }

    /** A value that the account lacks differs from all others. */
    private static Stream<Object> valuesOf(Write write) {
        return Stream.concat(
                        write.records().stream()
                                .map(record ->
                                        Optional.ofNullable(record.value()).map(ByteBuffer::wrap)),
                        Stream.generate(Object::new))
                .limit(write.batch().recordCount());
    }
}
