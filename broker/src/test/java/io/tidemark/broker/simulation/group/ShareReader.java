package io.tidemark.broker.simulation.group;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.ShareAcknowledgeRequest;
import io.tidemark.broker.protocol.message.ShareAcknowledgeResponse;
import io.tidemark.broker.protocol.message.ShareFetchRequest;
import io.tidemark.broker.protocol.message.ShareFetchResponse;
import io.tidemark.broker.types.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/** The share session of a member with one broker. It fetches records, and acknowledges each after a while. */
final class ShareReader {
    private static final int OPEN = 0;
    private static final int CLOSE = -1;

    private final ShareMember member;
    private final int broker;
    private final SplittableRandom random;
    private final Set<TopicPartition> inSession = new TreeSet<>();
    /** An acknowledgement adds its partition to the session too, so each of these may deliver records. */
    private final Set<TopicPartition> everNamed = new TreeSet<>();

    private final List<HeldRecords> held = new ArrayList<>();
    private int sessionEpoch = OPEN;
    private long lastSentUs;

    ShareReader(ShareMember member, int broker, SplittableRandom random) {
        this.member = member;
        this.broker = broker;
        this.random = random;
    }

    /** Sends the next request, and continues after its response. */
    void read() {
        Set<TopicPartition> led = member.ledBy(broker);
        if (led.isEmpty() && sessionEpoch == OPEN) {
            member.laterInThisLife(200, this::read);
            return;
        }
        lastSentUs = member.nowUs();
        Map<TopicPartition, HeldRecords> done = sessionEpoch == OPEN ? Map.of() : takeFinished();
        if (!done.isEmpty() && random.nextBoolean()) {
            acknowledge(done);
        } else {
            fetch(led, done);
        }
    }

    /** Removes and returns records that the member has finished, at most one range of each partition. */
    private Map<TopicPartition, HeldRecords> takeFinished() {
        Map<TopicPartition, HeldRecords> done = new TreeMap<>();
        for (HeldRecords records : held) {
            if (records.isFinished(member.nowUs())) {
                done.putIfAbsent(records.partition(), records);
            }
        }
        held.removeAll(done.values());
        done.values().forEach(records -> records.onAcknowledgeAsked(member));
        return done;
    }

    // --- ShareFetch

    private void fetch(Set<TopicPartition> led, Map<TopicPartition, HeldRecords> done) {
        ShareFetchRequest request = new ShareFetchRequest()
                .setGroupId(member.groupId)
                .setMemberId(member.memberId)
                .setShareSessionEpoch(sessionEpoch)
                .setMaxWaitMs(random.nextInt(20, 400))
                .setMinBytes(1)
                .setMaxBytes(1 << 20)
                .setMaxRecords(random.nextInt(1, 60))
                .setBatchSize(random.nextInt(1, 60))
                .setShareAcquireMode((byte) random.nextInt(2));
        Set<TopicPartition> named = new TreeSet<>(led);
        named.removeIf(inSession::contains);
        named.addAll(done.keySet());
        everNamed.addAll(named);
        for (TopicPartition partition : named) {
            ShareFetchRequest.FetchPartition part =
                    new ShareFetchRequest.FetchPartition().setPartitionIndex(partition.partition());
            HeldRecords records = done.get(partition);
            if (records != null) {
                part.acknowledgementBatches()
                        .add(new ShareFetchRequest.AcknowledgementBatch()
                                .setFirstOffset(records.firstOffset())
                                .setLastOffset(records.lastOffset())
                                .setAcknowledgeTypes(records.types()));
            }
            request.topics()
                    .add(new ShareFetchRequest.FetchTopic()
                            .setTopicId(member.idOf(partition))
                            .setPartitions(new ArrayList<>(List.of(part))));
        }
        for (TopicPartition partition : inSession) {
            if (!led.contains(partition)) {
                request.forgottenTopicsData()
                        .add(new ShareFetchRequest.ForgottenTopic()
                                .setTopicId(member.idOf(partition))
                                .setPartitions(new ArrayList<>(List.of(partition.partition()))));
            }
        }
        inSession.clear();
        inSession.addAll(led);
        long askedUs = member.nowUs();
        Map<TopicPartition, Integer> leaderEpochs = leaderEpochs(everNamed);
        member.send(
                broker,
                request,
                response -> onFetched((ShareFetchResponse) response, done, new Asked(askedUs, leaderEpochs)),
                this::onLost);
    }

    /** When a fetch was sent, and in which epochs the broker led the partitions then. */
    private record Asked(long atUs, Map<TopicPartition, Integer> leaderEpochs) {}

    private Map<TopicPartition, Integer> leaderEpochs(Set<TopicPartition> partitions) {
        Map<TopicPartition, Integer> epochs = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            Integer epoch = member.shareOracle().leaderEpoch(broker, partition);
            if (epoch != null) {
                epochs.put(partition, epoch);
            }
        }
        return epochs;
    }

    private void onFetched(ShareFetchResponse response, Map<TopicPartition, HeldRecords> done, Asked asked) {
        if (isRefused(ErrorCode.forCode(response.errorCode()), "ShareFetch")) {
            return;
        }
        Map<TopicPartition, Integer> epochsNow = leaderEpochs(member.owned);
        response.responses()
                .forEach(topic -> topic.partitions().forEach(data -> {
                    String name = member.nameOf(topic.topicId());
                    TopicPartition partition = new TopicPartition(name == null ? "" : name, data.partitionIndex());
                    HeldRecords acknowledged = done.get(partition);
                    if (acknowledged != null && data.acknowledgeErrorCode() == 0) {
                        acknowledged.onAcknowledged(member);
                    }
                    if (data.errorCode() != 0) {
                        member.onPartitionError(broker, partition, ErrorCode.forCode(data.errorCode()));
                    }
                    Integer epoch = asked.leaderEpochs.get(partition);
                    boolean isSameEpoch = epoch != null && epoch.equals(epochsNow.get(partition));
                    for (ShareFetchResponse.AcquiredRecords range : data.acquiredRecords()) {
                        take(
                                partition,
                                range,
                                new SharePartitionModel.Delivery(
                                        member.memberId,
                                        isSameEpoch ? epoch : null,
                                        epoch,
                                        asked.atUs,
                                        range.deliveryCount()));
                    }
                    if (!data.acquiredRecords().isEmpty()) {
                        member.onRecords(partition, data);
                    }
                }));
        member.laterInThisLife(random.nextLong(1, 100), this::read);
    }

    private void take(
            TopicPartition partition, ShareFetchResponse.AcquiredRecords range, SharePartitionModel.Delivery delivery) {
        member.shareOracle().onDelivered(member.keyOf(partition), delivery, range.firstOffset(), range.lastOffset());
        held.add(HeldRecords.draw(
                partition,
                delivery,
                range.firstOffset(),
                range.lastOffset(),
                member.nowUs(),
                random,
                member.isEnding()));
    }

    // --- ShareAcknowledge

    private void acknowledge(Map<TopicPartition, HeldRecords> done) {
        ShareAcknowledgeRequest request = acknowledgeRequest(sessionEpoch);
        done.forEach((partition, records) -> request.topics()
                .add(new ShareAcknowledgeRequest.AcknowledgeTopic()
                        .setTopicId(member.idOf(partition))
                        .setPartitions(new ArrayList<>(List.of(new ShareAcknowledgeRequest.AcknowledgePartition()
                                .setPartitionIndex(partition.partition())
                                .setAcknowledgementBatches(
                                        new ArrayList<>(List.of(new ShareAcknowledgeRequest.AcknowledgementBatch()
                                                .setFirstOffset(records.firstOffset())
                                                .setLastOffset(records.lastOffset())
                                                .setAcknowledgeTypes(records.types())))))))));
        member.send(
                broker, request, response -> onAcknowledged((ShareAcknowledgeResponse) response, done), this::onLost);
    }

    private ShareAcknowledgeRequest acknowledgeRequest(int epoch) {
        return new ShareAcknowledgeRequest()
                .setGroupId(member.groupId)
                .setMemberId(member.memberId)
                .setShareSessionEpoch(epoch);
    }

    private void onAcknowledged(ShareAcknowledgeResponse response, Map<TopicPartition, HeldRecords> done) {
        if (isRefused(ErrorCode.forCode(response.errorCode()), "ShareAcknowledge")) {
            return;
        }
        response.responses()
                .forEach(topic -> topic.partitions().forEach(data -> {
                    String name = member.nameOf(topic.topicId());
                    HeldRecords acknowledged =
                            name == null ? null : done.get(new TopicPartition(name, data.partitionIndex()));
                    if (acknowledged != null && data.errorCode() == 0) {
                        acknowledged.onAcknowledged(member);
                    }
                }));
        member.laterInThisLife(random.nextLong(1, 50), this::read);
    }

    /** Closes the session, and thereby releases its records. */
    void close() {
        if (sessionEpoch != OPEN) {
            member.send(broker, acknowledgeRequest(CLOSE), response -> {}, () -> {});
        }
    }

    // --- the session

    /** Advances the session, or begins a new one if the broker does not accept its epoch. */
    private boolean isRefused(ErrorCode error, String what) {
        switch (error) {
            case NONE -> {
                sessionEpoch++;
                for (HeldRecords records : held) {
                    member.shareOracle().onStillHeld(member.keyOf(records.partition()), records, lastSentUs);
                }
                return false;
            }
            case SHARE_SESSION_NOT_FOUND, INVALID_SHARE_SESSION_EPOCH -> {}
            default -> member.unexpected(what, error);
        }
        onLost();
        return true;
    }

    /** Begins a new session. The records of the old one are released when their locks end. */
    private void onLost() {
        sessionEpoch = OPEN;
        inSession.clear();
        held.clear();
        member.onSessionLost();
        member.laterInThisLife(random.nextLong(50, 200), this::read);
    }

    @Override
    public String toString() {
        return "session " + sessionEpoch + " of " + member + " with broker " + broker;
    }
}
