package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.message.EndTxnRequest;
import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.TxnOffsetCommitRequest;
import io.tidemark.chaos.internal.proxy.Exchange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Recognizes the commits that follow an empty poll. Their number differs from run to run. */
final class IdleCommits {
    private final Map<String, Long> lowestFetched = new HashMap<>();
    private final Map<String, Map<String, Long>> committed = new HashMap<>();

    /** The transactional ids whose open transaction has records or new offsets. */
    private final Set<String> working = new HashSet<>();

    /** Must see each request once. Returns true if it commits, but neither records nor new offsets. */
    boolean read(Exchange exchange) {
        ApiMessage request = exchange.isChange() ? exchange.request() : null;

        Offsets.fetchedBy(exchange).forEach((partition, offset) -> lowestFetched.merge(partition, offset, Math::min));
        if (request instanceof OffsetCommitRequest commit) {
            return !moves(commit.groupId(), commit.memberId(), Offsets.committedBy(exchange));
        } else if (request instanceof TxnOffsetCommitRequest commit) {
            if (moves(commit.groupId(), commit.memberId(), Offsets.committedBy(exchange))) {
                working.add(commit.transactionalId());
            }
            return !working.contains(commit.transactionalId());
        } else if (request instanceof ProduceRequest produce) {
            working.add(produce.transactionalId());
        }
        return request instanceof EndTxnRequest end && !working.remove(end.transactionalId());
    }

    private boolean moves(String group, String memberId, Map<String, Long> offsets) {
        Map<String, Long> last = committed.computeIfAbsent(group, none -> new HashMap<>());
        boolean moves = offsets.entrySet().stream().anyMatch(offset -> {
            Long before = last.getOrDefault(offset.getKey(), lowestFetched.get(offset.getKey()));
            // A member can commit before its first fetch. An admin client never fetches.
            return before == null ? memberId.isEmpty() : !before.equals(offset.getValue());
        });
        last.putAll(offsets);
        return moves;
    }
}
