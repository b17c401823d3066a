package io.tidemark.broker.faults.disk;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.DiskSpace;
import io.tidemark.broker.disk.DiskWait;
import io.tidemark.broker.disk.FileSystemDisk;
import io.tidemark.broker.disk.MappedFile;
import io.tidemark.broker.disk.PageCache;
import io.tidemark.broker.faults.disk.DiskOperation.Kind;
import io.tidemark.broker.types.FolderNames;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A disk that injects faults into another disk: errors, delays, lack of space, and flipped bits, also while a node is
 * using it. Without faults it passes everything on. An injected failure is an {@link IOException} with the same kind of
 * message as a real one: the operation and the file.
 *
 * <p>Access through a mapping has no injected faults, because a real one would crash the process. Mapping a file, and
 * forcing and closing a mapping, can fail.
 *
 * <p>Safe from any thread, like the disk below it.
 */
public final class FaultyDisk implements Disk {
    private static final String BESIDE_SUFFIX = ".tmp";

    private final Disk under;
    private final DiskFaults faults;
    private final ColdPages cold;

    public FaultyDisk(Disk under, DiskFaults faults) {
        this.under = under;
        this.faults = faults;
        this.cold = new ColdPages(under);
    }

    /** Returns the faults, to inject and heal them. */
    public DiskFaults faults() {
        return faults;
    }

    /**
     * Flips one bit of a file, as silent corruption does: no operation fails.
     *
     * @param bit the index of the bit, beginning with the lowest bit of the first byte
     * @throws IllegalArgumentException if the file is too short
     */
    public void flipBit(Path file, long bit) throws IOException {
        long position = bit / Byte.SIZE;
        try (DiskFile open = under.open(file)) {
            ByteBuffer one = ByteBuffer.allocate(1);
            if (position >= open.size() || open.read(one, position) != 1) {
                throw new IllegalArgumentException(
                        "Bit " + bit + " is not in " + file + ", which has " + open.size() + " bytes");
            }
            one.put(0, (byte) (one.get(0) ^ (1 << (bit % Byte.SIZE))));
            open.write(one.flip(), position);
        }
    }

    private void pass(String attempt, Kind kind, Path path) throws IOException {
        pass(attempt, new DiskOperation(kind, path, 0, 0));
    }

    private void pass(String attempt, DiskOperation operation) throws IOException {
        try {
            faults.pass(operation);
        } catch (IOException e) {
            throw FileSystemDisk.failed(attempt, operation.path(), e);
        }
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        pass("open", under.exists(file) ? Kind.LOOK_UP : Kind.CREATE, file);
        return new FaultyFile(under.open(file), file, faults, cold);
    }

    @Override
    public DiskFile openReadOnly(Path file) throws IOException {
        pass("open for reading", Kind.LOOK_UP, file);
        return new FaultyFile(under.openReadOnly(file), file, faults, cold);
    }

    @Override
    public MappedFile map(Path file, long sizeBytes) throws IOException {
        pass("map " + sizeBytes + " bytes of", new DiskOperation(Kind.MAP, file, sizeBytes, 0));
        return new FaultyMappedFile(under.map(file, sizeBytes), file, faults);
    }

    @Override
    public void extend(Path file, long sizeBytes) throws IOException {
        pass("extend to " + sizeBytes + " bytes", under.exists(file) ? Kind.LOOK_UP : Kind.CREATE, file);
        under.extend(file, sizeBytes);
    }

    @Override
    public boolean exists(Path path) throws IOException {
        pass("look for", Kind.LOOK_UP, path);
        return under.exists(path);
    }

    @Override
    public long size(Path file) throws IOException {
        pass("take the size of", Kind.LOOK_UP, file);
        return under.size(file);
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        pass("read", Kind.READ, file);
        return under.readAll(file);
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        passReplacement(file, content);
        pass("force", Kind.FORCE, file);
        pass("force folder", Kind.FORCE_FOLDER, file.resolveSibling(""));
        under.replace(file, content);
    }

    @Override
    public void rewrite(Path file, byte[] content) throws IOException {
        passReplacement(file, content);
        under.rewrite(file, content);
    }

    /** A replacement is first written to a second file, so there must be space for both. */
    private void passReplacement(Path file, byte[] content) throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + BESIDE_SUFFIX);
        pass("create", Kind.CREATE, beside);
        pass("write", new DiskOperation(Kind.WRITE, file, 0, content.length));
        long taken = faults.reserveSpace(content.length);
        faults.releaseSpace(taken);
        if (taken < content.length) {
            throw FileSystemDisk.failed("write", beside, DiskFaults.full());
        }
        pass("rename to " + file + " what is", Kind.RENAME, file);
    }

    @Override
    public boolean isDirectory(Path path) throws IOException {
        pass("look for", Kind.LOOK_UP, path);
        return under.isDirectory(path);
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        pass("lock", Kind.LOOK_UP, file);
        return under.lock(file);
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        pass("list", Kind.LOOK_UP, directory);
        return under.list(directory);
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        pass("create folder", under.exists(directory) ? Kind.LOOK_UP : Kind.CREATE_FOLDER, directory);
        under.createDirectories(directory);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        pass("rename to " + to + " what is", Kind.RENAME, to);
        under.rename(from, to);
        cold.forget(from);
        cold.forget(to);
    }

    @Override
    public void delete(Path path) throws IOException {
        pass("delete", Kind.DELETE, path);
        long size = faults.isLimited() && under.exists(path) && !under.isDirectory(path) ? under.size(path) : 0;
        under.delete(path);
        cold.forget(path);
        faults.releaseSpace(size);
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        pass("force folder", Kind.FORCE_FOLDER, directory);
        under.forceDirectory(directory);
    }

    @Override
    public FolderNames folderNames(Path sample) {
        return under.folderNames(sample);
    }

    @Override
    public DiskSpace space(Path directory) throws IOException {
        pass("take the size of the volume of", Kind.LOOK_UP, directory);
        DiskSpace space = under.space(directory);
        return new DiskSpace(space.totalBytes(), Math.min(space.usableBytes(), faults.freeBytes()));
    }

    @Override
    public PageCache pageCache() {
        return cold;
    }

    @Override
    public boolean hasSlowWrites() {
        return faults.hasSlowWrites();
    }

    @Override
    public DiskWait beforeWrite(Path file) {
        return faults.waitFor(DiskOperation.of(Kind.WRITE, file));
    }

    @Override
    public DiskWait beforeLoad(Path file, long position, long bytes) {
        return faults.waitForLoad(file, position, bytes);
    }

    @Override
    public DiskWait beforeRead(Path file, long position, long bytes) {
        Runnable warming = cold.missOf(file, position, bytes);
        DiskWait always = faults.waitForRead(file, position, bytes);
        return warming == null
                ? always
                : always.plus(faults.waitForCold(new DiskOperation(Kind.READ, file, position, bytes), warming));
    }
}
