package io.tidemark.broker.types;

import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The limits that a file system puts on the names of folders, and so on topics: a replica's folder is named after its topic.
 *
 * @param ignoresCase whether names that differ only in case are one folder, as on Windows and by default on macOS
 * @param reservesDevices whether a name must not begin with that of a device and a dot, as on Windows
 */
@org.jetbrains.annotations.ApiStatus.Internal
public record FolderNames(boolean ignoresCase, boolean reservesDevices) {
    public static final FolderNames UNLIMITED = new FolderNames(false, false);

    /** Created on demand, so their folders must stay free. */
    private static final List<String> INTERNAL = List.of(
            InternalTopics.CLUSTER_METADATA,
            InternalTopics.CONSUMER_OFFSETS,
            InternalTopics.TRANSACTION_STATE,
            InternalTopics.SHARE_GROUP_STATE,
            InternalTopics.REMOTE_LOG_METADATA);

    /** Returns why the file system cannot hold a topic beside others, or null if it can. */
    public @Nullable String problem(String topic, Collection<String> others) {
        if (reservesDevices && topic.matches("(?i)(con|prn|aux|nul|com[1-9]|lpt[1-9])\\..*")) {
            return "Topic name [" + topic + "] cannot name a folder: Windows reserves ["
                    + topic.substring(0, topic.indexOf('.')) + "] before a dot for a device; choose another name";
        }
        if (!ignoresCase) {
            return null;
        }
        for (Collection<String> names : List.of(INTERNAL, others)) {
            for (String other : names) {
                if (other.equalsIgnoreCase(topic) && !other.equals(topic)) {
                    return "Topic name [" + topic + "] collides with topic [" + other
                            + "]: the file system of the log directories ignores case; choose another name, or"
                            + " keep the logs on a case-sensitive volume";
                }
            }
        }
        return null;
    }
}
