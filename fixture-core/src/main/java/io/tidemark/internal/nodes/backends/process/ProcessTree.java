package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A process and all that it has started. Thread-safe.
 *
 * <p>A process whose parent has exited is no descendant any more. It stays a member if it was seen before, or on Linux
 * if it is in a session that the root leads.
 */
final class ProcessTree {
    private static final int STATE = 0;
    private static final int SESSION = 3;
    private static final int THREADS = 17;

    private final long rootPid;
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    ProcessTree(ProcessHandle root) {
        rootPid = root.pid();
        members.add(root);
    }

    synchronized void rememberDescendants() {
        topmost().forEach(member -> member.descendants().forEach(members::add));
    }

    /** Kills all members but those that only the slower search of {@link #running} finds. Does not wait. */
    synchronized void killKnown() {
        rememberDescendants();
        members.forEach(ProcessHandle::destroyForcibly);
    }

    /** Returns the members that run, parents first. */
    synchronized List<ProcessHandle> running() {
        // Once all have exited, the id of the root may belong to another process.
        if (!members.isEmpty()) {
            rememberDescendants();
            ProcessHandle.allProcesses()
                    .filter(process -> hasStatus(process, SESSION, Long.toString(rootPid)))
                    .forEach(members::add);
            members.removeIf(ProcessTree::hasExited);
        }
        return List.copyOf(members);
    }

    /** Returns the known members that run and whose parent is no member. */
    synchronized List<ProcessHandle> topmost() {
        return members.stream()
                .filter(member -> member.isAlive()
                        && member.parent().filter(members::contains).isEmpty())
                .toList();
    }

    /** Java takes a zombie for alive, and in a container without an init process an orphan stays one. */
    private static boolean hasExited(ProcessHandle process) {
        return !process.isAlive() || (hasStatus(process, STATE, "Z") && hasStatus(process, THREADS, "1"));
    }

    private static boolean hasStatus(ProcessHandle process, int field, String value) {
        return status(process)
                .filter(fields -> fields.length > field && fields[field].equals(value))
                .isPresent();
    }

    /** Returns the fields after the name in Linux's status line; nothing on other systems or after the exit. */
    private static Optional<String[]> status(ProcessHandle process) {
        try {
            String line = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            return Optional.of(line.substring(line.lastIndexOf(')') + 1).trim().split(" "));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
