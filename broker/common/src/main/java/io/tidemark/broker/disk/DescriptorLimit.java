package io.tidemark.broker.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limit for open files of this process. */
final class DescriptorLimit {
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final Pattern LINE = Pattern.compile("(?m)^Max open files\\s+(\\d+)");

    /** The limit of a Java process on macOS; Windows has none. */
    private static final int ELSEWHERE = 10_240;

    /**
     * The divisor for the share of one disk: a process runs several nodes, each with its own disk, and needs
     * descriptors for sockets, libraries and test files.
     */
    private static final int SHARE = 24;

    private static final int LEAST_PER_DISK = 32;
    private static final int MOST_PER_DISK = 128;

    /** The JVM raises its limit when it starts, and never changes it again. */
    private static final int OF_THIS_PROCESS = ofThisProcess();

    private DescriptorLimit() {}

    /** Returns how many descriptors one disk may keep for files that are not in use. */
    static int perDisk() {
        return Math.max(LEAST_PER_DISK, Math.min(MOST_PER_DISK, OF_THIS_PROCESS / SHARE));
    }

    private static int ofThisProcess() {
        try {
            Matcher line = LINE.matcher(Files.readString(LIMITS));
            return line.find() ? (int) Math.min(Integer.MAX_VALUE, Long.parseLong(line.group(1))) : ELSEWHERE;
        } catch (IOException | NumberFormatException e) {
            return ELSEWHERE;
        }
    }
}
