package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.requests.ClientFault;
import io.tidemark.requests.RequestFault;
import io.tidemark.requests.RequestRule;
import io.tidemark.spi.TestRun;
import io.tidemark.state.GroupState;
import io.tidemark.waiting.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/** One run of a test in which one request of the application has a fault, and the application goes on. */
final class FaultRun implements TestRun {
    private static final long LOOK_MS = 2;

    private final ClientFault type;
    private final ApiKey apiKey;
    private final int number;
    private final ExpectedResult expected;

    /** @param number counts the requests to this API, from 1 */
    FaultRun(ClientFault type, ApiKey apiKey, int number, ExpectedResult expected) {
        this.type = type;
        this.apiKey = apiKey;
        this.number = number;
        this.expected = expected;
    }

    @Override
    public String name() {
        return type + " at " + apiKey + " " + number;
    }

    @Override
    public String play(List<?> arguments, Body test) throws Throwable {
        TestedApplication application = TestedApplication.in(arguments);
        Cluster cluster = application.cluster();
        AtomicBoolean isOver = new AtomicBoolean();
        RequestFault fault = declare(cluster.requests()
                .on(apiKey)
                .fromClient(expected.settings().clientId() + "*")
                .onNumber(number));
        CompletableFuture<Void> action =
                CompletableFuture.runAsync(() -> act(cluster, fault, isOver), KillRun::inThread);
        try (application) {
            test.run();
            expected.awaitWork(cluster, group -> true, () -> false);
        } catch (Throwable failure) {
            throw fault.triggerCount() == 0 ? failure : ExpectedResult.explained(name(), failure);
        } finally {
            isOver.set(true);
            fault.heal();
        }
        requireDone(action);
        if (fault.triggerCount() == 0) {
            return "The application did not send " + apiKey + " " + number + " in this run";
        }
        expected.requireSameRecords(name(), cluster);
        return "";
    }

    /** Fails if the groups could not be changed, for example because the cluster has only one broker. */
    private void requireDone(CompletableFuture<Void> action) throws InterruptedException {
        try {
            action.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("Cannot cause [" + name() + "]: " + e.getMessage(), e);
        }
    }

    private RequestFault declare(RequestRule rule) {
        return switch (type) {
            case LOSE_ANSWER -> rule.loseAnswer();
            case RETRIABLE_ERROR ->
                rule.answer(
                        apiKey == ApiKey.PRODUCE
                                ? ErrorCode.NOT_ENOUGH_REPLICAS
                                : ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
            case REBALANCE, MOVE_COORDINATOR -> rule.hold();
            case KILL -> throw new IllegalArgumentException("A kill is not a fault of a request");
        };
    }

    /** Changes the groups of the application while its request is held, and then lets the request continue. */
    private void act(Cluster cluster, RequestFault held, AtomicBoolean isOver) {
        if (type != ClientFault.REBALANCE && type != ClientFault.MOVE_COORDINATOR) {
            return;
        }
        try {
            Wait.withoutLimit(name())
                    .every(Duration.ofMillis(LOOK_MS))
                    .untilInterruptibly(() -> held.triggerCount() > 0 || isOver.get());
            if (!isOver.get()) {
                groupsOf(cluster).forEach(group -> change(cluster, group));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            held.heal();
        }
    }

    private List<GroupState> groupsOf(Cluster cluster) {
        List<GroupState> groups = new ArrayList<>();
        for (String groupId : cluster.groupIds()) {
            cluster.group(groupId)
                    .snapshotIfPresent()
                    .filter(group -> group.members().stream().anyMatch(this::isOfClient))
                    .ifPresent(groups::add);
        }
        return groups;
    }

    private boolean isOfClient(GroupState.Member member) {
        return member.clientId().startsWith(expected.settings().clientId());
    }

    private void change(Cluster cluster, GroupState group) {
        if (type == ClientFault.MOVE_COORDINATOR) {
            cluster.groups().moveCoordinator(group.groupId());
            return;
        }
        group.members().stream()
                .filter(this::isOfClient)
                .map(GroupState.Member::clientId)
                .distinct()
                .forEach(clientId -> cluster.groups().expireMember(group.groupId(), clientId));
    }
}
