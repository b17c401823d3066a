package io.tidemark.broker.share.session;

import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The broker's side of one member's share session: the partitions that it reads, and the epoch of its next request. */
public final class ShareSession {
    static final int OPENING_EPOCH = 0;
    static final int CLOSING_EPOCH = -1;

    private final Key key;
    private final Set<Item> items = new LinkedHashSet<>();

    /** The partitions that the member has last seen without an error. */
    private final Set<Item> reported = new LinkedHashSet<>();

    private int epoch = 1;

    /** Identifies a session. */
    public record Key(String groupId, String memberId) {}

    /** A partition of a session. */
    public record Item(Uuid topicId, int partition) {}

    ShareSession(Key key) {
        this.key = key;
    }

    public Key key() {
        return key;
    }

    /** Returns the epoch that the next request must have. */
    int epoch() {
        return epoch;
    }

    void advance() {
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
    }

    /** Adds a partition that the member wants to read. */
    public void add(Item item) {
        items.add(item);
    }

    /** Removes a partition that the member no longer reads. */
    public void forget(Item item) {
        items.remove(item);
        reported.remove(item);
    }

    /**
     * Notes the outcome of a read, and returns whether the response lists the partition even without records: because it
     * is new in the session, has an error, or had one in the last response.
     */
    public boolean report(Item item, boolean hasError) {
        if (hasError) {
            reported.remove(item);
            return true;
        }
        return items.contains(item) && reported.add(item);
    }

    /** Returns the partitions in the order in which they are read next. */
    public List<Item> items() {
        return new ArrayList<>(items);
    }

    /** Moves a partition whose records were just sent behind all others. */
    public void moveToEnd(Item item) {
        if (items.remove(item)) {
            items.add(item);
        }
    }
}
