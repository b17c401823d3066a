package io.tidemark.broker.fetch;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.FetchRequest;
import io.tidemark.broker.protocol.message.FetchResponse;
import io.tidemark.broker.types.Metric;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The fetch sessions of a broker, at most {@code max.incremental.fetch.session.cache.slots}. */
public final class FetchSessions {
    /**
     * Any new session may replace one that was unused for longer than this. A more valuable session may replace one
     * that was in use for longer than this.
     */
    static final long EVICTION_MS = 120_000;

    private static final short FIRST_VERSION_WITH_TOPIC_IDS = 13;
    private static final String DOMAIN = "kafka.server";
    private static final String TYPE = "FetchSessionCache";

    private final int maxSlots;
    private final RandomGenerator random;
    private final Map<Integer, FetchSession> sessions = new HashMap<>();
    private long evictions;

    public FetchSessions(int maxSlots, RandomGenerator random) {
        this.maxSlots = maxSlots;
        this.random = random;
    }

    /**
     * Returns whether a request closes its session. A request without a session has the same epoch but no session id.
     * A consumer whose first fetch still waits has no id yet either, and closes with a request for no partition.
     */
    public static boolean isClosing(FetchRequest request) {
        return request.sessionEpoch() == FetchSession.CLOSING_EPOCH
                && (request.sessionId() != 0 || request.topics().isEmpty());
    }

    /** Returns whether a request comes from a follower. The field that says so depends on the request's version. */
    public static boolean isOfFollower(FetchRequest request) {
        return request.replicaId() >= 0 || request.replicaState().replicaId() >= 0;
    }

    /**
     * Changes a request so that it uses no session. Returns false for a request that continues a session: it cannot be
     * served alone, because it contains only the changes since the previous one.
     */
    public static boolean leaveSession(FetchRequest request) {
        if (request.sessionEpoch() > FetchSession.OPENING_EPOCH) {
            return false;
        }
        request.setSessionId(FetchSession.NO_SESSION).setSessionEpoch(FetchSession.CLOSING_EPOCH);
        return true;
    }

    /**
     * Opens the context of a request: adds the partitions of its session, or starts or closes a session.
     *
     * @param isFollower true for a follower, whose session has priority over a consumer's
     */
    public FetchContext open(FetchRequest request, short version, boolean isFollower, TopicNames names, long nowMs) {
        boolean usesTopicIds = version >= FIRST_VERSION_WITH_TOPIC_IDS;
        int sessionEpoch = request.sessionEpoch();
        if (sessionEpoch == FetchSession.OPENING_EPOCH || sessionEpoch == FetchSession.CLOSING_EPOCH) {
            sessions.remove(request.sessionId());
            List<FetchItem> items = distinct(FetchItems.of(request, usesTopicIds, names));
            return sessionEpoch == FetchSession.CLOSING_EPOCH
                    ? new Sessionless(items)
                    : new Opening(items, isFollower, usesTopicIds);
        }
        FetchSession session = sessions.get(request.sessionId());
        if (session == null) {
            return new Refused(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);
        }
        if (session.epoch() != sessionEpoch) {
            return new Refused(ErrorCode.INVALID_FETCH_SESSION_EPOCH);
        }
        if (session.usesTopicIds() != usesTopicIds) {
            return new Refused(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR);
        }
        FetchItems.of(request, usesTopicIds, names).forEach(session::put);
        FetchItems.forgotten(request, usesTopicIds).forEach(session::forget);
        session.resolve(names);
        if (session.isEmpty()) {
            sessions.remove(session.id());
            return new Sessionless(distinct(FetchItems.of(request, usesTopicIds, names)));
        }
        session.advance(nowMs);
        return new Incremental(session);
    }

    /** Returns the number of sessions. */
    public int size() {
        return sessions.size();
    }

    public List<Metric> metrics() {
        int partitions = sessions.values().stream().mapToInt(FetchSession::size).sum();
        return List.of(
                Metric.gauge(DOMAIN, TYPE, "NumIncrementalFetchSessions", sessions.size()),
                Metric.gauge(DOMAIN, TYPE, "NumIncrementalFetchPartitionsCached", partitions),
                Metric.counter(
                        DOMAIN, TYPE, "IncrementalFetchSessionEvictionsPerSec", Collections.emptyMap(), evictions));
    }

    private static List<FetchItem> distinct(List<FetchItem> items) {
        Map<FetchItem.Key, FetchItem> byKey = new LinkedHashMap<>();
        for (FetchItem item : items) {
            byKey.put(item.key(), item);
        }
        return List.copyOf(byKey.values());
    }

    private @Nullable FetchSession create(boolean isFollower, boolean usesTopicIds, int size, long nowMs) {
        if (sessions.size() >= maxSlots && !evictFor(isFollower, size, nowMs)) {
            return null;
        }
        int id;
        do {
            id = random.nextInt(1, Integer.MAX_VALUE);
        } while (sessions.containsKey(id));
        FetchSession session = new FetchSession(id, isFollower, usesTopicIds, nowMs);
        sessions.put(id, session);
        return session;
    }

    /**
     * Makes room for a new session by removing another one. Removes the session that was unused for longest, if that
     * is longer than the limit. Otherwise removes the least valuable session (consumers before followers, small before
     * large) if the new one is more valuable. A session is protected until it was in use for longer than the limit,
     * except that a follower may always replace a consumer's session.
     */
    private boolean evictFor(boolean isFollower, int size, long nowMs) {
        FetchSession stalest = null;
        FetchSession least = null;
        for (FetchSession session : sessions.values()) {
            if (stalest == null || isBefore(session.lastUsedMs(), session, stalest.lastUsedMs(), stalest)) {
                stalest = session;
            }
            // The age at the last use, as in Kafka, which updates a session's age only when it is used.
            boolean isOld = session.lastUsedMs() - session.createdMs() > EVICTION_MS;
            boolean isEvictable = isOld || (isFollower && !session.isFollower());
            if (isEvictable && (least == null || isWorthLess(session, least))) {
                least = session;
            }
        }
        if (stalest != null && nowMs - stalest.lastUsedMs() > EVICTION_MS) {
            sessions.remove(stalest.id());
            evictions++;
            return true;
        }
        if (least == null) {
            return false;
        }
        boolean isNewWorthMore = isFollower != least.isFollower() ? isFollower : size > least.size();
        if (isNewWorthMore) {
            sessions.remove(least.id());
            evictions++;
        }
        return isNewWorthMore;
    }

    private static boolean isBefore(long timeMs, FetchSession session, long otherTimeMs, FetchSession other) {
        return timeMs != otherTimeMs ? timeMs < otherTimeMs : session.id() < other.id();
    }

    private static boolean isWorthLess(FetchSession session, FetchSession other) {
        if (session.isFollower() != other.isFollower()) {
            return other.isFollower();
        }
        return session.size() != other.size() ? session.size() < other.size() : session.id() < other.id();
    }

    /** A full request that does not open a session. */
    private record Sessionless(List<FetchItem> items) implements FetchContext {
        @Override
        public FetchResponse respond(List<FetchedPartition> fetched, long nowMs) {
            return FetchResponses.of(ErrorCode.NONE, FetchSession.NO_SESSION, fetched);
        }
    }

    /** A refused request. The reader can start again with a full request. */
    private record Refused(ErrorCode error) implements FetchContext {
        @Override
        public List<FetchItem> items() {
            return List.of();
        }

        @Override
        public FetchResponse respond(List<FetchedPartition> fetched, long nowMs) {
            return FetchResponses.of(error, FetchSession.NO_SESSION, List.of());
        }
    }

    /** A full request that opens a session, if there is room. */
    private final class Opening implements FetchContext {
        private final List<FetchItem> items;
        private final boolean isFollower;
        private final boolean usesTopicIds;

        private Opening(List<FetchItem> items, boolean isFollower, boolean usesTopicIds) {
            this.items = items;
            this.isFollower = isFollower;
            this.usesTopicIds = usesTopicIds;
        }

        @Override
        public List<FetchItem> items() {
            return items;
        }

        @Override
        public FetchResponse respond(List<FetchedPartition> fetched, long nowMs) {
            FetchSession session = create(isFollower, usesTopicIds, items.size(), nowMs);
            if (session == null) {
                return FetchResponses.of(ErrorCode.NONE, FetchSession.NO_SESSION, fetched);
            }
            for (FetchedPartition partition : fetched) {
                session.put(partition.item());
                SessionPartition added = session.partition(partition.item());
                if (added != null) {
                    added.recordResponse(partition.data());
                }
            }
            return FetchResponses.of(ErrorCode.NONE, session.id(), fetched);
        }
    }

    /** A request that continues a session. */
    private static final class Incremental implements FetchContext {
        private final FetchSession session;
        private final int epochAfter;
        private final List<FetchItem> items;

        private Incremental(FetchSession session) {
            this.session = session;
            this.epochAfter = session.epoch();
            this.items = session.items();
        }

        @Override
        public long toldLogStartOffset(FetchItem item) {
            SessionPartition known = session.partition(item);
            return known == null ? -1 : known.toldLogStartOffset();
        }

        @Override
        public List<FetchItem> items() {
            return items;
        }

        @Override
        public FetchResponse respond(List<FetchedPartition> fetched, long nowMs) {
            if (session.epoch() != epochAfter) {
                // A later request of the session arrived first, so the state that this response would refer to is
                // outdated.
                return FetchResponses.of(ErrorCode.INVALID_FETCH_SESSION_EPOCH, session.id(), List.of());
            }
            List<FetchedPartition> changed = new ArrayList<>();
            for (FetchedPartition partition : fetched) {
                SessionPartition known = session.partition(partition.item());
                if (known == null || known.recordResponse(partition.data())) {
                    changed.add(partition);
                }
                if (SessionPartition.hasRecords(partition.data())) {
                    session.moveToEnd(partition.item());
                }
            }
            return FetchResponses.of(ErrorCode.NONE, session.id(), changed);
        }
    }
}
