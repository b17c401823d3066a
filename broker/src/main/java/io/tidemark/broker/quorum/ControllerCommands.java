package io.tidemark.broker.quorum;

import io.tidemark.broker.controller.Controller;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.MetadataDelta;
import io.tidemark.broker.metadata.RecordFormat;
import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.purgatory.CommitWaiters;
import io.tidemark.broker.raft.Leader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes commands on the active controller. It appends and replays their records at once, so that the next command
 * sees them, and replies when the high watermark has passed every record that the decision rests on. On the node's loop
 * only.
 */
final class ControllerCommands {
    private final QuorumSettings settings;
    private final Controller controller;
    private final CommittedMetadata committed;
    private final QuorumReplica replica;
    private final Runnable onAppended;
    private final CommitWaiters<PendingReply> replies = new CommitWaiters<>();
    private boolean isClosed;

    /** @param onAppended called when there are new records in the log */
    ControllerCommands(
            QuorumSettings settings,
            Controller controller,
            CommittedMetadata committed,
            QuorumReplica replica,
            Runnable onAppended) {
        this.settings = settings;
        this.controller = controller;
        this.committed = committed;
        this.replica = replica;
        this.onAppended = onAppended;
    }

    /** A reply that waits for the high watermark, and what to do instead if this node stops leading before. */
    private record PendingReply(Runnable send, Runnable onLost) {}

    /** Returns the leader's state if this node is the active controller, else null. */
    @Nullable
    Leader leader() {
        return !isClosed && replica.raft().role() instanceof Leader leader ? leader : null;
    }

    /** Executes a command. To be called on the active controller only. */
    <R> void execute(QuorumController.Command<R> command, long nowMs, Consumer<R> reply, Runnable onLost) {
        CommandResult<ApiMessage, R> result = command.decide(controller, nowMs);
        append(result.records());
        replyWhenCommitted(() -> reply.accept(result.reply()), onLost);
    }

    /** Appends and replays records. Does nothing if this node is not the active controller. */
    void append(List<ApiMessage> decided) {
        Leader leader = leader();
        if (decided.isEmpty() || leader == null) {
            return;
        }
        List<ApiMessage> records = new ArrayList<>(decided.size());
        for (ApiMessage record : decided) {
            records.add(RecordFormat.asWritten(record, controller.recordFormat()));
        }
        try {
            long baseOffset = replica.log().append(leader.leaderEpoch(), records, controller.recordFormat());
            MetadataDelta delta = new MetadataDelta(controller.image());
            for (int i = 0; i < records.size(); i++) {
                delta.replay(baseOffset + i, leader.leaderEpoch(), records.get(i));
            }
            controller.replay(delta.apply());
            committed.onAppended(baseOffset + records.size(), leader.leaderEpoch(), records);
        } catch (IOException e) {
            throw new UncheckedIOException("Controller " + settings.nodeId() + " could not write its metadata log", e);
        }
        onAppended.run();
    }

    /** Advances the images past control records of the quorum, which the active controller has just appended. */
    void onControlRecords(Leader leader) {
        long endOffset = replica.log().endOffset();
        MetadataDelta delta = new MetadataDelta(controller.image());
        delta.advance(endOffset - 1, leader.leaderEpoch());
        controller.replay(delta.apply());
        committed.onAppended(endOffset, leader.leaderEpoch(), List.of());
    }

    /**
     * Sends a reply when all records that are in the log now are committed.
     *
     * @param onLost called instead if this node stops leading before that
     */
    void replyWhenCommitted(Runnable send, Runnable onLost) {
        replies.add(replica.log().endOffset(), new PendingReply(send, onLost));
        onHighWatermark();
    }

    /** Sends the replies whose records are committed. */
    void onHighWatermark() {
        if (!isClosed) {
            replies.release(
                    replica.raft().highWatermark(), reply -> reply.send().run());
        }
    }

    /** Ends the wait of all replies, because the next leader may truncate their records. */
    void onLeadershipLost() {
        replies.releaseAll(reply -> reply.onLost().run());
    }

    /** Drops all replies. */
    void close() {
        isClosed = true;
        replies.clear();
    }
}
