package io.tidemark.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import io.tidemark.broker.disk.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.images.RemoteDockerImage;
import org.testcontainers.utility.DockerImageName;

/**
 * A volume of the engine that all containers of a cluster mount. An engine copies files only to and from containers, so
 * the volume has a container of its own, which is never started. Not thread-safe.
 */
final class EngineVolume implements AutoCloseable {
    /** The path of the volume in containers. */
    static final String PATH = "/tidemark";

    private static final Logger LOG = LoggerFactory.getLogger(EngineVolume.class);

    /** The engine breaks an archive off if a node deletes or shortens a file meanwhile. */
    private static final int DOWNLOAD_ATTEMPTS = 5;

    private final DockerClient engine = DockerClientFactory.lazyClient();
    /** The name of both the volume and its container. */
    private final String name = "tidemark-files-" + UUID.randomUUID();

    private final String image;
    private final Map<String, String> labels;
    private final Path folder;

    /**
     * Creates the volume without its container.
     *
     * @param folder the folder of the cluster on this machine
     */
    EngineVolume(String image, Map<String, String> labels, Path folder) {
        this.image = new RemoteDockerImage(DockerImageName.parse(image)).get();
        this.labels = new HashMap<>(labels);
        this.folder = folder;
        // Ryuk removes what has these labels.
        this.labels.putAll(DockerClientFactory.DEFAULT_LABELS);
        this.labels.put(DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID);
        engine.createVolumeCmd().withName(name).withLabels(this.labels).exec();
    }

    /** Returns the mounts of a container: the volume and, if asked for, the folder of the cluster at its own path. */
    List<Mount> mounts(boolean withFolder) {
        Mount volume = new Mount().withType(MountType.VOLUME).withSource(name).withTarget(PATH);
        Mount shared = new Mount()
                .withType(MountType.BIND)
                .withSource(folder.toString())
                .withTarget(folder.toString());
        return withFolder ? List.of(volume, shared) : List.of(volume);
    }

    void createContainer(boolean withFolder) {
        engine.createContainerCmd(image)
                .withName(name)
                .withLabels(labels)
                .withEntrypoint("java")
                .withHostConfig(HostConfig.newHostConfig()
                        .withMounts(mounts(withFolder))
                        .withNetworkMode("none"))
                .exec();
    }

    /**
     * Creates the container, and returns whether the engine sees the folder of the cluster. That it accepts the mount is
     * no proof, since it may have or create another folder at this path.
     */
    boolean createContainerAndProbe() throws IOException {
        Path marker = Files.createFile(folder.resolve("." + name));
        try {
            createContainer(true);
            try (InputStream archive =
                    engine.copyArchiveFromContainerCmd(name, marker.toString()).exec()) {
                archive.transferTo(OutputStream.nullOutputStream());
            }
            return true;
        } catch (DockerException e) {
            LOG.debug("The engine does not see the folder {}", folder, e);
            removeContainer();
            createContainer(false);
            return false;
        } finally {
            Files.delete(marker);
        }
    }

    /** Unpacks entries, whose names are relative to the volume. A file replaces a folder, and a folder a file. */
    void upload(TarFiles.Content content) throws IOException {
        Path file = folder.resolve("." + name + ".tar");
        try {
            TarFiles.write(content, Files.newOutputStream(file));
            try (InputStream archive = Files.newInputStream(file)) {
                engine.copyArchiveToContainerCmd(name)
                        .withRemotePath(PATH)
                        .withTarInputStream(archive)
                        .exec();
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }

    /** Makes a file or folder of this machine equal to one in containers, or deletes it if that does not exist. */
    void download(String source, Path target) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (InputStream archive =
                    engine.copyArchiveFromContainerCmd(name, source).exec()) {
                TarFiles.mirror(archive, target);
                return;
            } catch (NotFoundException e) {
                // Fails if it is the container that is missing, which must not look like an empty log.
                engine.inspectContainerCmd(name).exec();
                FileTree.delete(target);
                return;
            } catch (IOException e) {
                if (attempt == DOWNLOAD_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void removeContainer() {
        try {
            engine.removeContainerCmd(name)
                    .withForce(true)
                    .withRemoveVolumes(true)
                    .exec();
        } catch (NotFoundException e) {
            LOG.debug("There is no container {}", name, e);
        }
    }

    /** Removes the volume, also if the thread is interrupted. The containers of the nodes must be removed first. */
    @Override
    public void close() {
        boolean isInterrupted = Thread.interrupted();
        try {
            removeContainer();
            engine.removeVolumeCmd(name).exec();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
