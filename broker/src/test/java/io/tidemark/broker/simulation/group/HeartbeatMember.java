package io.tidemark.broker.simulation.group;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.types.TopicPartition;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A member of a group whose assignment the coordinator computes and sends in its responses to heartbeats. */
abstract class HeartbeatMember extends CommittingMember {
    static final int JOIN = 0;
    private static final int LEAVE = -1;
    private static final int LEAVE_FOR_A_WHILE = -2;
    static final int REBALANCE_TIMEOUT_MS = 2_000;
    private static final long SLOW_REVOCATION_MS = 3_500;

    private final Set<TopicPartition> assigned = new TreeSet<>();
    private int epoch;
    private int askedBeginning;
    private boolean isRevoking;
    private boolean hasNews;
    private @Nullable Question heartbeat;

    /** The partitions that the coordinator was last told of; null if it may not know them. */
    private @Nullable Set<TopicPartition> reported;

    HeartbeatMember(Terms terms, SimulatedMachine machine, @Nullable String instanceId) {
        super(terms, machine, instanceId);
    }

    /**
     * A response to a heartbeat.
     *
     * @param assigned the partitions that the member may own; null if they have not changed
     */
    record Answer(int memberEpoch, int intervalMs, @Nullable Set<TopicPartition> assigned) {}

    /**
     * Creates a heartbeat.
     *
     * @param isWhole whether to send all fields, as a member does that joins or has missed a response
     * @param told the partitions to report as owned; null if the coordinator knows them
     */
    abstract ApiMessage request(int memberEpoch, boolean isWhole, @Nullable Set<TopicPartition> told);

    abstract ErrorCode errorOf(ApiMessage response);

    abstract Answer read(ApiMessage response);

    /** Returns whether the coordinator sends an assignment again if the member has missed a response. */
    abstract boolean isAssignmentRepeated();

    @Override
    final int reachedEpoch() {
        return epoch;
    }

    @Override
    final void join() {
        memberId = newMemberId();
        joinAgain();
        beginCommits();
    }

    /** Joins with the same id, but without partitions. */
    private void joinAgain() {
        epoch = JOIN;
        assigned.clear();
        owned.clear();
        isRevoking = false;
        reported = null;
        heartbeat();
    }

    @Override
    final void leave() {
        boolean willReturn = instanceId != null && random.nextBoolean();
        ApiMessage request = request(willReturn ? LEAVE_FOR_A_WHILE : LEAVE, false, null);
        ask(question(LATEST_VERSION, () -> request, this::errorOf, 1_000), (error, response) -> {});
    }

    private void heartbeat() {
        boolean isWhole = epoch == JOIN || random.nextInt(10) == 0;
        int now = epoch;
        Question question =
                question(LATEST_VERSION, () -> request(now, isWhole || heartbeat.isUnanswered), this::errorOf, 0);
        heartbeat = question;
        askedBeginning = groupOracle.beginning(groupId);
        hasNews = false;
        Set<TopicPartition> told = new TreeSet<>(owned);
        askInThisLife(question, (error, response) -> {
            reported = question.isUnanswered ? null : told;
            if (question.mayBeDone && now != JOIN && error == ErrorCode.NONE && !isAssignmentRepeated()) {
                joinAgain();
            } else {
                onAnswer(error, response);
            }
        });
    }

    private ApiMessage request(int memberEpoch, boolean isWhole) {
        return request(memberEpoch, isWhole, !isWhole && owned.equals(reported) ? null : new TreeSet<>(owned));
    }

    private void onAnswer(ErrorCode error, ApiMessage response) {
        switch (error) {
            case NONE -> {
                Answer answer = read(response);
                take(answer);
                maybeStall();
                laterInThisLife(hasNews ? 1 : answer.intervalMs, this::heartbeat);
            }
            case FENCED_MEMBER_EPOCH, UNKNOWN_MEMBER_ID, GROUP_ID_NOT_FOUND -> {
                note("IS FENCED with " + error);
                owned.clear();
                epoch = JOIN;
                laterInThisLife(random.nextLong(1, 200), this::joinAgain);
            }
            case UNRELEASED_INSTANCE_ID, FENCED_INSTANCE_ID -> {
                owned.clear();
                epoch = JOIN;
                laterInThisLife(random.nextLong(100, 400), () -> {
                    memberId = newMemberId();
                    joinAgain();
                });
            }
            default -> {
                unexpected("A heartbeat", error);
                laterInThisLife(200, this::joinAgain);
            }
        }
    }

    private void take(Answer answer) {
        if (answer.assigned != null) {
            assigned.clear();
            assigned.addAll(answer.assigned);
        }
        if (answer.assigned != null || epoch != answer.memberEpoch) {
            epoch = answer.memberEpoch;
            note("IS ASSIGNED " + assigned);
        }
        // A late answer can come from an earlier group of this name.
        if (askedBeginning == groupOracle.beginning(groupId)) {
            groupOracle.onOwned(groupId, identity(), epoch, assigned);
        }
        Set<TopicPartition> leaving = new TreeSet<>(owned);
        leaving.removeAll(assigned);
        if (leaving.isEmpty()) {
            hasNews = owned.addAll(assigned);
        } else if (!isRevoking) {
            isRevoking = true;
            boolean isSlow = !isEnding() && random.nextInt(15) == 0;
            laterInThisLife(isSlow ? SLOW_REVOCATION_MS : random.nextLong(0, 300), this::revoke);
        }
    }

    /** Gives up the partitions that are no longer assigned. The next heartbeat reports it. */
    private void revoke() {
        if (isRevoking) {
            isRevoking = false;
            owned.stream()
                    .filter(partition -> !assigned.contains(partition))
                    .findFirst()
                    .ifPresent(this::commitLate);
            owned.retainAll(assigned);
            owned.addAll(assigned);
        }
    }
}
