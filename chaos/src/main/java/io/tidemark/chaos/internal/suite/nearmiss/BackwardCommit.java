package io.tidemark.chaos.internal.suite.nearmiss;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.protocol.message.OffsetCommitResponse;
import io.tidemark.internal.audit.origins.Subjects;
import io.tidemark.internal.nodes.account.CloseCall;
import io.tidemark.requests.ObservedMessage;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A member of a group commits a lower offset than before. After a rebalance, the records in between come again. */
final class BackwardCommit extends RiskWatch {

    private @Nullable CloseCall provoked;

    BackwardCommit(Cluster cluster) {
        super(cluster, ApiKey.OFFSET_COMMIT, ApiKey.FETCH);
    }

    @Override
    public Optional<NearMiss> nearMiss() {
        return first(CloseCall.Type.BACKWARD_COMMIT)
                .map(back -> new NearMiss(
                        Risk.BACKWARD_COMMIT,
                        0,
                        Subjects.of(cluster).consumer(back.clientId(), back.owner(), ""),
                        "The committed offset of group [" + back.owner() + "] in " + back.partition()
                                + " went back from " + back.limit() + " to " + back.value()
                                + ". Commit offsets in their order"));
    }

    @Override
    void onMessage(ObservedMessage message) {
        CloseCall back = provoked;
        if (back == null && message.body() instanceof OffsetCommitResponse) {
            firstOf(message, CloseCall.Type.BACKWARD_COMMIT).ifPresent(first -> {
                provoked = first;
                cluster.groups().expireMember(first.owner(), first.clientId());
            });
        } else if (back != null
                && back.clientId().equals(message.clientId())
                && message.body() instanceof FetchResponse response) {
            forEachFetched(response, (partition, record) -> {
                if (partition.equals(back.partition()) && record.offset() == back.value()) {
                    onLoss("the group rebalanced after that commit, and got the record at offset " + record.offset()
                            + " again");
                }
            });
        }
    }
}
