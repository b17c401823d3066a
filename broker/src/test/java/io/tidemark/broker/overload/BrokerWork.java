package io.tidemark.broker.overload;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures how long a broker's loop and garbage collections have run on a processor. A request waits for this work on a
 * busy machine as on an idle one. Linux counts it for each thread; on other systems it is 0.
 */
final class BrokerWork {
    private static final String LOOP = "tidemark-broker";

    private final List<Path> counters = new ArrayList<>();

    BrokerWork(long processId) throws IOException {
        Path tasks = Path.of("/proc", Long.toString(processId), "task");
        if (!Files.isDirectory(tasks)) {
            return;
        }
        boolean hasLoop = false;
        for (Path thread : byAge(tasks)) {
            String name = nameOf(thread);
            // Linux cuts the names of the broker's other threads, which are younger, to that of the loop.
            boolean isLoop = !hasLoop && name.startsWith(LOOP);
            hasLoop |= isLoop;
            if (isLoop || name.startsWith("VM Thread") || name.startsWith("GC Thread")) {
                counters.add(thread.resolve("schedstat"));
            }
        }
        if (!hasLoop) {
            throw new IOException("No thread in " + tasks + " is named " + LOOP);
        }
    }

    /** Returns no name for a thread that has ended since the folder was listed, as idle compiler threads do. */
    private static String nameOf(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"));
        } catch (IOException ended) {
            return "";
        }
    }

    private static List<Path> byAge(Path tasks) throws IOException {
        try (Stream<Path> threads = Files.list(tasks)) {
            return threads.sorted(Comparator.comparingLong(
                            thread -> Long.parseLong(thread.getFileName().toString())))
                    .toList();
        }
    }

    /** Returns the sum over all threads since each was started. */
    long nanos() throws IOException {
        long sum = 0;
        for (Path counter : counters) {
            // The file has the time on a processor, the time spent waiting for one, and the number of time slices.
            sum += Long.parseLong(
                    Files.readString(counter, StandardCharsets.US_ASCII).split(" ", -1)[0]);
        }
        return sum;
    }
}
