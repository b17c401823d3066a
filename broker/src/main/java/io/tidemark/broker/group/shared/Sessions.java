package io.tidemark.broker.group.shared;

import io.tidemark.broker.group.shared.Deadlines.Due;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of the members of groups whose assignment the coordinator computes. Each heartbeat renews the session of its
 * member. Sessions are not logged: after a failover they all begin again.
 *
 * <p>A killed process does not leave its group, and its session lasts long. With a disconnect timeout, the session also
 * ends that long after the member's client has closed its connection. A connection that the broker has closed says nothing about the
 * member, which may wait for its {@code reconnect.backoff.ms}.
 */
public final class Sessions {
    /** The number of checks within the disconnect timeout. The session ends if all of them find a closed connection. */
    private static final int CHECKS = 4;

    /** The time after which a departure is tried again if the log has refused it. */
    private static final int RETRY_MS = 500;

    private final Deadlines<GroupDeadline> deadlines;
    private final Map<SessionEnd, Contact> contacts = new LinkedHashMap<>();

    public Sessions(Deadlines<GroupDeadline> deadlines) {
        this.deadlines = deadlines;
    }

    /**
     * The timeouts of a session.
     *
     * @param timeoutMs the time after the last heartbeat at which the session ends
     * @param disconnectTimeoutMs the time for which the connection may be closed, or {@link #NO_LIMIT}
     */
    public record Terms(int timeoutMs, int disconnectTimeoutMs) {
        /** Only the session timeout counts, as in Apache Kafka. */
        public static final int NO_LIMIT = 0;
    }

    /** The end of a member's session. */
    public record SessionEnd(String groupId, String memberId) implements GroupDeadline {}

    /** The next check of a member's connection. */
    public record ConnectionCheck(SessionEnd session) implements GroupDeadline {}

    /**
     * The last connection of a member.
     *
     * @param closedChecks the number of checks in a row that have found it closed
     */
    private record Contact(Connection connection, int disconnectTimeoutMs, int closedChecks) {
        int checkIntervalMs() {
            return Math.max(disconnectTimeoutMs / CHECKS, 1);
        }

        Contact checked() {
            return new Contact(connection, disconnectTimeoutMs, connection.isClosedByClient() ? closedChecks + 1 : 0);
        }
    }

    /** Begins the session of a member that was restored from the log, so that its connection is unknown. */
    public void begin(String groupId, String memberId, int timeoutMs, long nowMs) {
        renew(groupId, memberId, Connection.UNKNOWN, new Terms(timeoutMs, Terms.NO_LIMIT), nowMs);
    }

    /** Renews the session of a member that has sent a request. */
    public void renew(String groupId, String memberId, Connection connection, Terms terms, long nowMs) {
        SessionEnd session = new SessionEnd(groupId, memberId);
        Contact contact = new Contact(connection, terms.disconnectTimeoutMs, 0);
        contacts.put(session, contact);
        deadlines.set(session, nowMs, terms.timeoutMs);
        if (terms.disconnectTimeoutMs != Terms.NO_LIMIT) {
            deadlines.set(new ConnectionCheck(session), nowMs, contact.checkIntervalMs());
        }
    }

    /** Forgets the session of a member that has left. */
    public void end(String groupId, String memberId) {
        SessionEnd session = new SessionEnd(groupId, memberId);
        contacts.remove(session);
        deadlines.cancel(session);
        deadlines.cancel(new ConnectionCheck(session));
    }

    /**
     * Ends the session of a member whose departure is about to be logged. If the log refuses it, the session ends once more
     * after a short time, so that the member does not stay in the group for ever.
     */
    public void endAfterAppend(String groupId, String memberId, long nowMs) {
        end(groupId, memberId);
        begin(groupId, memberId, RETRY_MS, nowMs);
    }

    /**
     * Handles a due {@link SessionEnd} or {@link ConnectionCheck}.
     *
     * @return the session that is over, or null if it continues
     */
    public @Nullable SessionEnd onDeadline(Due<GroupDeadline> due, long nowMs) {
        if (due.key() instanceof ConnectionCheck check) {
            return onConnectionCheck(check, nowMs);
        }
        SessionEnd session = (SessionEnd) due.key();
        Contact contact = contacts.get(session);
        if (ClockLeaps.isOver(due, contact != null && contact.connection.isReachable())) {
            contacts.remove(session);
            return session;
        }
        deadlines.postpone(due, nowMs, ClockLeaps.LOOK_AGAIN_MS);
        return null;
    }

    private @Nullable SessionEnd onConnectionCheck(ConnectionCheck check, long nowMs) {
        Contact contact = contacts.get(check.session);
        if (contact == null) {
            return null;
        }
        Contact checked = contact.checked();
        if (checked.closedChecks > CHECKS) {
            return check.session;
        }
        contacts.put(check.session, checked);
        deadlines.set(check, nowMs, checked.checkIntervalMs());
        return null;
    }
}
