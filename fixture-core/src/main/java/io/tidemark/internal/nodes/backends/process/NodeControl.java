package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.faults.control.BrokerCommand.NoticeCrash;
import io.tidemark.broker.faults.control.FaultCommand;
import io.tidemark.broker.faults.control.FaultCommand.RefuseConnections;
import io.tidemark.broker.faults.control.FaultCommand.YieldPorts;
import io.tidemark.broker.faults.control.NodeCommand;
import io.tidemark.broker.faults.event.NodeListener;
import io.tidemark.broker.faults.event.TriggerQuestion;
import io.tidemark.broker.faults.wire.CommandEncoding;
import io.tidemark.broker.faults.wire.EventEncoding;
import io.tidemark.broker.faults.wire.Replies;
import io.tidemark.broker.protocol.InvalidMessageException;
import io.tidemark.broker.protocol.MessageReader;
import io.tidemark.broker.protocol.MessageWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The test's end of its connection to the process of a node: sends commands and steps, and receives replies and events.
 *
 * <p>Frames are held back while the process cannot read them: before it has started, and while it is paused. They are the
 * first that it reads afterwards. Fault commands are confirmed at once in this time, because they are in effect before the
 * node does anything else.
 */
final class NodeControl {
    private static final Logger LOG = LoggerFactory.getLogger(NodeControl.class);

    private final String name;
    private final NodeListener listener;
    private final Replies replies = new Replies();
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, Exchange<?>> pending = new ConcurrentHashMap<>();
    private final List<MessageWriter> held = new ArrayList<>();
    private boolean isHolding = true;
    private volatile boolean isStarting;
    private boolean hasEnded;
    private @Nullable ControlSocket socket;
    private @Nullable Thread receiver;

    NodeControl(String name, NodeListener listener) {
        this.name = name;
        this.listener = listener;
    }

    /** A thread that receives the frames of one node. It must not wait for a reply of any node. */
    private static final class Receiver extends Thread {
        Receiver(Runnable task, String name) {
            super(task, name);
            setDaemon(true);
        }
    }

    static boolean isOnReceiver() {
        return Thread.currentThread() instanceof Receiver;
    }

    /** Begins to use a connection to the process, and sends what was held back. */
    synchronized void connect(ControlSocket connected) {
        socket = connected;
        Thread receiving = new Receiver(() -> receiveAll(connected), "tidemark-control of " + name);
        receiver = receiving;
        receiving.start();
        release();
    }

    /**
     * Has the node take a step, and holds back all later frames. The process can be paused when the result is complete,
     * because the earlier frames have their replies then.
     */
    synchronized CompletableFuture<Void> holdAfter(NodeStep step) {
        CompletableFuture<Void> taken = take(step, 0);
        isHolding = true;
        return taken;
    }

    /** Completes when every event is received that the node has sent so far. A paused node sends none. */
    synchronized CompletableFuture<Void> awaitEvents() {
        return isHolding ? CompletableFuture.allOf() : take(NodeStep.SYNC, 0).exceptionally(failure -> null);
    }

    /** Sends what was held back. */
    synchronized void release() {
        isHolding = false;
        held.forEach(this::write);
        held.clear();
    }

    <R> CompletableFuture<R> send(NodeCommand<R> command) {
        long id = lastId.incrementAndGet();
        MessageWriter frame = FrameType.COMMAND.frame(id);
        CommandEncoding.COMMAND.write(frame, command);
        Exchange<R> sent =
                new Exchange<>(new CompletableFuture<>(), replies.to(command), command instanceof FaultCommand);
        synchronized (this) {
            if (isStarting && socket == null && command instanceof NoticeCrash) {
                // The node would read it after its start, when the other one may run again.
                sent.result().complete(null);
                return sent.result();
            }
            if (isHolding
                    && sent.isFault()
                    && !(command instanceof RefuseConnections || command instanceof YieldPorts)) {
                sent.result().complete(null);
            }
            exchange(id, frame, sent);
        }
        return sent.result();
    }

    /** Has the node take a step. The result completes when it is done. */
    CompletableFuture<Void> take(NodeStep step, long seed) {
        if (step == NodeStep.START) {
            isStarting = true;
        }
        long id = lastId.incrementAndGet();
        MessageWriter frame = FrameType.STEP.frame(id);
        frame.writeByte(step.ordinal());
        frame.writeLong(seed);
        Exchange<Void> taken = new Exchange<>(new CompletableFuture<>(), CommandEncoding.CONFIRMATION, false);
        exchange(id, frame, taken);
        return taken.result();
    }

    private synchronized void exchange(long id, MessageWriter frame, Exchange<?> sent) {
        if (hasEnded) {
            sent.end(name + " is not running");
            return;
        }
        pending.put(id, sent);
        writeOrHold(frame);
    }

    private synchronized void writeOrHold(MessageWriter frame) {
        if (isHolding) {
            held.add(frame);
        } else {
            write(frame);
        }
    }

    private void write(MessageWriter frame) {
        ControlSocket connected = socket;
        if (connected != null) {
            try {
                connected.send(frame);
            } catch (IOException e) {
                // The process has ended. Everything that is pending fails when its exit is noticed.
                LOG.debug("{} does not receive any more", name, e);
            }
        }
    }

    private void receiveAll(ControlSocket connected) {
        try (connected) {
            for (MessageReader frame = connected.receive(ControlSocket.MAX_FRAME_BYTES);
                    frame != null;
                    frame = connected.receive(ControlSocket.MAX_FRAME_BYTES)) {
                receive(frame);
            }
        } catch (IOException e) {
            // A killed process may reset the connection.
            LOG.debug("{} does not send any more", name, e);
        } catch (InvalidMessageException e) {
            LOG.error("{} sent an invalid message, and is ended", name, e);
        }
    }

    private void receive(MessageReader frame) {
        FrameType type = FrameType.of(frame);
        if (type == FrameType.EVENT) {
            listener.onEvent(EventEncoding.EVENT.read(frame));
            return;
        }
        long id = frame.readLong("id");
        if (type == FrameType.QUESTION) {
            listener.onQuestion(new TriggerQuestion(frame.readLong("fault id"))).thenAccept(isYes -> answer(id, isYes));
            return;
        }
        Exchange<?> done = pending.remove(id);
        if (done != null && type == FrameType.REPLY) {
            done.complete(frame);
        } else if (done != null) {
            done.fail(frame);
        }
    }

    private void answer(long questionId, boolean isYes) {
        MessageWriter frame = FrameType.ANSWER.frame(questionId);
        frame.writeBoolean(isYes);
        writeOrHold(frame);
    }

    /**
     * Ends all exchanges after the process has exited. On return, everything is received that it has sent.
     *
     * @param reason the message with which commands and steps without a reply fail
     */
    void end(String reason) {
        Thread receiving;
        synchronized (this) {
            hasEnded = true;
            held.clear();
            receiving = receiver;
        }
        if (receiving != null) {
            try {
                receiving.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        pending.values().forEach(unfinished -> unfinished.end(reason));
        pending.clear();
    }
}
