package io.tidemark.broker.log.directory;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The file {@code partition.metadata}, with the id of the topic that a partition folder belongs to. It distinguishes
 * the folder of a deleted topic from that of a new topic with the same name. Two lines: {@code version: 0}, and {@code
 * topic_id: } with the id.
 *
 * <p>Crash policy: written when the folder is created, and forced before the first append. A log without a topic id is
 * therefore empty.
 */
public final class PartitionMetadata {
    private static final String VERSION = "version: ";
    private static final String TOPIC_ID = "topic_id: ";
    private static final int ID_LENGTH = 22;

    private PartitionMetadata() {}

    public static void write(Disk disk, Path file, Uuid topicId) throws IOException {
        disk.rewrite(file, content(topicId));
    }

    /** Writes the file again and forces it. */
    public static void force(Disk disk, Path file, Uuid topicId) throws IOException {
        disk.replace(file, content(topicId));
    }

    private static byte[] content(Uuid topicId) {
        return (VERSION + "0\n" + TOPIC_ID + topicId).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether the file has zero bytes or an incomplete end; see the crash policy. */
    private static boolean isTorn(String text) {
        String beginning = VERSION + "0\n" + TOPIC_ID;
        return text.indexOf('\0') >= 0
                || beginning.startsWith(text)
                || (text.startsWith(beginning) && text.length() < beginning.length() + ID_LENGTH);
    }

    /** Reads the topic id; zero if the file is missing, empty or torn. */
    public static Uuid read(Disk disk, Path file) throws IOException {
        if (!disk.exists(file)) {
            return Uuid.ZERO;
        }
        // Git may have changed the line ends of a saved cluster.
        String text = UserText.clean(new String(disk.readAll(file), StandardCharsets.UTF_8));
        if (isTorn(text)) {
            return Uuid.ZERO;
        }
        String[] lines = text.split("\n", -1);
        if (lines.length < 2 || !lines[0].equals(VERSION + "0") || !lines[1].startsWith(TOPIC_ID)) {
            throw new IOException("File " + file + " holds [" + text + "]; expected the lines [" + VERSION + "0] and ["
                    + TOPIC_ID + "<id>]");
        }
        try {
            return Uuid.fromString(lines[1].substring(TOPIC_ID.length()).trim());
        } catch (IllegalArgumentException e) {
            throw new IOException("File " + file + " has an invalid topic id: " + e.getMessage(), e);
        }
    }
}
