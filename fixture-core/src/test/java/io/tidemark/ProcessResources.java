package io.tidemark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The system resources that this JVM uses at one moment.
 *
 * @param threads the names and ids of the running threads
 * @param descriptors the target of each open file descriptor; empty if the system does not provide them
 * @param mappedFiles the memory-mapped files below the given folder; empty if the system does not provide them
 */
record ProcessResources(Set<String> threads, List<String> descriptors, Set<String> mappedFiles) {
    static ProcessResources now(Path folder) {
        return new ProcessResources(threadNames(), openDescriptors(), mapped(folder));
    }

    private static Set<String> threadNames() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(Thread::isAlive)
                // JUnit runs the tests in such a pool, which starts another thread when a test blocks one.
                .filter(thread -> !(thread instanceof ForkJoinWorkerThread))
                // The JDK renames the thread that waits for a process when that ends, and an earlier test may have one.
                .map(thread -> thread.getName().replaceFirst(" \\(pid \\d+\\)$", "") + " #" + thread.threadId())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static List<String> openDescriptors() {
        Path own = Path.of("/proc/self/fd");
        List<String> open = new ArrayList<>();
        if (!Files.isDirectory(own)) {
            return open;
        }
        try (Stream<Path> descriptors = Files.list(own)) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    String target = Files.readSymbolicLink(descriptor).toString();
                    // Skips the directory that is being listed, and the files of the kernel. The JVM's own threads
                    // read the limits of its cgroup there at any moment.
                    if (!target.startsWith("/proc/") && !target.startsWith("/sys/")) {
                        open.add(target);
                    }
                } catch (IOException e) {
                    // The descriptor was closed after it was listed.
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return open.stream().sorted().toList();
    }

    private static Set<String> mapped(Path folder) {
        Path maps = Path.of("/proc/self/maps");
        if (!Files.exists(maps)) {
            return Set.of();
        }
        try (Stream<String> lines = Files.lines(maps)) {
            return lines.filter(line -> line.contains(folder.toString()))
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
