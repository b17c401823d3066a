package io.tidemark.containers;

import com.github.dockerjava.api.exception.DockerException;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.nodes.backends.NodeSpec;
import io.tidemark.internal.support.failures.CauseChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;

/**
 * The files that the containers of a cluster see, from its start to its end. The class path is copied to a volume. The
 * data is in the folder of the cluster if the engine shares that, and otherwise in the volume too.
 */
final class ClusterStorage implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterStorage.class);
    private static final String DATA = "data";
    private static final String LIBRARIES = ContainerCommand.LIBRARIES.substring(EngineVolume.PATH.length() + 1);
    private static final List<String> FOLDER_CONFIGS = List.of(
            BrokerConfigs.LOG_DIRS,
            BrokerConfigs.LOG_DIR,
            BrokerConfigs.METADATA_LOG_DIR,
            BrokerConfigs.CORDONED_LOG_DIRS);

    private final Path folder;
    private final ContainerGuard guard;
    private final EngineVolume volume;
    private final boolean isShared;
    private final String owner;
    private final Set<Path> libraries = new HashSet<>();
    /** The folders on this machine of the nodes whose data is in the volume, by their ids. */
    private final Map<Integer, Path> nodeFolders = new HashMap<>();

    private ClusterStorage(Path folder, ContainerGuard guard, EngineVolume volume, FolderSharing wanted)
            throws IOException {
        this.folder = folder;
        this.guard = guard;
        this.volume = volume;
        List<String> security = Objects.requireNonNullElse(
                DockerClientFactory.instance().getInfo().getSecurityOptions(), List.of());
        FolderSharing sharing = wanted.restrictTo(folder, security);
        if (sharing == FolderSharing.AUTO) {
            this.isShared = volume.createContainerAndProbe();
        } else {
            this.isShared = sharing == FolderSharing.ALWAYS;
            volume.createContainer(isShared);
        }
        this.owner = FolderSharing.owner(folder, isShared, security);
        if (!isShared) {
            volume.upload(this::addFirstData);
        }
    }

    /** @param folder the folder of the cluster on this machine, with the data that the cluster starts from */
    static ClusterStorage open(String image, Path folder, FolderSharing sharing) {
        ContainerGuard guard = new ContainerGuard();
        EngineVolume volume = null;
        try {
            volume = new EngineVolume(image, guard.labels(), absolute(folder));
            return new ClusterStorage(absolute(folder), guard, volume, sharing);
        } catch (IOException | RuntimeException e) {
            remove(volume, guard);
            throw new ClusterException(
                    "Cannot prepare containers of the image [" + image + "]: " + CauseChain.rootOf(e), e);
        }
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private void addFirstData(TarArchiveOutputStream tar) throws IOException {
        TarFiles.addFolder(tar, DATA);
        try (Stream<Path> inside = Files.list(folder)) {
            for (Path data : inside.filter(Files::isDirectory).toList()) {
                TarFiles.addTree(tar, inVolume(data), data);
            }
        }
    }

    Path folder() {
        return folder;
    }

    boolean isAt(Path other) {
        return folder.equals(absolute(other));
    }

    boolean isShared() {
        return isShared;
    }

    /** Gives a container the files, and the user that may write the data. */
    void applyTo(GenericContainer<?> container) {
        container
                .withLabels(guard.labels())
                .withCreateContainerCmdModifier(create -> Objects.requireNonNull(
                                create.withUser(owner).getHostConfig())
                        .withMounts(volume.mounts(isShared))
                        // SELinux would refuse the access to the mounts, or change the labels of the user's files.
                        .withSecurityOpts(List.of("label=disable")));
    }

    private String inVolume(Path path) {
        return TarFiles.resolve(DATA, folder.relativize(absolute(path)));
    }

    /** Returns the path in containers for one in the folder of the cluster. */
    private String inContainer(Path path) {
        return isShared ? absolute(path).toString() : EngineVolume.PATH + "/" + inVolume(path);
    }

    /** Returns the configuration of a node with the paths that its folders have in containers. */
    synchronized NodeSpec addNode(NodeSpec spec, Path nodeFolder) {
        if (!isShared) {
            nodeFolders.put(spec.nodeId(), nodeFolder);
        }
        SortedMap<String, String> properties = new TreeMap<>(spec.properties());
        for (String config : FOLDER_CONFIGS) {
            properties.computeIfPresent(
                    config,
                    (name, paths) -> Arrays.stream(paths.split(","))
                            .map(path -> path.equals("*") ? path : inContainer(Path.of(path.strip())))
                            .collect(Collectors.joining(",")));
        }
        return new NodeSpec(spec.nodeId(), properties, spec.seed());
    }

    /** Deletes the data that a node has in the volume. */
    synchronized void removeNode(int nodeId) {
        Path own = nodeFolders.remove(nodeId);
        if (own == null) {
            return;
        }
        try {
            // An engine has no request that deletes, but it replaces a folder by a file.
            volume.upload(tar -> {
                TarFiles.addFile(tar, inVolume(own), new byte[0]);
                TarFiles.addFolder(tar, inVolume(own));
            });
        } catch (IOException | DockerException e) {
            throw new ClusterException(
                    "Cannot delete the data of node " + nodeId + " in the container engine: " + e, e);
        }
    }

    /** Copies those jars and folders of a class path that the volume does not have yet. */
    synchronized void addLibraries(List<Path> classPath) throws IOException {
        List<Path> missing = classPath.stream()
                .filter(library -> !libraries.contains(library))
                .toList();
        if (!missing.isEmpty()) {
            volume.upload(tar -> {
                TarFiles.addFolder(tar, LIBRARIES);
                for (Path library : missing) {
                    TarFiles.addTree(tar, LIBRARIES + "/" + ContainerCommand.nameOf(library), library);
                }
            });
            libraries.addAll(missing);
        }
    }

    /** Writes a file beside the folders of the nodes, and returns its path in containers. */
    synchronized String write(String name, byte[] content) throws IOException {
        Path file = folder.resolve(name);
        if (isShared) {
            Files.write(file, content);
        } else {
            volume.upload(tar -> TarFiles.addFile(tar, inVolume(file), content));
        }
        return inContainer(file);
    }

    /** Brings a file or folder in the folder of the cluster up to date. */
    synchronized void copyHere(Path path) {
        try {
            if (!isShared) {
                volume.download(inContainer(path), absolute(path));
            }
        } catch (IOException | DockerException e) {
            throw new ClusterException("Cannot copy [" + inContainer(path) + "] from the container engine: " + e, e);
        }
    }

    @Override
    public synchronized void close() {
        remove(volume, guard);
    }

    private static void remove(@Nullable EngineVolume volume, ContainerGuard guard) {
        try {
            if (volume != null) {
                volume.close();
            }
            guard.close();
        } catch (RuntimeException e) {
            LOG.warn("Cannot remove the volume with the label {}; it stays until this JVM ends", guard.labels(), e);
        }
    }
}
