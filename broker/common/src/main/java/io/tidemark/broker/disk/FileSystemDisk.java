package io.tidemark.broker.disk;

import io.tidemark.broker.types.FolderNames;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real disk: the default file system. Only recently used files keep a descriptor; see {@link OpenFiles}. Therefore
 * open files must be renamed and deleted through this same disk. Safe from any thread.
 */
public final class FileSystemDisk implements Disk {
    private static final Set<OpenOption> READ_WRITE =
            Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);

    /** The suffix of the file to which a replacement is written before it is renamed. */
    private static final String BESIDE_SUFFIX = ".tmp";

    private static final String TOO_MANY = "Too many open files";

    private final boolean forces;
    private final OpenFiles openFiles;

    public FileSystemDisk() {
        this(true, DescriptorLimit.perDisk());
    }

    /**
     * Creates a disk with a limit of its own for open files.
     *
     * @param forces whether forcing a file has an effect
     * @param maxDescriptors how many files that are not in use may keep their descriptor
     */
    public FileSystemDisk(boolean forces, int maxDescriptors) {
        this.forces = forces;
        this.openFiles = new OpenFiles(maxDescriptors);
    }

    /**
     * Creates a disk that does not force files, for files that need not survive a power loss of this machine. A process
     * crash does not lose anything.
     */
    public static FileSystemDisk withoutForces() {
        return new FileSystemDisk(false, DescriptorLimit.perDisk());
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        try {
            return new FileSystemFile(file, openFiles, openFiles.open(file, false, READ_WRITE), forces);
        } catch (IOException e) {
            throw failed("open", file, e);
        }
    }

    @Override
    public DiskFile openReadOnly(Path file) throws IOException {
        try {
            return new FileSystemFile(
                    file, openFiles, openFiles.open(file, true, Set.of(StandardOpenOption.READ)), forces);
        } catch (IOException e) {
            throw failed("open for reading", file, e);
        }
    }

    @Override
    public MappedFile map(Path file, long sizeBytes) throws IOException {
        // The mapping remains valid after the channel is closed. Mapping more than the file's size extends the file as
        // a sparse one.
        try (FileChannel channel = openFiles.channel(file, READ_WRITE)) {
            if (channel.size() > sizeBytes) {
                BusyFiles.retry(() -> channel.truncate(sizeBytes));
            }
            return new FileSystemMappedFile(file, Mapping.of(channel, sizeBytes), forces);
        } catch (IOException e) {
            throw failed("map " + sizeBytes + " bytes of", file, e);
        }
    }

    @Override
    public void extend(Path file, long sizeBytes) throws IOException {
        try {
            try {
                raiseLength(file, sizeBytes);
            } catch (FileNotFoundException e) {
                // This exception hides the reason. Opening a channel either throws it, or frees a descriptor for a
                // second attempt.
                openFiles.channel(file, READ_WRITE).close();
                raiseLength(file, sizeBytes);
            }
        } catch (IOException e) {
            throw failed("extend to " + sizeBytes + " bytes", file, e);
        }
    }

    private static void raiseLength(Path file, long sizeBytes) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            if (open.length() < sizeBytes) {
                open.setLength(sizeBytes);
            }
        }
    }

    /**
     * Uses the older API, which creates no exception for a missing file: a node checks dozens of them when it starts.
     */
    @Override
    public boolean exists(Path path) {
        return path.toFile().exists();
    }

    @Override
    public boolean isDirectory(Path path) {
        return path.toFile().isDirectory();
    }

    @Override
    public long size(Path file) throws IOException {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw failed("take the size of", file, e);
        }
    }

    @Override
    public byte[] readAll(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw failed("read", file, e);
        }
    }

    @Override
    public void replace(Path file, byte[] content) throws IOException {
        writeBesideAndRename(file, content, forces);
        forceDirectory(folderOf(file));
    }

    @Override
    public void rewrite(Path file, byte[] content) throws IOException {
        writeBesideAndRename(file, content, false);
    }

    private void writeBesideAndRename(Path file, byte[] content, boolean force) throws IOException {
        Path beside = file.resolveSibling(file.getFileName() + BESIDE_SUFFIX);
        try {
            BusyFiles.retry(() -> Files.deleteIfExists(beside));
            try (FileChannel channel =
                    openFiles.channel(beside, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE))) {
                ByteBuffer source = ByteBuffer.wrap(content);
                while (source.hasRemaining()) {
                    channel.write(source);
                }
                if (force) {
                    channel.force(true);
                }
            }
            BusyFiles.retry(() -> openFiles.rename(beside, file));
        } catch (IOException e) {
            throw failed("replace", file, e);
        }
    }

    @Override
    public @Nullable Closeable lock(Path file) throws IOException {
        FileChannel channel;
        try {
            channel = openFiles.channel(file, READ_WRITE);
        } catch (IOException e) {
            throw failed("open for a lock", file, e);
        }
        try {
            if (channel.tryLock() != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            // Another node in this process holds the lock.
        } catch (IOException e) {
            channel.close();
            throw failed("lock", file, e);
        }
        channel.close();
        return null;
    }

    @Override
    public List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw failed("list", directory, e);
        }
    }

    @Override
    public void createDirectories(Path directory) throws IOException {
        if (isDirectory(directory)) {
            return;
        }
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw failed("create folder", directory, e);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            BusyFiles.retry(() -> openFiles.rename(from, to));
        } catch (IOException e) {
            throw failed("rename to " + to + " what is", from, e);
        }
    }

    @Override
    public void delete(Path path) throws IOException {
        try {
            BusyFiles.retry(() -> openFiles.delete(path));
        } catch (IOException e) {
            throw failed("delete", path, e);
        }
    }

    @Override
    public void forceDirectory(Path directory) throws IOException {
        if (!forces && !isDirectory(directory)) {
            throw failed("force folder", directory, new NoSuchFileException(directory.toString()));
        }
        if (!forces || isWindows()) {
            // Windows neither needs nor supports this.
            return;
        }
        try (FileChannel channel = openFiles.channel(directory, Set.of(StandardOpenOption.READ))) {
            channel.force(true);
        } catch (IOException e) {
            throw failed("force folder", directory, e);
        }
    }

    @Override
    public FolderNames folderNames(Path sample) {
        Path upperCase = sample.resolveSibling(sample.getFileName().toString().toUpperCase(Locale.ROOT));
        return new FolderNames(exists(upperCase), isWindows());
    }

    @Override
    public DiskSpace space(Path directory) throws IOException {
        try {
            FileStore volume = Files.getFileStore(directory);
            return new DiskSpace(volume.getTotalSpace(), volume.getUsableSpace());
        } catch (IOException e) {
            throw failed("take the size of the volume of", directory, e);
        }
    }

    @Override
    public PageCache pageCache() {
        return LinuxPageCache.ofThisProcess();
    }

    private static boolean isWindows() {
        return java.io.File.separatorChar == '\\';
    }

    private static Path folderOf(Path file) {
        Path parent = file.getParent();
        if (parent == null) {
            throw new IllegalArgumentException("Path " + file + " has no folder; the disk takes absolute paths");
        }
        return parent;
    }

    /**
     * Returns an exception that names the operation and the path, and how to raise the limit if the process has too
     * many open files.
     */
    public static IOException failed(String attempt, Path path, IOException cause) {
        return new IOException("Cannot " + attempt + " " + path + ": " + reasonOf(cause), cause);
    }

    private static String reasonOf(IOException cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file or folder";
        }
        if (cause instanceof AccessDeniedException) {
            return "access is denied; check the permissions, and whether another program has a file open there";
        }
        String reason = cause instanceof FileSystemException system && system.getReason() != null
                ? system.getReason()
                : String.valueOf(cause.getMessage());
        return reason.contains(TOO_MANY)
                ? reason + "; this process has reached its limit; raise it with 'ulimit -n' before the start"
                : reason;
    }
}
