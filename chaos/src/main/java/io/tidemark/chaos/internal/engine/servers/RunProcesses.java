package io.tidemark.chaos.internal.engine.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Finds this JVM and the processes that it has started. */
final class RunProcesses {
    private RunProcesses() {}

    static Set<Long> ids(SocketTable system) throws IOException {
        Set<Long> ids = new HashSet<>(Set.of(ProcessHandle.current().pid()));
        ProcessHandle.current().descendants().forEach(child -> ids.add(child.pid()));
        // pg_ctl detaches PostgreSQL from its parent. The libraries that embed it hold a lock file in its data folder.
        for (Path file : system.heldBeside("postmaster.pid")) {
            try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
                lines.findFirst()
                        .filter(id -> id.matches("\\d{1,18}"))
                        .map(Long::valueOf)
                        .ifPresent(ids::add);
            }
        }
        return ids;
    }
}
