package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.DiskSpace;
import io.tidemark.broker.disk.MappedFile;
import io.tidemark.broker.disk.PageCache;
import io.tidemark.broker.faults.disk.DiskNode.Folder;
import io.tidemark.broker.types.FolderNames;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A disk that can simulate a power loss of the files on another disk. It records which changes were not forced. {@link
 * #losePower} then changes the files and folders to a state that a real machine could have after a power loss: of the
 * changes that were not forced some are there, some are lost and some are torn, depending on the seed. The model is the
 * same as for the {@code SimulatedDisk} of the tests. Meant for the nodes of a test: recording an append takes two
 * numbers, and a deleted file is moved aside until no power loss can bring it back.
 *
 * <p>Changes are recorded for all folders that are created through this disk, or already exist when they are "created";
 * only the names of these folders themselves count as durable. Use one disk for all restarts of a node. When the power
 * is lost, no file may be open or locked.
 *
 * <p>Safe from any thread, like the disk below it.
 */
public final class PowerLossDisk implements Disk {
    /** The size of a block, which survives a power loss completely or torn. */
    private static final int BLOCK_BYTES = 512;

    /** Up to this size a replaced file is kept in memory. */
    private static final int SAVED_BYTES = 64 * 1024;

    /** With more changed names than this, all count as durable: a real journal is written every few seconds, too. */
    private static final int MOST_UNFORCED_NAMES = 4096;

    private final Disk under;
    private final FolderTree<TrackedFile> tree = new FolderTree<>();
    private final Set<Path> roots = new LinkedHashSet<>();
    private final UnlinkedFiles aside;

    /**
     * @param aside a folder for the exclusive use of this disk, on the same volume as the others; it need not exist,
     *     and is deleted when it is empty
     */
    public PowerLossDisk(Disk under, Path aside) {
        this.under = under;
        this.aside = new UnlinkedFiles(under, aside);
    }

    /** Changes the files to a state that a power loss could have left. No file may be open. */
    public synchronized void losePower(long seed) throws IOException {
        PowerLoss loss = new PowerLoss(under, tree, roots, aside);
        loss.apply(new SplittableRandom(seed), BLOCK_BYTES);
    }

    /** Makes all names durable, as after a clean shutdown: no deleted file can come back any more. */
    public synchronized void settleNames() throws IOException {
        tree.forceAll();
        aside.forgetAllBut(tree);
    }

    private boolean isTracked(Path path) {
        for (Path root : roots) {
            if (path.startsWith(root)) {
                return true;
            }
        }
        return false;
    }

    private @Nullable TrackedFile tracked(Path file) throws IOException {
        return isTracked(file) && tree.find(file) != null ? tree.content(file) : null;
    }

    private TrackedFile trackedOrNew(Path file) throws IOException {
        TrackedFile known = tracked(file);
        if (known != null) {
            return known;
        }
        TrackedFile created = new TrackedFile(under, 0);
        if (isTracked(file)) {
            tree.link(file, created);
            boundNames();
        }
        return created;
    }

    private void boundNames() throws IOException {
        if (tree.unforcedCount() > MOST_UNFORCED_NAMES) {
            settleNames();
        }
    }

    @Override
    public synchronized DiskFile open(Path file) throws IOException {
        DiskFile open = under.open(file);
        return isTracked(file) ? new TrackedHandle(open, trackedOrNew(file)) : open;
    }

    @Override
    public synchronized DiskFile openReadOnly(Path file) throws IOException {
        DiskFile open = under.openReadOnly(file);
        TrackedFile known = tracked(file);
        return known == null ? open : new TrackedHandle(open, known);
    }

    @Override
    public synchronized MappedFile map(Path file, long sizeBytes) throws IOException {
        if (!isTracked(file)) {
            return under.map(file, sizeBytes);
        }
        TrackedFile known;
        try (DiskFile open = under.open(file)) {
            known = trackedOrNew(file);
            known.beforeMap(open);
        }
        MappedFile mapped = under.map(file, sizeBytes);
        known.mapped(sizeBytes);
        return new TrackedMapping(under, mapped, known);
    }

    @Override
    public synchronized void extend(Path file, long sizeBytes) throws IOException {
        under.extend(file, sizeBytes);
        if (isTracked(file)) {
            trackedOrNew(file).extended(under.size(file));
        }
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return under.exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        return under.size(file);
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        return under.readAll(file);
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        if (!isTracked(file)) {
            under.replace(file, content);
            return;
        }
        AtomicFileWrite.durably(this, file, content);
    }

    @Override
    public void rewrite(Path file, byte[] content) throws IOException {
        if (!isTracked(file)) {
            under.rewrite(file, content);
            return;
        }
        AtomicFileWrite.unforced(this, file, content);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        return under.isDirectory(path);
    }

    @Override
    public synchronized @Nullable Closeable lock(Path file) throws IOException {
        Closeable lock = under.lock(file);
        if (lock != null) {
            trackedOrNew(file);
            // A node locks its folder when it starts. Before that, a test may have deleted or added files.
            Path directory = file.getParent();
            if (directory != null && isTracked(directory)) {
                adopt(directory, tree.folder(directory));
            }
        }
        return lock;
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        return under.list(directory);
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        if (isTracked(directory)) {
            Path parent = directory.getParent();
            if (parent != null && tree.find(directory) == null) {
                createDirectories(parent);
            }
            under.createDirectories(directory);
            if (tree.find(directory) == null) {
                tree.forceOtherSpellings(directory);
                tree.link(directory, new Folder());
                boundNames();
            }
            return;
        }
        under.createDirectories(directory);
        adopt(directory, tree.createDurable(directory));
        roots.add(directory);
    }

    /** Takes over the names in a folder that were added or deleted without this disk; they count as durable. */
    private void adopt(Path directory, Folder folder) throws IOException {
        Set<String> names = new LinkedHashSet<>();
        under.list(directory).forEach(entry -> names.add(entry.getFileName().toString()));
        if (!names.equals(folder.live.keySet())) {
            tree.force(folder);
            folder.live.keySet().retainAll(names);
            folder.durable.keySet().retainAll(names);
        }
        for (String name : names) {
            Path entry = directory.resolve(name);
            if (!folder.live.containsKey(name)) {
                DiskNode node = under.isDirectory(entry)
                        ? new Folder()
                        : new TrackedFile(under, Math.toIntExact(under.size(entry)));
                folder.live.put(name, node);
                folder.durable.put(name, node);
            }
            if (folder.live.get(name) instanceof Folder inner) {
                adopt(entry, inner);
            }
        }
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        if (!isTracked(from) || !isTracked(to) || tree.find(from) == null || from.equals(to)) {
            under.rename(from, to);
            return;
        }
        TrackedFile replaced = tree.find(to) instanceof TrackedFile file ? file : null;
        if (replaced != null && replaced.size() <= SAVED_BYTES) {
            byte[] bytes = under.readAll(to);
            under.rename(from, to);
            replaced.save(bytes);
            aside.add(replaced);
        } else if (replaced != null) {
            aside.move(replaced, to);
            under.rename(from, to);
        } else {
            under.rename(from, to);
        }
        tree.move(from, to);
        boundNames();
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        DiskNode node = isTracked(path) ? tree.find(path) : null;
        if (node == null) {
            under.delete(path);
            return;
        }
        if (node instanceof TrackedFile file) {
            aside.move(file, path);
        } else {
            under.delete(path);
        }
        tree.unlink(path);
        boundNames();
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        under.forceDirectory(directory);
        synchronized (this) {
            if (isTracked(directory) && tree.find(directory) instanceof Folder folder) {
                tree.force(folder);
                aside.onForced(tree);
            }
        }
    }

    @Override
    public FolderNames folderNames(Path sample) {
        return under.folderNames(sample);
    }

    @Override
    public DiskSpace space(Path directory) throws IOException {
        return under.space(directory);
    }

    @Override
    public PageCache pageCache() {
        return under.pageCache();
    }
}
