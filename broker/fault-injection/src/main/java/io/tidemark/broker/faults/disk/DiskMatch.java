package io.tidemark.broker.faults.disk;

import io.tidemark.broker.faults.disk.DiskOperation.Kind;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Selects operations of a disk by kind and by file. Safe from any thread.
 *
 * <pre>{@code
 * faults.failWhere(DiskMatch.of(Kind.WRITE).on(path -> path.endsWith("orders-0/00000000000000000000.log")));
 * }</pre>
 */
public final class DiskMatch implements Predicate<DiskOperation> {
    private final Set<Kind> kinds;
    private final Predicate<Path> paths;

    private DiskMatch(Set<Kind> kinds, Predicate<Path> paths) {
        this.kinds = kinds;
        this.paths = paths;
    }

    /** Selects all operations of these kinds. */
    public static DiskMatch of(Kind first, Kind... more) {
        return new DiskMatch(EnumSet.of(first, more), path -> true);
    }

    /** Selects all operations that change the disk. */
    public static DiskMatch changes() {
        Set<Kind> kinds = EnumSet.allOf(Kind.class);
        kinds.removeIf(kind -> !kind.changes());
        return new DiskMatch(kinds, path -> true);
    }

    /** Selects only operations on matching files and folders. */
    public DiskMatch on(Predicate<Path> only) {
        return new DiskMatch(kinds, only);
    }

    @Override
    public boolean test(DiskOperation operation) {
        return kinds.contains(operation.kind()) && paths.test(operation.path());
    }
}
