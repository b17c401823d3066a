package io.tidemark.chaos.model;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.assertions.GroupAssert;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.state.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.Consumer;

/** Commits, and faults of groups and coordinators. */
final class GroupCalls {
    private GroupCalls() {}

    static void commit(Trial trial) {
        List<Written> log = trial.model.records.of(0);
        long offset = log.isEmpty() ? 0 : trial.pick(log).offset() + trial.below(2);
        trial.call("Wire.commit(cluster, " + offset + ")", () -> Wire.commit(trial.cluster, offset));
        trial.model.records.committedOffset = OptionalLong.of(offset);
    }

    static void disturbCoordinator(Trial trial) {
        IntSupplier coordinator;
        ChaosCall kill;
        ChaosCall move;
        if (trial.below(2) == 0) {
            commit(trial);
            coordinator =
                    () -> trial.cluster.groups().coordinatorPartition("billing").leader();
            kill = new ChaosCall(
                    "group('billing').killCoordinator()",
                    chaos -> chaos.group("billing").killCoordinator());
            move = new ChaosCall(
                    "group('billing').moveCoordinator()",
                    chaos -> chaos.group("billing").moveCoordinator());
        } else {
            String id = TransactionCalls.anyOpen(trial).id;
            coordinator = () -> trial.cluster.transaction(id).coordinator();
            kill = new ChaosCall(
                    "transaction('" + id + "').killCoordinator()",
                    chaos -> chaos.transaction(id).killCoordinator());
            move = new ChaosCall(
                    "transaction('" + id + "').moveCoordinator()",
                    chaos -> chaos.transaction(id).moveCoordinator());
        }
        int former = coordinator.getAsInt();
        if (trial.shape.brokers() == 1 || trial.below(2) == 0) {
            trial.oneOf(kill);
            NodeCalls.down(trial, former, NodeState.KILLED);
        } else {
            trial.underFault(Overlaps.SEPARATE_CONTROLLERS, () -> trial.oneOf(move));
            assertThat(coordinator.getAsInt()).as("the coordinator").isNotEqualTo(former);
        }
    }

    /** Lets a consumer join, and checks that it rejoins after a fault. */
    static void disturbMember(Trial trial) {
        if (!trial.model.hasLongSessions()) {
            return;
        }
        String id = trial.newName("app");
        try (var member =
                trial.get("var %s = GroupCalls.join(cluster, '%s')".formatted(id, id), () -> join(trial.cluster, id))) {
            Claims claims = new Claims(trial);
            var group =
                    claims.about("assertThat(cluster.group('" + id + "'))", () -> assertThat(trial.cluster.group(id)));
            group.passesOnlyFor(1, "hasMembers", GroupAssert::hasMembers);
            group.passes("hasAssigned('probe-0')", it -> it.hasAssigned("probe-0"));
            group.fails("hasAssigned('orders-0')", it -> it.hasAssigned("orders-0"));
            claims.check();
            int generation = member.groupMetadata().generationId();
            trial.oneOf(
                    new ChaosCall(
                            "group('%s').rebalance()".formatted(id),
                            chaos -> chaos.group(id).rebalance()),
                    new ChaosCall(
                            "group('%s').fenceMember('%s')".formatted(id, id),
                            chaos -> chaos.group(id).fenceMember(id)),
                    new ChaosCall(
                            "group('%s').expireMember('%s')".formatted(id, id),
                            chaos -> chaos.group(id).expireMember(id)));
            trial.call("GroupCalls.pollBeyond(" + id + ", " + generation + ")", () -> pollBeyond(member, generation));
            trial.transcript.add(id + ".close()");
        }
    }

    static Consumer<String, String> join(Cluster cluster, String id) {
        Consumer<String, String> member = cluster.clients()
                .consumer(
                        String.class,
                        String.class,
                        Map.of(
                                "group.id",
                                id,
                                "client.id",
                                id,
                                "group.protocol",
                                "classic",
                                "enable.auto.commit",
                                "false",
                                "heartbeat.interval.ms",
                                "50",
                                "fetch.max.wait.ms",
                                "20"));
        member.subscribe(List.of("probe"));
        pollBeyond(member, 0);
        return member;
    }

    static void pollBeyond(Consumer<String, String> member, int generation) {
        Wire.until("the next generation", () -> {
            member.poll(Duration.ofMillis(10));
            return member.groupMetadata().generationId() > generation
                    && !member.assignment().isEmpty();
        });
    }
}
