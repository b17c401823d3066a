package io.tidemark.broker.simulation.world;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.OutboundFrame;
import io.tidemark.broker.transport.Network.FrameHandler;
import io.tidemark.broker.transport.Network.Link;
import io.tidemark.broker.types.KafkaPrincipal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One end of a simulated link.
 *
 * <pre>
 *   connecting --onOpen--> open --closed by either side, broken, or its process ended--> closed
 *        \---------------- refused, timed out, or closed ----------------/
 * </pre>
 */
final class SimulatedLink implements Link {
    private final SimulatedNetwork network;
    private final World world;
    private final String listenerName;
    private final FrameHandler handler;
    private final List<OutboundFrame> beforeOpen = new ArrayList<>();
    private final ArrayDeque<Arrival> inbox = new ArrayDeque<>();

    /** Requests that were sent to this end and have no response yet. */
    private final ArrayDeque<NetworkMonitor.Question> asked = new ArrayDeque<>();

    private NetworkFabric.@Nullable Pipe out;
    private @Nullable SimulatedLink peer;
    private @Nullable Consumer<ByteBuf> lookout;
    private int peerMachine;
    private boolean isOpen;
    private boolean isClosed;
    private boolean isClosedHere;
    private boolean isReadable = true;
    private boolean isLost;

    /** A frame, with the request that it responds to; null if the frame is a request. */
    private record Arrival(ByteBuf frame, NetworkMonitor.@Nullable Question answers) {}

    SimulatedLink(SimulatedNetwork network, String listenerName, FrameHandler handler) {
        this.network = network;
        this.world = network.world();
        this.listenerName = listenerName;
        this.handler = handler;
    }

    void connect(SimulatedMachine target, String address, long timeoutUs) {
        int here = network.machine().id();
        peerMachine = target.id();
        NetworkFabric.Pipe there = network.fabric().new Pipe(here, target.id());
        NetworkFabric.Pipe back = network.fabric().new Pipe(target.id(), here);
        out = there;
        there.send("connect", () -> {
            SimulatedNetwork.Binding binding = network.fabric().binding(address);
            if (binding == null) {
                back.send("refused", () -> closedFor(new IOException("Connection refused: " + address)));
            } else if (!isClosed) {
                SimulatedLink accepted = binding.accept(this, back);
                back.send("accepted", () -> opened(accepted));
            }
        });
        world.after(timeoutUs, here, "connect timeout", () -> {
            if (!isOpen) {
                closedFor(new IOException("Connection to " + address + " timed out"));
            }
        });
    }

    void accepted(SimulatedLink from, NetworkFabric.Pipe back) {
        peer = from;
        peerMachine = from.network.machine().id();
        out = back;
        isOpen = true;
        network.loop().execute(() -> {
            if (!isClosed) {
                handler.onOpen(this);
            }
        });
    }

    private void opened(SimulatedLink accepted) {
        peer = accepted;
        if (isClosed) {
            sayClosed(null);
            return;
        }
        isOpen = true;
        network.loop().execute(() -> {
            if (isClosed) {
                return;
            }
            handler.onOpen(this);
            List<OutboundFrame> waiting = new ArrayList<>(beforeOpen);
            beforeOpen.clear();
            waiting.forEach(this::transmit);
        });
    }

    @Override
    public void send(OutboundFrame frame) {
        if (isClosed) {
            frame.release();
        } else if (!isOpen || !beforeOpen.isEmpty()) {
            beforeOpen.add(frame);
        } else {
            transmit(frame);
        }
    }

    private void transmit(OutboundFrame frame) {
        SimulatedLink target = peer;
        NetworkFabric.Pipe pipe = out;
        if (isClosed || target == null || pipe == null) {
            frame.release();
            return;
        }
        ByteBuf bytes;
        try {
            bytes = Unpooled.wrappedBuffer(frame.toByteArray());
        } catch (IOException e) {
            // The records have been deleted. A part of the frame is already sent, so the link can only be closed.
            broken(e);
            return;
        } finally {
            frame.release();
        }
        Arrival arrival = new Arrival(bytes, note(bytes));
        if (arrival.answers() != null
                && network.fabric()
                        .isWithheld(
                                network.machine().id(),
                                peerMachine,
                                arrival.answers().api())) {
            return;
        }
        if (network.fabric().breaksNow()) {
            if (world.random().nextBoolean()) {
                pipe.send("frame", () -> target.arrived(arrival));
            }
            broken(new IOException("Connection reset"));
            return;
        }
        pipe.send("frame", () -> target.arrived(arrival));
    }

    /** Adds a frame to the trace and returns the request that it responds to; null if the frame is a request. */
    private NetworkMonitor.@Nullable Question note(ByteBuf bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), bytes.arrayOffset() + bytes.readerIndex(), bytes.readableBytes());
        world.trace().mix(crc.getValue());
        NetworkMonitor monitor = network.fabric().monitor();
        int here = network.machine().id();
        boolean isRequest = listenerName.isEmpty();
        NetworkMonitor.Question question = isRequest ? monitor.question(bytes, world.nowUs()) : asked.poll();
        SimulatedLink target = peer;
        if (isRequest && target != null && question != null) {
            target.asked.add(question);
        } else if (question != null) {
            monitor.onAnswer(here, question, bytes);
        }
        String name = question == null ? "?" : isRequest ? question.asking() : question.answering();
        world.trace().note(world.nowUs(), here, name, peerMachine, bytes.readableBytes());
        return isRequest ? null : question;
    }

    private void arrived(Arrival arrival) {
        if (isLost) {
            // This machine has restarted since, and its operating system resets connections that it does not know.
            sayClosed(new IOException("Connection reset by peer"));
        }
        if (isClosed) {
            return;
        }
        inbox.add(arrival);
        if (isReadable || lookout != null) {
            network.loop().execute(this::deliver);
        }
    }

    private void deliver() {
        // A lookout may answer the current request, which makes the link readable.
        for (lookAhead(); isReadable && !isClosed; lookAhead()) {
            Arrival arrival = inbox.poll();
            if (arrival == null) {
                return;
            }
            if (arrival.answers() != null) {
                network.fabric().monitor().onDelivery(network.machine().id(), arrival.answers());
            }
            handler.onFrame(this, arrival.frame());
        }
    }

    @Override
    public void onNextFrame(Consumer<ByteBuf> arrived) {
        lookout = arrived;
        if (!inbox.isEmpty()) {
            network.loop().execute(this::deliver);
        }
    }

    private void lookAhead() {
        Consumer<ByteBuf> told = lookout;
        if (told == null || isReadable || isClosed || inbox.isEmpty()) {
            return;
        }
        lookout = null;
        ApiKey waiting = asked.element().api();
        told.accept(inbox.element().frame());
        if (isReadable) {
            world.trace().onShortcut(waiting == ApiKey.FETCH ? Shortcut.FETCH_ANSWERED : Shortcut.SHARE_FETCH_ANSWERED);
        }
    }

    @Override
    public void readable(boolean wanted) {
        if (isReadable != wanted) {
            isReadable = wanted;
            lookout = null;
            if (wanted) {
                network.loop().execute(this::deliver);
            }
        }
    }

    /** Breaks the link. The other end is notified after the frames that are still in transit to it. */
    private void broken(IOException cause) {
        sayClosed(cause);
        closedFor(cause);
    }

    private void sayClosed(@Nullable IOException cause) {
        SimulatedLink other = peer;
        if (out != null && other != null) {
            out.send("closed", () -> other.closedFor(cause));
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosedHere = true;
            sayClosed(null);
            closedFor(null);
        }
    }

    private void closedFor(@Nullable IOException cause) {
        if (isClosed) {
            return;
        }
        isClosed = true;
        isOpen = false;
        network.forget(this);
        beforeOpen.forEach(OutboundFrame::release);
        beforeOpen.clear();
        network.loop().execute(() -> handler.onClosed(this, cause));
    }

    /**
     * Drops this end because its process has ended.
     *
     * @param isSaid whether the other end is notified, which needs a machine that still has power
     */
    void abandon(boolean isSaid) {
        isClosed = true;
        isOpen = false;
        isLost = !isSaid;
        if (isSaid) {
            sayClosed(new IOException("Connection reset by peer"));
        }
    }

    @Override
    public boolean isOpen() {
        return !isClosed;
    }

    @Override
    public boolean isClosedByPeer() {
        return isClosed && !isClosedHere;
    }

    @Override
    public KafkaPrincipal principal() {
        return KafkaPrincipal.ANONYMOUS;
    }

    @Override
    public String listenerName() {
        return listenerName;
    }

    @Override
    public @Nullable InetSocketAddress remoteAddress() {
        return null;
    }

    @Override
    public String toString() {
        return (listenerName.isEmpty() ? "link" : listenerName) + " "
                + network.machine().id() + " to " + peerMachine;
    }
}
