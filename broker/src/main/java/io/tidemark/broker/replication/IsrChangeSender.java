package io.tidemark.broker.replication;

import io.tidemark.broker.journal.NodeLog;
import io.tidemark.broker.partition.IsrMember;
import io.tidemark.broker.partition.IsrProposal;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterPartitionRequest;
import io.tidemark.broker.protocol.message.AlterPartitionResponse;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.types.TopicIdPartition;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Sends proposed ISR changes to the controller (AlterPartition, KIP-497). It sends one request at a time, with all
 * waiting proposals, and retries each until it is answered or its leader has given it up.
 */
final class IsrChangeSender {
    private static final NodeLog LOG = NodeLog.of(IsrChangeSender.class);
    private static final long REQUEST_TIMEOUT_MS = 30_000;
    private static final long MAX_BACKOFF_MS = 200;

    private final int brokerId;
    private final LongSupplier brokerEpoch;
    private final ControllerRequests controller;
    private final Loop loop;
    private final Backoff backoff = new Backoff(MAX_BACKOFF_MS);
    private final Map<TopicIdPartition, Change> waiting = new LinkedHashMap<>();
    private boolean isUnderWay;
    private boolean isScheduled;
    private boolean isClosed;

    IsrChangeSender(int brokerId, LongSupplier brokerEpoch, ControllerRequests controller, Loop loop) {
        this.brokerId = brokerId;
        this.brokerEpoch = brokerEpoch;
        this.controller = controller;
        this.loop = loop;
    }

    /** Queues a proposal. It replaces a waiting one for the same partition. */
    void propose(HostedPartition partition, IsrProposal proposal) {
        waiting.put(partition.id(), new Change(partition, proposal));
        if (!isUnderWay && !isScheduled) {
            isScheduled = true;
            loop.execute(this::send);
        }
    }

    void close() {
        isClosed = true;
        waiting.clear();
    }

    private void send() {
        isScheduled = false;
        waiting.values().removeIf(change -> !change.partition.isPending(change.proposal));
        if (isClosed || isUnderWay || waiting.isEmpty()) {
            return;
        }
        Map<TopicIdPartition, Change> sent = new LinkedHashMap<>(waiting);
        waiting.clear();
        isUnderWay = true;
        controller.send(request(sent.values()), REQUEST_TIMEOUT_MS, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                onAnswer(sent, (AlterPartitionResponse) response);
            }

            @Override
            public void onFailure(IOException cause) {
                LOG.debug("No response to AlterPartition; sending it again", cause);
                again(sent);
            }
        });
    }

    private AlterPartitionRequest request(Iterable<Change> changes) {
        Map<Uuid, AlterPartitionRequest.TopicData> topics = new LinkedHashMap<>();
        for (Change change : changes) {
            IsrProposal proposal = change.proposal;
            List<AlterPartitionRequest.BrokerState> members = new ArrayList<>();
            for (IsrMember member : proposal.isr()) {
                long epoch = member.brokerId() == brokerId ? brokerEpoch.getAsLong() : member.brokerEpoch();
                members.add(new AlterPartitionRequest.BrokerState()
                        .setBrokerId(member.brokerId())
                        .setBrokerEpoch(epoch));
            }
            Uuid topicId = change.partition.id().topicId();
            topics.computeIfAbsent(topicId, id -> new AlterPartitionRequest.TopicData().setTopicId(id))
                    .partitions()
                    .add(new AlterPartitionRequest.PartitionData()
                            .setPartitionIndex(change.partition.id().partition())
                            .setLeaderEpoch(proposal.leaderEpoch())
                            .setNewIsrWithEpochs(members)
                            .setLeaderRecoveryState(proposal.leaderRecoveryState())
                            .setPartitionEpoch(proposal.partitionEpoch()));
        }
        return new AlterPartitionRequest()
                .setBrokerId(brokerId)
                .setBrokerEpoch(brokerEpoch.getAsLong())
                .setTopics(new ArrayList<>(topics.values()));
    }

    private void onAnswer(Map<TopicIdPartition, Change> sent, AlterPartitionResponse response) {
        ErrorCode error = ErrorCode.forCode(response.errorCode());
        if (error != ErrorCode.NONE) {
            LOG.debug("The controller rejected AlterPartition with {}; sending it again", error);
            again(sent);
            return;
        }
        Map<TopicIdPartition, Change> unanswered = new LinkedHashMap<>(sent);
        Map<Uuid, String> topicNames = new HashMap<>();
        sent.keySet().forEach(id -> topicNames.put(id.topicId(), id.topic()));
        boolean isRetryNeeded = false;
        for (AlterPartitionResponse.TopicData topic : response.topics()) {
            String name = topicNames.getOrDefault(topic.topicId(), "");
            for (AlterPartitionResponse.PartitionData answer : topic.partitions()) {
                Change change = unanswered.remove(
                        new TopicIdPartition(topic.topicId(), new TopicPartition(name, answer.partitionIndex())));
                if (change != null && !isSettled(change, answer)) {
                    waiting.putIfAbsent(change.partition.id(), change);
                    isRetryNeeded = true;
                }
            }
        }
        if (isRetryNeeded || !unanswered.isEmpty()) {
            again(unanswered);
        } else {
            isUnderWay = false;
            backoff.reset();
            send();
        }
    }

    /** Handles the answer for one partition. Returns false if the same proposal has to be sent again. */
    private static boolean isSettled(Change change, AlterPartitionResponse.PartitionData answer) {
        HostedPartition partition = change.partition;
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        return switch (error) {
            case NONE -> {
                partition.onIsrAccepted(answer.isr(), answer.leaderEpoch(), answer.partitionEpoch());
                yield true;
            }
            case INELIGIBLE_REPLICA,
                    OPERATION_NOT_ATTEMPTED,
                    UNKNOWN_TOPIC_OR_PARTITION,
                    UNKNOWN_TOPIC_ID,
                    FENCED_LEADER_EPOCH,
                    INVALID_UPDATE_VERSION,
                    INVALID_REQUEST,
                    NEW_LEADER_ELECTED -> {
                LOG.debug(
                        "The controller rejected the proposed ISR {} of {}: {}",
                        change.proposal.isr(),
                        partition.topicPartition(),
                        error);
                partition.onIsrRefused(error);
                yield true;
            }
            default -> false;
        };
    }

    private void again(Map<TopicIdPartition, Change> changes) {
        changes.forEach(waiting::putIfAbsent);
        loop.schedule(backoff.next(), () -> {
            isUnderWay = false;
            send();
        });
    }

    private record Change(HostedPartition partition, IsrProposal proposal) {}
}
