package io.tidemark.broker.share.session;

import io.tidemark.broker.protocol.ErrorCode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The share sessions of a broker, at most {@code group.share.max.share.sessions}. */
public final class ShareSessions {
    private final int maxSessions;
    private final Map<ShareSession.Key, ShareSession> sessions = new LinkedHashMap<>();

    public ShareSessions(int maxSessions) {
        this.maxSessions = maxSessions;
    }

    /**
     * The session of a request.
     *
     * @param error NONE, or the reason why the request is refused
     * @param session the session, or null after an error
     * @param isNew whether this request has opened the session
     * @param isLast whether this request has closed the session
     */
    public record Opened(ErrorCode error, @Nullable ShareSession session, boolean isNew, boolean isLast) {
        private static Opened refused(ErrorCode error) {
            return new Opened(error, null, false, false);
        }
    }

    /** Finds the session of a ShareFetch request. Epoch 0 opens a session and replaces the member's old one. */
    public Opened fetch(ShareSession.Key key, int sessionEpoch, boolean hasAcknowledgements) {
        if (sessionEpoch != ShareSession.OPENING_EPOCH) {
            return next(key, sessionEpoch);
        }
        if (hasAcknowledgements) {
            // They would belong to the session that this request replaces.
            return Opened.refused(ErrorCode.INVALID_REQUEST);
        }
        sessions.remove(key);
        if (sessions.size() >= maxSessions) {
            return Opened.refused(ErrorCode.SHARE_SESSION_LIMIT_REACHED);
        }
        ShareSession session = new ShareSession(key);
        sessions.put(key, session);
        return new Opened(ErrorCode.NONE, session, true, false);
    }

    /** Finds the session of a ShareAcknowledge request, which cannot open one. */
    public Opened acknowledge(ShareSession.Key key, int sessionEpoch) {
        return sessionEpoch == ShareSession.OPENING_EPOCH
                ? Opened.refused(ErrorCode.INVALID_SHARE_SESSION_EPOCH)
                : next(key, sessionEpoch);
    }

    private Opened next(ShareSession.Key key, int sessionEpoch) {
        ShareSession session = sessions.get(key);
        if (session == null) {
            return Opened.refused(ErrorCode.SHARE_SESSION_NOT_FOUND);
        }
        if (sessionEpoch == ShareSession.CLOSING_EPOCH) {
            sessions.remove(key);
            return new Opened(ErrorCode.NONE, session, false, true);
        }
        if (sessionEpoch != session.epoch()) {
            return Opened.refused(ErrorCode.INVALID_SHARE_SESSION_EPOCH);
        }
        session.advance();
        return new Opened(ErrorCode.NONE, session, false, false);
    }

    /** Returns the members that have a session. */
    public List<ShareSession.Key> members() {
        return List.copyOf(sessions.keySet());
    }

    /** Returns whether a group has a session on this broker. */
    public boolean hasSessionOf(String groupId) {
        return sessions.keySet().stream().anyMatch(key -> key.groupId().equals(groupId));
    }

    /** Ends a session whose connection was closed. Returns false if it has ended before. */
    public boolean end(ShareSession session) {
        return sessions.remove(session.key(), session);
    }
}
