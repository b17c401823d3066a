package io.tidemark.chaos.internal.engine.instances;

import io.tidemark.chaos.internal.engine.sockets.Peer;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Start;
import io.tidemark.chaos.internal.engine.sockets.SocketWrites.Writer;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.GatewayActivity;
import io.tidemark.chaos.internal.proxy.InstanceThreads;
import io.tidemark.chaos.internal.time.SystemTime;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The threads and the times of an instance, from one start to its end. What it sends while it starts or ends, such as a migration, is no work
 * on input. Thread-safe.
 */
public final class WatchedInstance {
    private static final Pattern HTTP_SELECTOR = Pattern.compile("(HttpClient-\\d+-)SelectorManager");

    /** The threads of Netty's native transports, and those that Reactor shares within the JVM. */
    private static final Pattern UNSEEN_THREADS =
            Pattern.compile("(?i)reactor-(http|tcp).*|.*(epoll|kqueue|io_?uring).*");

    final GatewayActivity activity;

    final Instant created = SystemTime.now();

    final Map<InetSocketAddress, InetSocketAddress> given;

    private final InstanceThreads threads;
    private final boolean isBehindGateway;

    /** How the names of the threads of its HTTP clients begin. */
    private final Set<String> httpClients = ConcurrentHashMap.newKeySet();

    /** The recorder may date the start of these after that of the instance. */
    private final List<Long> earlierThreads =
            Stream.of(InstanceThreads.allThreads()).map(Thread::threadId).toList();

    private volatile long starterId = -1;
    /** The recorder dates the start of a thread when it first runs, which may be after the instance has started. */
    private volatile List<String> threadsAtStart = List.of();

    private volatile Instant from = Instant.MAX;
    private volatile Instant until = Instant.MAX;
    private volatile Instant ended = Instant.MAX;
    private volatile boolean hasUnseenThreads;

    private WatchedInstance(
            InstanceThreads threads,
            GatewayActivity activity,
            boolean isBehindGateway,
            Map<InetSocketAddress, InetSocketAddress> given) {
        this.given = given;
        this.threads = threads;
        this.activity = activity;
        this.isBehindGateway = isBehindGateway;
    }

    /** Does not keep the gateway, which would keep each closed copy of the cluster in memory. */
    static WatchedInstance behind(Gateway gateway) {
        return new WatchedInstance(gateway.threads(), gateway.activity(), true, Map.of());
    }

    /**
     * Returns an instance of a test without faults, which reaches Kafka directly.
     *
     * @param given a view of the address that it was given for each service that it has asked for
     */
    public static WatchedInstance direct(Map<InetSocketAddress, InetSocketAddress> given) {
        return new WatchedInstance(new InstanceThreads(), new GatewayActivity(), false, given);
    }

    /** Runs code of the application, whose new threads belong to the instance. Behind a gateway, the caller has seen to that. */
    public <T> T call(Supplier<T> code) {
        return isBehindGateway ? code.get() : threads.call(code);
    }

    /**
     * Returns true if it is meant to write there. Without a gateway, it also has the real address of each service that a framework routes
     * only under faults.
     */
    boolean mayReach(Peer peer, Set<InetSocketAddress> routed) {
        return !isBehindGateway
                && (peer.isAmong(given.values()) || (peer.isAmong(routed) && !peer.isAmong(given.keySet())));
    }

    public void start(Runnable start) {
        starterId = Thread.currentThread().threadId();
        call(() -> {
            start.run();
            return "";
        });
        from = SystemTime.now();
        threadsAtStart =
                Stream.of(InstanceThreads.allThreads()).map(Thread::getName).toList();
    }

    public void end(Runnable end) {
        boolean isFirst = until.equals(Instant.MAX);
        if (isFirst) {
            until = SystemTime.now();
            hasUnseenThreads = hasLiveUnseenThreads();
        }
        try {
            end.run();
        } finally {
            if (isFirst) {
                ended = SystemTime.now();
            }
        }
    }

    /** Returns true if it has threads whose writes are not recorded. */
    boolean hasUnseenThreads() {
        return until.equals(Instant.MAX) ? hasLiveUnseenThreads() : hasUnseenThreads;
    }

    private boolean hasLiveUnseenThreads() {
        return threads.members().stream().map(Thread::getName).anyMatch(UNSEEN_THREADS.asMatchPredicate());
    }

    /** The threads of the JDK's HTTP client inherit nothing, so the client belongs to whoever has started its selector. */
    void onThread(Start start) {
        if (start.isParentKnown()) {
            threads.onStart(start.thread().id(), start.parent().id());
        }
        Matcher selector = HTTP_SELECTOR.matcher(start.thread().name());
        if (!selector.matches()) {
            return;
        }
        boolean isOfStart = start.parent().id() == starterId
                && start.time().isAfter(created)
                && !earlierThreads.contains(start.thread().id())
                && (start.time().isBefore(from)
                        || threadsAtStart.contains(start.thread().name()));
        if (isOfStart || owns(start.parent())) {
            httpClients.add(selector.group(1));
        }
    }

    /** Returns true for a thread whose owner is known only when {@link #onThread} has seen the start of its selector. */
    static boolean mayBeClaimedLater(Writer thread) {
        return thread.name().startsWith("HttpClient-");
    }

    boolean owns(Writer thread) {
        return threads.owns(thread.id(), thread.name()) || httpClients.stream().anyMatch(thread.name()::startsWith);
    }

    /** Returns true between its start and its end. */
    boolean isRunningAt(Instant time) {
        return time.isAfter(from) && time.isBefore(until);
    }

    boolean isStartingOrEndingAt(Instant time) {
        return time.isAfter(created) && !isRunningAt(time) && !hasEndedAt(time);
    }

    public boolean hasEndedAt(Instant time) {
        return !time.isBefore(ended);
    }

    /** Returns true from its first input until it has ended. */
    boolean hasInputAt(Instant time) {
        return !hasEndedAt(time) && activity.inputs().stream().anyMatch(time::isAfter);
    }
}
