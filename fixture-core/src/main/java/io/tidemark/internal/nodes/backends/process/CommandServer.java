package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.event.NodeEvent;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import io.tidemark.broker.faults.wire.CommandEncoding;
import io.tidemark.broker.faults.wire.Encoding;
import io.tidemark.broker.faults.wire.EventEncoding;
import io.tidemark.broker.faults.wire.Replies;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import io.tidemark.internal.nodes.backends.BackendNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's end of its connection to the test: executes commands, and sends replies and events. An event is sent on the
 * thread that reports it, so that it precedes everything that the node does next, for example an answer to a client.
 */
final class CommandServer implements NodeListener {
    private final ControlSocket socket;
    private final Replies replies = new Replies();
    private final Map<Long, CompletableFuture<Boolean>> questions = new ConcurrentHashMap<>();
    private final AtomicLong lastQuestion = new AtomicLong();

    CommandServer(ControlSocket socket) {
        this.socket = socket;
    }

    /** Executes commands until the test closes the connection. */
    void serve(BackendNode node) throws IOException {
        for (MessageReader frame = receive(); frame != null; frame = receive()) {
            FrameType type = FrameType.of(frame);
            long id = frame.readLong("id");
            switch (type) {
                case COMMAND -> execute(id, CommandEncoding.COMMAND.read(frame), node);
                case STEP -> take(id, NodeStep.values()[frame.readByte("step")], node, frame.readLong("seed"));
                case ANSWER -> answer(id, frame.readBoolean("answer"));
                default -> throw new IOException("The test sent a frame of type " + type);
            }
        }
    }

    private @Nullable MessageReader receive() throws IOException {
        return socket.receive(ControlSocket.MAX_FRAME_BYTES);
    }

    private <R> void execute(long id, NodeCommand<R> command, BackendNode node) {
        Encoding<R> encoding = replies.to(command);
        reply(id, () -> node.send(command), encoding::write);
    }

    private void take(long id, NodeStep step, BackendNode node, long seed) {
        reply(id, () -> step.runOn(node, seed), (out, nothing) -> {});
    }

    private <R> void reply(long id, Supplier<CompletableFuture<R>> task, BiConsumer<MessageWriter, R> writer) {
        CompletableFuture<R> result;
        try {
            result = task.get();
        } catch (RuntimeException e) {
            result = CompletableFuture.failedFuture(e);
        }
        result.thenAccept(reply -> {
                    MessageWriter frame = FrameType.REPLY.frame(id);
                    // Replies must be sent in the order in which they are written.
                    synchronized (replies) {
                        writer.accept(frame, reply);
                        send(frame);
                    }
                })
                .exceptionally(failure -> {
                    send(failure(id, failure));
                    return null;
                });
    }

    private static MessageWriter failure(long id, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        MessageWriter frame = FrameType.FAILURE.frame(id);
        Exchange.writeFailure(frame, cause);
        return frame;
    }

    private void answer(long id, boolean isYes) {
        CompletableFuture<Boolean> question = questions.remove(id);
        if (question != null) {
            question.complete(isYes);
        }
    }

    @Override
    public void onEvent(NodeEvent event) {
        MessageWriter frame = FrameType.EVENT.frame();
        EventEncoding.EVENT.write(frame, event);
        send(frame);
    }

    @Override
    public CompletableFuture<Boolean> onQuestion(TriggerQuestion question) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        long id = lastQuestion.incrementAndGet();
        questions.put(id, answer);
        MessageWriter frame = FrameType.QUESTION.frame(id);
        frame.writeLong(question.faultId());
        send(frame);
        return answer;
    }

    private void send(MessageWriter frame) {
        try {
            socket.send(frame);
        } catch (IOException e) {
            throw new UncheckedIOException("The test has gone", e);
        }
    }
}
