package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.chaos.internal.engine.injection.Reactions.Reaction;
import io.tidemark.chaos.internal.engine.injection.RebalanceSequence.Work;
import io.tidemark.chaos.internal.engine.traffic.GroupActivity;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.proxy.Exchange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Brings the work of a member into one state, and keeps it there during an event of its group. Created on the loop of the gateways. */
abstract sealed class WorkState {
    /** A little more than the default of {@code heartbeat.interval.ms}. */
    private static final Duration HEARTBEAT = Duration.ofMillis(3_500);

    /** The time for one request and its answer. */
    private static final Duration ROUND_TRIP = Duration.ofMillis(15);

    final GatedMember member;
    final FaultInjector injector;
    final Step step;

    private WorkState(GatedMember member, TriggeredRequest hit, FaultInjector injector) {
        this.member = member;
        this.injector = injector;
        this.step = hit.step();
    }

    /** Begins a state at the request of its trial. */
    static WorkState begin(Work work, GatedMember member, TriggeredRequest hit, FaultInjector injector) {
        return switch (work) {
            case OF_FIRST_PARTITION, OF_LAST_PARTITION, IN_PROGRESS -> new InProgress(member, hit, injector);
            case FAILING -> new Failing(member, hit, injector);
            case FETCHED -> new Fetched(member, hit, injector);
        };
    }

    /** Returns true when the state is seen, and false if the member does not come to it. */
    abstract boolean reach();

    /** Keeps the state during an event that has just begun, as far as the member can take part in it then. */
    abstract void keepUntil(BooleanSupplier isOver);

    /** Lets the work go on. */
    void end() {
        member.work.open();
    }

    final boolean hasEnded() {
        return injector.traffic.of(member.instance) != member.activity
                || member.group().hasLeft();
    }

    /** Waits for a condition, unless the member ends. */
    final boolean await(Duration most, BooleanSupplier condition) {
        injector.waits.until(most, () -> condition.getAsBoolean() || hasEnded());
        return condition.getAsBoolean();
    }

    /** Returns the time in which a member that has got records comes to its step. */
    final Duration timeToStep() {
        return injector.stretched(
                Timing.MOMENT.multipliedBy(4).plus(injector.workload.latency().multipliedBy(2)));
    }

    /** Waits for the heartbeats by which the member learns of an event. Some clients send none while they work. */
    final void awaitNews(BooleanSupplier isOver) {
        GroupActivity group = member.group();
        int wanted = group.heartbeats() + (group.membership() == Membership.CLASSIC ? 1 : 2);
        if (!injector.reactions.has(Reaction.NO_HEARTBEATS, step)
                && !await(
                        HEARTBEAT,
                        () -> group.heartbeats() >= wanted
                                || group.isToldToRejoin()
                                || group.isJoining()
                                || isOver.getAsBoolean())
                && !hasEnded()) {
            injector.reactions.set(Reaction.NO_HEARTBEATS, step, true);
        }
    }

    /** The requests of the step are held. */
    private static final class InProgress extends WorkState {
        InProgress(GatedMember member, TriggeredRequest hit, FaultInjector injector) {
            super(member, hit, injector);
            member.work.hold(hit.exchange());
            holdStep();
        }

        private void holdStep() {
            member.work.close((_, steps) -> steps.contains(step));
        }

        @Override
        boolean reach() {
            if (!member.work.isHolding()) {
                holdStep();
                member.withhold(GatedMember.NO_INPUT);
            }
            return await(timeToStep(), member.work::isHolding);
        }

        @Override
        void keepUntil(BooleanSupplier isOver) {
            int joins = member.group().joins();
            awaitNews(isOver);
            boolean mayTakePart = !injector.reactions.has(Reaction.WAITS_FOR_ITS_WORK, step);
            boolean takesPart = await(
                    mayTakePart ? injector.stretched(Timing.MOMENT) : Timing.REACTION.dividedBy(3),
                    () -> member.group().isJoining() || member.group().joins() > joins || isOver.getAsBoolean());
            injector.reactions.set(Reaction.WAITS_FOR_ITS_WORK, step, !takesPart);
            // A member may also wait for its work between the two rounds of a cooperative rebalance.
            while (takesPart
                    && member.group().isJoining()
                    && await(HEARTBEAT, () -> !member.group().isJoining())) {
                await(Timing.MOMENT, isOver);
            }
            if (!takesPart || !await(HEARTBEAT, isOver)) {
                // Its poll has to return before it can take part. The input behind that poll goes on waiting.
                member.withhold(GatedMember.ALL_INPUT);
                member.work.open();
                await(Timing.REBALANCE, isOver);
            }
        }
    }

    /** The requests of the step fail one by one, so that the group moves on between two attempts. */
    private static final class Failing extends WorkState {
        /** One less than the attempts of Spring's default error handler. */
        private static final int MOST_FAILURES = 9;

        /** A share group drops a record after five deliveries by default, and each event may cause one. */
        private static final int MOST_FAILURES_IN_SHARE_GROUP = 2;

        /** A consumer that is polled once after each failure has fetched records again after these. */
        private static final int ATTEMPTS_AFTER_EVENT = 4;

        private final AtomicInteger failuresLeft;

        Failing(GatedMember member, TriggeredRequest hit, FaultInjector injector) {
            super(member, hit, injector);
            boolean isShared = member.group().membership() == Membership.SHARE;
            failuresLeft = new AtomicInteger(isShared ? MOST_FAILURES_IN_SHARE_GROUP : MOST_FAILURES);
            injector.traffic.gateways().backOffs().ifPresent(clock -> clock.beginOutage(Outages.LONGEST));
            fail(hit.exchange(), List.of(step));
            member.work.close(this::fail);
        }

        private boolean fail(Exchange exchange, List<Step> steps) {
            if (!steps.contains(step) || failuresLeft.getAndDecrement() <= 0) {
                return false;
            }
            if (step.isToService()) {
                exchange.fail();
            } else {
                exchange.refuse(
                        step.isInTransaction()
                                ? RequestFaults.abortableErrorOf(exchange)
                                : ErrorCode.UNKNOWN_SERVER_ERROR);
            }
            return true;
        }

        @Override
        boolean reach() {
            if (step.isPlainSend()) {
                injector.workload.allowReplayOrder();
            }
            boolean isReached =
                    await(injector.stretched(Outages.LONGEST), () -> member.work.isHolding() || failuresLeft.get() <= 0)
                            && member.work.isHolding();
            if (!isReached && failuresLeft.get() > 0) {
                injector.reactions.set(Reaction.NO_RETRY, step, true);
            }
            return isReached;
        }

        @Override
        void keepUntil(BooleanSupplier isOver) {
            awaitNews(isOver);
            int attemptsLeft = ATTEMPTS_AFTER_EVENT;
            while (attemptsLeft > 0 && failuresLeft.get() > 0 && awaitAttempt()) {
                await(HEARTBEAT, () -> !member.group().isJoining());
                injector.waits.pause(ROUND_TRIP);
                attemptsLeft -= isOver.getAsBoolean() ? 1 : 0;
                if (attemptsLeft == 0 || failuresLeft.get() == 1) {
                    failAfterASuccess();
                    break;
                }
                member.work.pass();
            }
            await(Timing.REBALANCE, isOver);
        }

        private boolean awaitAttempt() {
            return await(timeToStep(), member.work::isHolding);
        }

        /** An error handler treats a batch of which a part is done in another way, for example with a commit of that part. */
        private void failAfterASuccess() {
            AtomicInteger requests = new AtomicInteger();
            member.work.close((exchange, steps) -> {
                if (steps.contains(step) && requests.incrementAndGet() == 2) {
                    fail(exchange, steps);
                }
                return false;
            });
            member.work.pass();
            await(timeToStep(), () -> requests.get() > 2 || injector.workload.isAllOut());
        }
    }

    /** Records are delivered just before the member learns of the event. */
    private static final class Fetched extends WorkState {
        Fetched(GatedMember member, TriggeredRequest hit, FaultInjector injector) {
            super(member, hit, injector);
            member.work.hold(hit.exchange());
        }

        @Override
        boolean reach() {
            member.withhold(GatedMember.ALL_INPUT);
            member.groupRequests.close((exchange, _) -> GroupActivity.isHeartbeat(exchange));
            return await(HEARTBEAT.plus(timeToStep()), member.groupRequests::isHolding);
        }

        @Override
        void keepUntil(BooleanSupplier isOver) {
            boolean isDelivered = member.work.isHolding();
            member.activity.forgetInput();
            member.withhold(GatedMember.NO_INPUT);
            member.work.open();
            await(
                    Timing.MOMENT,
                    () -> isDelivered || !member.activity.newInput().isEmpty());
            injector.waits.pause(Timing.REACTION.dividedBy(3));
            member.groupRequests.open();
            await(Timing.REBALANCE, isOver);
        }
    }
}
