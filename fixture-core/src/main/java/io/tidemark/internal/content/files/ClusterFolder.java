package io.tidemark.internal.content.files;

import io.tidemark.broker.config.TieringConfigs;
import io.tidemark.broker.log.directory.PartitionFolder;
import io.tidemark.broker.types.ReplicaSnapshot;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;

/** A folder that contains the data folders of all nodes of a cluster, and from which a cluster can start. */
public record ClusterFolder(Path root) {
    /** The names of the nodes' folders, without the ids. */
    public static final String BROKER = "broker-";

    public static final String CONTROLLER = "controller-";
    public static final String META = "meta.properties";

    private static final String TIME = "time.ms";

    /** Is not copied: Windows refuses to read a locked file, and elsewhere closing it would release the lock. */
    private static final String LOCK = ".lock";

    /**
     * Copies the data folders of nodes into this folder. The nodes must not run meanwhile. Files that vanish during the
     * copy are skipped: they were about to be deleted.
     *
     * @param replicas the state of the replicas just before the nodes were paused
     * @throws IllegalArgumentException if this folder is not empty
     */
    public void copyFrom(Collection<Path> nodeFolders, Collection<ReplicaSnapshot> replicas) {
        try {
            Files.createDirectories(root);
            try (Stream<Path> inside = Files.list(root)) {
                if (inside.findAny().isPresent()) {
                    throw new IllegalArgumentException("Cannot save the cluster to [" + root
                            + "]: there is something in it; name an empty folder");
                }
            }
            FolderFormat.write(root, false);
            for (Path folder : nodeFolders) {
                copy(folder, root.resolve(folder.getFileName()));
                LogStarts.raise(root.resolve(folder.getFileName()), replicas);
            }
            FolderFormat.write(root, true);
        } catch (IOException e) {
            throw new ClusterException(
                    "Could not save the cluster to [" + root + "]: " + e + "; is it writable, and is there space?", e);
        }
    }

    /**
     * Copies the data folders from this folder into the folders of a new cluster.
     *
     * @param names the folder names of the new cluster's nodes, which must be the same as in this folder
     */
    public void copyTo(Collection<String> names, ClusterFiles files) {
        List<String> present = nodeFolders();
        if (!present.equals(names.stream().sorted().toList())) {
            throw new IllegalArgumentException("Folder [" + root + "] has the data of the nodes " + present
                    + ", but the cluster is to have " + names.stream().sorted().toList()
                    + ": set brokers(), controllers() and combined() to match the data");
        }
        try {
            for (String name : present) {
                copy(root.resolve(name), files.ofNode(name));
            }
            copy(root.resolve(TieringConfigs.DEFAULT_FOLDER), files.root().resolve(TieringConfigs.DEFAULT_FOLDER));
        } catch (IOException e) {
            throw new ClusterException(
                    "Could not copy the cluster out of [" + root + "]: " + e + "; is there space for it?", e);
        }
    }

    /** Sets the time that the clock of a cluster shows when it starts with this data, in milliseconds since 1970. */
    public void setTimeMs(long timeMs) throws IOException {
        Files.writeString(root.resolve(TIME), Long.toString(timeMs));
    }

    /** Returns the time of {@link #setTimeMs}; empty if a cluster starts at the system's time. */
    public OptionalLong timeMs() {
        Path file = root.resolve(TIME);
        try {
            return Files.exists(file) ? OptionalLong.of(Long.parseLong(Files.readString(file))) : OptionalLong.empty();
        } catch (IOException | NumberFormatException e) {
            throw new ClusterException("Could not read the time in [" + file + "]: " + e, e);
        }
    }

    /** Returns the id of the cluster that wrote the data. */
    public String clusterId() {
        for (String name : nodeFolders()) {
            Path folder = root.resolve(name);
            Properties meta = Files.exists(folder.resolve(META)) ? meta(folder) : new Properties();
            String id = meta.getProperty("cluster.id");
            // The version is the last line, so a torn file lacks it.
            if (id != null && meta.containsKey("version")) {
                return id;
            }
        }
        throw new IllegalArgumentException("Folder [" + root + "] has no node's data folder with a " + META
                + " in it: give what Cluster.saveTo() wrote, or the directory() of a cluster with keepFiles(true)");
    }

    /** Returns the sorted ids of the nodes whose folder names begin with {@code kind}. */
    public List<Integer> idsOf(String kind) {
        return nodeFolders().stream()
                .filter(name -> name.matches(kind + "[0-9]{1,9}"))
                .map(name -> Integer.valueOf(name.substring(kind.length())))
                .sorted()
                .toList();
    }

    /** Returns the content of {@code meta.properties} in the data folder of a node. */
    public static Properties meta(Path nodeFolder) {
        Properties meta = new Properties();
        try (InputStream in = Files.newInputStream(nodeFolder.resolve(META))) {
            meta.load(in);
        } catch (IOException e) {
            throw new ClusterException("Could not read [" + nodeFolder.resolve(META) + "]: " + e, e);
        }
        return meta;
    }

    private List<String> nodeFolders() {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        FolderFormat.check(root);
        try (Stream<Path> inside = Files.list(root)) {
            return inside.filter(ClusterFolder::isOfNode)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new ClusterException("Could not read the folder [" + root + "]: " + e, e);
        }
    }

    /** A power loss may have taken the {@code meta.properties} of a young node, which then formats its folder again. */
    private static boolean isOfNode(Path folder) {
        return Files.exists(folder.resolve(META))
                || (Files.isDirectory(folder)
                        && folder.getFileName().toString().matches("(" + BROKER + "|" + CONTROLLER + ")[0-9]+"));
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
                    throws IOException {
                if (PartitionFolder.isMarkedForDeletion(directory)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(to.resolve(from.relativize(directory).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (file.endsWith(LOCK)) {
                    return FileVisitResult.CONTINUE;
                }
                try {
                    UsedBytes.copy(file, to.resolve(from.relativize(file).toString()));
                } catch (NoSuchFileException e) {
                    // The node has just deleted the file.
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
    }
}
