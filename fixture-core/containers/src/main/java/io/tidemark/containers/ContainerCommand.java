package io.tidemark.containers;

import io.tidemark.internal.nodes.backends.process.JvmCommand;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.Checksum;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.testcontainers.images.builder.Transferable;

/** The command of a JVM in a container, and the copy of its class path that the container needs. */
record ContainerCommand(JvmCommand command) implements Transferable {
    /** The folder of the copy. */
    static final String LIBRARIES = "/tidemark/lib";

    /** Returns the arguments of {@code java}. */
    String[] arguments() {
        String classPath = command.classPath().stream()
                .map(library -> LIBRARIES + "/" + nameOf(library))
                .collect(Collectors.joining(":"));
        List<String> arguments = new ArrayList<>(command.options());
        arguments.addAll(List.of("-cp", classPath, command.mainClass()));
        arguments.addAll(command.arguments());
        return arguments.toArray(String[]::new);
    }

    /** Returns the name of a library's copy. It is ASCII, which a JVM reads with any locale. */
    static String nameOf(Path library) {
        return Integer.toHexString(library.toString().hashCode()) + "-"
                + String.valueOf(library.getFileName()).replaceAll("[^\\w.-]", "_");
    }

    @Override
    public void transferTo(TarArchiveOutputStream tar, String destination) {
        try {
            for (Path library : command.classPath()) {
                TarFiles.addTree(tar, destination + "/" + nameOf(library), library);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot copy the class path of " + command.name(), e);
        }
    }

    @Override
    public long getSize() {
        return files().stream().mapToLong(File::length).sum();
    }

    /** Keeps Testcontainers from reusing a container with other classes. */
    @Override
    public void updateChecksum(Checksum checksum) {
        for (File file : files()) {
            checksum.update((file + " " + file.length() + " " + file.lastModified()).getBytes(StandardCharsets.UTF_8));
        }
    }

    private List<File> files() {
        List<File> files = new ArrayList<>();
        try {
            for (Path library : command.classPath()) {
                TarFiles.tree(library).stream()
                        .map(Path::toFile)
                        .filter(File::isFile)
                        .forEach(files::add);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the class path of " + command.name(), e);
        }
        return files;
    }
}
