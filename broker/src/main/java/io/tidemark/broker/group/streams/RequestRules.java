package io.tidemark.broker.group.streams;

import io.tidemark.broker.group.assignment.AssignedMember;
import io.tidemark.broker.group.shared.Rejection;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.KeyValue;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.tidemark.broker.protocol.message.StreamsGroupHeartbeatRequest.Topology;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The rules for the fields of a StreamsGroupHeartbeat request, which hold for every group. */
final class RequestRules {
    private static final int LEAVE_EPOCH = -1;

    private static final List<Rule<StreamsGroupHeartbeatRequest>> FIELDS = List.of(
            invalid("GroupId is empty", request -> request.groupId().isBlank()),
            invalid(
                    "MemberId is empty; the client has to create an id",
                    request -> request.memberId().isBlank()),
            invalid("InstanceId is empty; expected null or an id", request -> isBlank(request.instanceId())),
            invalid("RackId is empty; expected null or a rack", request -> isBlank(request.rackId())),
            invalid(
                    "MemberEpoch is below -2; expected the epoch of the last response, 0 to join, or -1 or -2 to leave",
                    request -> request.memberEpoch() < AssignedMember.AWAY),
            invalid(
                    "MemberEpoch is -2, but only a member with an InstanceId can leave for a while",
                    request -> request.memberEpoch() == AssignedMember.AWAY && request.instanceId() == null),
            invalid(
                    "Only some of ActiveTasks, StandbyTasks and WarmupTasks are set; expected all or none",
                    request -> (request.activeTasks() == null) != (request.standbyTasks() == null)
                            || (request.activeTasks() == null) != (request.warmupTasks() == null)),
            invalid(
                    "ClientTags has the same key twice",
                    request -> hasDuplicates(request.clientTags(), KeyValue::key)));

    private static final List<Rule<StreamsGroupHeartbeatRequest>> JOIN = List.of(
            invalid(
                    "RebalanceTimeoutMs is not set, but the member joins",
                    request -> request.rebalanceTimeoutMs() == -1),
            invalid("Topology is not set, but the member joins", request -> request.topology() == null),
            invalid(
                    "The member joins and reports tasks; expected that it has given up all of them",
                    request -> hasTasks(request.activeTasks())
                            || hasTasks(request.standbyTasks())
                            || hasTasks(request.warmupTasks())));

    private static final List<Rule<StreamsGroupHeartbeatRequest>> MEMBER = List.of(invalid(
            "Topology is set, but only a member that joins may send it", request -> request.topology() != null));

    private static final List<Rule<Topology>> TOPOLOGY = List.of(
            new Rule<>(
                    ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    "A changelog topic has a number of partitions; expected 0, because the number follows from the tasks",
                    topology -> topology.subtopologies().stream()
                            .flatMap(part -> part.stateChangelogTopics().stream())
                            .anyMatch(topic -> topic.partitions() != 0)),
            invalid("The topology has a negative epoch", topology -> topology.epoch() < 0),
            new Rule<>(
                    ErrorCode.STREAMS_INVALID_TOPOLOGY,
                    "Two subtopologies have the same id",
                    topology -> hasDuplicates(topology.subtopologies(), Subtopology::subtopologyId)),
            invalid(
                    "A subtopology reads topics by a regular expression, which streams groups do not support yet",
                    topology -> topology.subtopologies().stream()
                            .anyMatch(part -> !part.sourceTopicRegex().isEmpty())));

    private RequestRules() {}

    /** @param isBroken tells whether a request breaks this rule */
    private record Rule<T>(ErrorCode error, String fault, Predicate<T> isBroken) {
        static <T> void check(List<Rule<T>> rules, T checked) {
            for (Rule<T> rule : rules) {
                if (rule.isBroken.test(checked)) {
                    throw new Rejection(rule.error, "The request is invalid. " + rule.fault + ".");
                }
            }
        }
    }

    private static <T> Rule<T> invalid(String fault, Predicate<T> isBroken) {
        return new Rule<>(ErrorCode.INVALID_REQUEST, fault, isBroken);
    }

    /** @throws Rejection if the request breaks a rule */
    static void check(StreamsGroupHeartbeatRequest request) {
        Rule.check(FIELDS, request);
        boolean joins = request.memberEpoch() == MemberProfile.JOIN_EPOCH;
        Rule.check(joins ? JOIN : MEMBER, request);
        Topology topology = request.topology();
        if (topology != null) {
            Rule.check(TOPOLOGY, topology);
        }
    }

    static boolean leaves(StreamsGroupHeartbeatRequest request) {
        return request.memberEpoch() == LEAVE_EPOCH || request.memberEpoch() == AssignedMember.AWAY;
    }

    private static boolean isBlank(@Nullable String text) {
        return text != null && text.isBlank();
    }

    private static boolean hasTasks(@Nullable Collection<?> tasks) {
        return tasks != null && !tasks.isEmpty();
    }

    private static <T> boolean hasDuplicates(@Nullable List<T> elements, Function<T, String> key) {
        return elements != null && elements.stream().map(key).distinct().count() < elements.size();
    }
}
