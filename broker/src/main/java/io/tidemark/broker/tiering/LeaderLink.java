package io.tidemark.broker.tiering;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.transport.LinkPurpose;
import io.tidemark.broker.transport.Peer;
import io.tidemark.broker.transport.Peers;
import io.tidemark.broker.types.Endpoint;
import java.io.IOException;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends requests to the current leader of a partition of {@code __remote_log_metadata}. */
final class LeaderLink {
    static final int TIMEOUT_MS = 10_000;

    private final Peers peers;
    private @Nullable Endpoint endpoint;
    private @Nullable Peer peer;

    LeaderLink(Peers peers) {
        this.peers = peers;
    }

    /** Sets the leader, null for none. Requests to the previous one fail. */
    void onLeader(@Nullable Endpoint leader) {
        if (!Objects.equals(leader, endpoint)) {
            Peer previous = peer;
            endpoint = leader;
            peer = leader == null ? null : peers.open(leader.host(), leader.port(), LinkPurpose.REMOTE_LOG_METADATA);
            if (previous != null) {
                previous.close();
            }
        }
    }

    void send(ApiMessage request, Consumer<ApiMessage> onResponse, Consumer<String> onFailure) {
        if (peer == null) {
            onFailure.accept("it has no leader");
            return;
        }
        peer.send(request, TIMEOUT_MS, new Peer.Reply() {
            @Override
            public void onResponse(ApiMessage response) {
                onResponse.accept(response);
            }

            @Override
            public void onFailure(IOException cause) {
                onFailure.accept(cause.toString());
            }
        });
    }
}
