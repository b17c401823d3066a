package io.tidemark.chaos.judge.observe;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.chaos.gateway.Exchange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Recognizes the commits that follow an empty poll. Their number differs from run to run. */
final class IdleCommits {
    private final Map<Partition, Long> lowestFetched = new HashMap<>();
    private final Map<String, Map<Partition, Long>> committed = new HashMap<>();

    /** The transactional ids whose open transaction has records or new offsets. */
    private final Set<String> working = new HashSet<>();

    private record Partition(String topic, int index) {}

    /** Must see each request once. Returns true if it commits, but neither records nor new offsets. */
    boolean read(Exchange exchange) {
        ApiMessage request = exchange.isChange() || exchange.apiKey() == ApiKey.FETCH ? exchange.request() : null;
        Map<Partition, Long> offsets = new HashMap<>();
        if (request instanceof FetchRequest fetch) {
            fetch.topics().forEach(topic -> topic.partitions()
                    .forEach(one -> lowestFetched.merge(
                            new Partition(exchange.topicName(topic.topic(), topic.topicId()), one.partition()),
                            one.fetchOffset(),
                            Math::min)));
        } else if (request instanceof OffsetCommitRequest commit) {
            commit.topics().forEach(topic -> topic.partitions()
                    .forEach(one -> offsets.put(
                            new Partition(exchange.topicName(topic.name(), topic.topicId()), one.partitionIndex()),
                            one.committedOffset())));
            return !moves(commit.groupId(), commit.memberId(), offsets);
        } else if (request instanceof TxnOffsetCommitRequest commit) {
            commit.topics().forEach(topic -> topic.partitions()
                    .forEach(one -> offsets.put(
                            new Partition(exchange.topicName(topic.name(), topic.topicId()), one.partitionIndex()),
                            one.committedOffset())));
            if (moves(commit.groupId(), commit.memberId(), offsets)) {
                working.add(commit.transactionalId());
            }
            return !working.contains(commit.transactionalId());
        } else if (request instanceof ProduceRequest produce) {
            working.add(produce.transactionalId());
        }
        return request instanceof EndTxnRequest end && !working.remove(end.transactionalId());
    }

    private boolean moves(String group, String memberId, Map<Partition, Long> offsets) {
        Map<Partition, Long> last = committed.computeIfAbsent(group, none -> new HashMap<>());
        boolean moves = offsets.entrySet().stream().anyMatch(offset -> {
            Long before = last.getOrDefault(offset.getKey(), lowestFetched.get(offset.getKey()));
            // A member can commit before its first fetch. An admin client never fetches.
            return before == null ? memberId.isEmpty() : !before.equals(offset.getValue());
        });
        last.putAll(offsets);
        return moves;
    }
}
