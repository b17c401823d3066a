package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.disk.BusyFiles;
import io.tidemark.broker.disk.FileTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The classes of a node's process in a file from which the JVM loads them without parsing and verifying them again (class
 * data sharing). A node then needs about a third less CPU time to start.
 *
 * <p>There is one archive for each Java and class path. The first node that finds none lists the classes that it loads.
 * After its start, another process writes them to the archive, for a few seconds at most; it ends with this JVM.
 *
 * <p>The archives are in a folder of the user beside the folders of clusters. It can be deleted at any time: without an
 * archive, or with one that the JVM does not accept, a node starts as usual.
 *
 * <p>An instance belongs to one process of a node, or of a service beside the cluster.
 *
 * <pre>{@code
 * JvmProcess process = JvmProcess.start(archive.prepare(), line -> {});
 * started.thenRun(archive::onStarted);
 * }</pre>
 */
public final class ClassArchive {
    private static final Logger LOG = LoggerFactory.getLogger(ClassArchive.class);

    private static final String SUFFIX = ".jsa";
    private static final String ATTEMPT_SUFFIX = ".new";
    private static final String LISTED_CLASSES = "listed";

    /** An archive has about 25 MB. The ones that were not used for longest are deleted. */
    private static final int MOST_ARCHIVES = 4;

    /** After that time, an attempt has failed or its JVM was killed. */
    private static final Duration LONGEST_ATTEMPT = Duration.ofMinutes(2);

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private final JvmCommand command;
    private final Path folder;
    private final Path archive;
    /** The folder of the one process that creates the archive. */
    private final Path attempt;

    private volatile boolean isListing;

    /**
     * @param parent the folder for temporary files
     * @param command starts the node without an archive
     */
    public ClassArchive(Path parent, JvmCommand command) {
        this.command = command;
        this.folder = parent.toAbsolutePath().resolve("tidemark-classes-" + System.getProperty("user.name"));
        String key = keyOf(command.classPath());
        this.archive = folder.resolve(key + SUFFIX);
        this.attempt = folder.resolve(key + ATTEMPT_SUFFIX);
    }

    /** Returns a key that changes with everything that makes the JVM reject an archive. */
    private static String keyOf(List<Path> classPath) {
        StringBuilder key = new StringBuilder();
        key.append(System.getProperty("java.home")).append(System.getProperty("java.vm.version"));
        for (Path jar : classPath) {
            key.append('\n').append(jar);
            key.append(' ').append(jar.toFile().length());
            key.append(' ').append(jar.toFile().lastModified());
        }
        return UUID.nameUUIDFromBytes(key.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns the archive, which may not exist yet. */
    Path file() {
        return archive;
    }

    /** Returns the command that starts the node with the archive, or that lists its classes if there is none yet. */
    public JvmCommand prepare() {
        try {
            if (!isPossible()) {
                return command;
            }
            if (Files.exists(archive)) {
                Files.setLastModifiedTime(archive, FileTime.from(Instant.now()));
                return command.withOptions("-Xshare:auto", "-XX:SharedArchiveFile=" + archive);
            }
            if (beginAttempt()) {
                isListing = true;
                return command.withOptions("-XX:DumpLoadedClassList=" + attempt.resolve(LISTED_CLASSES));
            }
        } catch (IOException e) {
            LOG.debug("{} starts without an archive of its classes", command.name(), e);
        }
        return command;
    }

    /** The JVM only archives classes from jars. Windows has no shell to end the process that writes the archive. */
    private boolean isPossible() throws IOException {
        return Shell.isPresent() && command.classPath().stream().allMatch(Files::isRegularFile) && isFolderSafe();
    }

    /** Creates the folder if necessary. Another user must not be able to put classes there. */
    private boolean isFolderSafe() throws IOException {
        if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        }
        PosixFileAttributes found = Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return found.isDirectory()
                && found.permissions().equals(OWNER_ONLY)
                && found.owner().equals(Files.getOwner(command.folder()));
    }

    /** Returns false if another process creates the archive at this time. */
    private boolean beginAttempt() throws IOException {
        if (isOutdated(attempt)) {
            FileTree.delete(attempt);
        }
        try {
            Files.createDirectory(attempt);
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    private static boolean isOutdated(Path attempt) throws IOException {
        return Files.exists(attempt)
                && Files.getLastModifiedTime(attempt)
                        .toInstant()
                        .isBefore(Instant.now().minus(LONGEST_ATTEMPT));
    }

    /** Creates the archive in the background if the node, which has started, has listed its classes. */
    public void onStarted() {
        if (!isListing) {
            return;
        }
        Path classes = attempt.resolve("classes");
        Path written = attempt.resolve("archive-" + ProcessHandle.current().pid());
        try {
            copyLines(attempt.resolve(LISTED_CLASSES), classes);
            // The folder of the cluster may be deleted meanwhile, and a JVM needs its working directory.
            JvmCommand writing = new JvmCommand(
                            "the archive of classes",
                            folder,
                            command.classPath(),
                            command.options(),
                            command.mainClass(),
                            List.of())
                    .withOptions(
                            "-Xshare:dump", "-XX:SharedClassListFile=" + classes, "-XX:SharedArchiveFile=" + written);
            JvmProcess process = JvmProcess.start(writing, line -> {});
            process.exit().thenAccept(code -> onWritten(process, written));
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("Cannot create an archive of the classes of nodes", e);
        }
    }

    /** Copies the complete lines of a file to which a node still writes. */
    private static void copyLines(Path from, Path to) throws IOException {
        String text = Files.readString(from, StandardCharsets.ISO_8859_1);
        Files.writeString(to, text.substring(0, text.lastIndexOf('\n') + 1), StandardCharsets.ISO_8859_1);
    }

    /** After a failure, the folder of the attempt stays until it is outdated, so that the next nodes do not repeat it. */
    private void onWritten(JvmProcess process, Path written) {
        try {
            if (process.exit().join() == 0 && Files.exists(written)) {
                BusyFiles.retry(() -> Files.move(written, archive, StandardCopyOption.ATOMIC_MOVE));
                FileTree.delete(attempt);
                // Last, because Windows refuses to delete an archive that a running node has mapped.
                deleteOldFiles();
            } else {
                LOG.debug("No archive of the classes of nodes was created. {}", process.describeExit());
            }
        } catch (IOException e) {
            LOG.debug("Cannot store the archive of the classes of nodes", e);
        }
    }

    private void deleteOldFiles() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.toList();
        }
        for (Path file : files) {
            if (file.toString().endsWith(ATTEMPT_SUFFIX) && isOutdated(file)) {
                FileTree.delete(file);
            }
        }
        List<Path> oldArchives = files.stream()
                .filter(file -> file.toString().endsWith(SUFFIX))
                .sorted(Comparator.comparing((Path file) -> file.toFile().lastModified())
                        .reversed())
                .skip(MOST_ARCHIVES)
                .toList();
        for (Path old : oldArchives) {
            FileTree.delete(old);
        }
    }
}
