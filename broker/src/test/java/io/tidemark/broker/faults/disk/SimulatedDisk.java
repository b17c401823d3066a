package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.disk.MappedFile;
import io.tidemark.broker.faults.disk.DiskNode.Folder;
import io.tidemark.broker.faults.disk.DiskOperation.Kind;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A disk in memory that can lose what was not forced. The same calls and the same seeds always give the same result.
 * Use a {@link FaultyDisk} over it to inject errors too. The bytes of a file are durable once the file was forced, and
 * its name once the folder was; a forced file in a folder that was not forced can be lost.
 *
 * <p>Writes through a mapping are recorded when the mapping is forced or closed, or the power is lost. A file must not
 * grow by other means while it is mapped.
 *
 * <p>A call that breaks
 * the rules of {@link Disk} for mapped files throws an {@link IllegalStateException}, so that no caller takes it for a
 * failure of the disk.
 *
 * <p>Safe from any thread. Meant for logs of a few megabytes, because data that is not forced is stored twice.
 */
public final class SimulatedDisk implements Disk {
    /**
     * The size of a block, which survives a power loss completely or torn; small, so that small files have several.
     */
    private static final int BLOCK_BYTES = 512;

    private final FolderTree<SimulatedContent> tree = new FolderTree<>();
    private final DiskStop stop = new DiskStop();
    private int generation;

    /** Returns all operations that changed the disk since it was created, in order. */
    public synchronized List<DiskOperation> changes() {
        return List.copyOf(stop.changes());
    }

    /** Returns how many operations have changed the disk so far. */
    public synchronized int changeCount() {
        return stop.changes().size();
    }

    /** Stops the process after {@code changeCount} more changes: from then on all operations fail, including reads. */
    public synchronized void stopAfter(long changeCount) {
        stop.stopAfter(changeCount);
    }

    /** Returns whether the process was stopped by {@link #stopAfter}. */
    public synchronized boolean stopped() {
        return stop.stopped();
    }

    /** Starts a new process: nothing is open or locked, and the files are unchanged. */
    public synchronized void restart() {
        generation++;
        tree.forEachContent(content -> {
            content.locked = false;
            content.isRemoved = false;
            content.bytes.unmap();
        });
        stop.restart();
    }

    /** Starts a new process after a power loss: the seed decides what is left of the changes that were not forced. */
    public synchronized void powerLoss(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        tree.losePower(random, BLOCK_BYTES);
        restart();
    }

    /** Flips one bit of a file, durably. */
    public synchronized void flipBit(Path file, long bit) throws IOException {
        tree.content(file).bytes.flipBit(bit);
    }

    @Override
    public synchronized DiskFile open(Path file) throws IOException {
        return perform("open", file, () -> new SimulatedFile(this, file, openContent(file), generation, true));
    }

    @Override
    public synchronized DiskFile openReadOnly(Path file) throws IOException {
        return perform("open for reading", file, () -> {
            stop.pass(DiskOperation.of(Kind.LOOK_UP, file));
            return new SimulatedFile(this, file, tree.content(file), generation, false);
        });
    }

    private SimulatedContent openContent(Path file) throws IOException {
        if (tree.find(file) != null) {
            stop.pass(DiskOperation.of(Kind.LOOK_UP, file));
            return tree.content(file);
        }
        stop.pass(DiskOperation.of(Kind.CREATE, file));
        SimulatedContent content = new SimulatedContent();
        tree.link(file, content);
        return content;
    }

    @Override
    public synchronized MappedFile map(Path file, long sizeBytes) throws IOException {
        return perform("map " + sizeBytes + " bytes of", file, () -> {
            SimulatedContent content = openContent(file);
            stop.pass(new DiskOperation(Kind.MAP, file, sizeBytes, 0));
            if (sizeBytes < content.bytes.size()) {
                requireUnmapped(content, file, "shortened");
            }
            ByteBuffer buffer = content.bytes.map(Math.toIntExact(sizeBytes));
            return new SimulatedMappedFile(this, file, content, buffer, generation);
        });
    }

    @Override
    public synchronized boolean exists(Path path) throws IOException {
        return perform("look for", path, () -> look(path) != null);
    }

    @Override
    public synchronized boolean isDirectory(Path path) throws IOException {
        return perform("look for", path, () -> look(path) instanceof Folder);
    }

    private @Nullable DiskNode look(Path path) throws IOException {
        stop.pass(DiskOperation.of(Kind.LOOK_UP, path));
        return tree.find(path);
    }

    @Override
    public synchronized long size(Path file) throws IOException {
        return perform("take the size of", file, () -> {
            stop.pass(DiskOperation.of(Kind.LOOK_UP, file));
            return (long) tree.content(file).bytes.size();
        });
    }

    @Override
    public synchronized byte[] readAll(Path file) throws IOException {
        return perform("read", file, () -> {
            SimulatedContent content = tree.content(file);
            stop.pass(new DiskOperation(Kind.READ, file, 0, content.bytes.size()));
            return content.bytes.toArray();
        });
    }

    @Override
    public synchronized void replace(Path file, byte[] content) throws IOException {
        AtomicFileWrite.durably(this, file, content);
    }

    @Override
    public synchronized void rewrite(Path file, byte[] content) throws IOException {
        AtomicFileWrite.unforced(this, file, content);
    }

    @Override
    public synchronized @Nullable Closeable lock(Path file) throws IOException {
        SimulatedContent content = perform("lock", file, () -> openContent(file));
        if (content.locked) {
            return null;
        }
        content.locked = true;
        int holder = generation;
        return () -> unlock(content, holder);
    }

    private synchronized void unlock(SimulatedContent content, int holder) {
        if (holder == generation) {
            content.locked = false;
        }
    }

    @Override
    public synchronized List<Path> list(Path directory) throws IOException {
        return perform("list", directory, () -> {
            DiskNode node = look(directory);
            if (node == null) {
                return List.of();
            }
            return tree.folder(directory).live.keySet().stream()
                    .map(directory::resolve)
                    .sorted()
                    .toList();
        });
    }

    @Override
    public synchronized void createDirectories(Path directory) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && tree.find(parent) == null) {
            createDirectories(parent);
        }
        perform("create folder", directory, () -> {
            DiskNode there = look(directory);
            if (there == null) {
                stop.pass(DiskOperation.of(Kind.CREATE_FOLDER, directory));
                tree.link(directory, new Folder());
            } else if (!(there instanceof Folder)) {
                throw new IOException("it is a file");
            }
            return true;
        });
    }

    @Override
    public synchronized void rename(Path from, Path to) throws IOException {
        perform("rename to " + to + " what is", from, () -> {
            stop.pass(DiskOperation.of(Kind.RENAME, to));
            DiskNode replaced = from.equals(to) ? null : tree.find(to);
            requireUnmapped(tree.find(from), from, "renamed");
            requireUnmapped(replaced, to, "replaced");
            tree.move(from, to);
            onRemoved(replaced);
            return true;
        });
    }

    @Override
    public synchronized void delete(Path path) throws IOException {
        perform("delete", path, () -> {
            DiskNode deleted = look(path);
            if (deleted != null) {
                stop.pass(DiskOperation.of(Kind.DELETE, path));
                requireUnmapped(deleted, path, "deleted");
                tree.unlink(path);
                onRemoved(deleted);
            }
            return true;
        });
    }

    /** Checks a file, or all files below a folder. */
    static void requireUnmapped(@Nullable DiskNode node, Path path, String change) {
        if (node instanceof Folder folder) {
            folder.live.forEach((name, inner) -> requireUnmapped(inner, path.resolve(name), change));
        } else if (node instanceof SimulatedContent content && content.bytes.isMapped()) {
            throw new IllegalStateException(
                    "File " + path + " is " + change + " while it is mapped, which NTFS refuses; unmap it first");
        }
    }

    private static void onRemoved(@Nullable DiskNode node) {
        if (node instanceof SimulatedContent content) {
            content.isRemoved = true;
        }
    }

    @Override
    public synchronized void forceDirectory(Path directory) throws IOException {
        perform("force folder", directory, () -> {
            Folder folder = tree.folder(directory);
            stop.pass(DiskOperation.of(Kind.FORCE_FOLDER, directory));
            tree.force(folder);
            return true;
        });
    }

    /** Returns whether a file was opened by the current process. */
    boolean isOfThisProcess(int handleGeneration) {
        return handleGeneration == generation;
    }

    void pass(DiskOperation operation) throws IOException {
        stop.pass(operation);
    }

    /** An operation that can fail. */
    interface Attempt<T> {
        T run() throws IOException;
    }

    static <T> T perform(String what, Path path, Attempt<T> attempt) throws IOException {
        try {
            return attempt.run();
        } catch (IOException e) {
            throw FileSystemDisk.failed(what, path, e);
        }
    }
}
