package io.tidemark.containers;

import io.tidemark.broker.disk.FileTree;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Writes and reads the tar archives in which an engine takes and returns files. Names in them use slashes. */
final class TarFiles {
    private TarFiles() {}

    /** Writes the entries of an archive. */
    @FunctionalInterface
    interface Content {
        void writeTo(TarArchiveOutputStream tar) throws IOException;
    }

    /** Writes an archive, and closes the stream. */
    static void write(Content content, OutputStream out) throws IOException {
        try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new BufferedOutputStream(out), "UTF-8")) {
            tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
            content.writeTo(tar);
        }
    }

    /** Adds a file, or a folder with everything in it. Every user may read the copy. */
    static void addTree(TarArchiveOutputStream tar, String name, Path source) throws IOException {
        for (Path path : tree(source)) {
            String inside = resolve(name, source.relativize(path));
            if (Files.isDirectory(path)) {
                addFolder(tar, inside);
            } else {
                begin(tar, inside, Files.size(path));
                Files.copy(path, tar);
                tar.closeArchiveEntry();
            }
        }
    }

    static void addFile(TarArchiveOutputStream tar, String name, byte[] content) throws IOException {
        begin(tar, name, content.length);
        tar.write(content);
        tar.closeArchiveEntry();
    }

    static void addFolder(TarArchiveOutputStream tar, String name) throws IOException {
        begin(tar, name + "/", 0);
        tar.closeArchiveEntry();
    }

    private static void begin(TarArchiveOutputStream tar, String name, long sizeInBytes) throws IOException {
        TarArchiveEntry entry = new TarArchiveEntry(name);
        entry.setSize(sizeInBytes);
        tar.putArchiveEntry(entry);
    }

    /** Appends a relative path of this machine to a path of a container. */
    static String resolve(String folder, Path relative) {
        String rest = relative.toString().replace(relative.getFileSystem().getSeparator(), "/");
        return rest.isEmpty() ? folder : folder + "/" + rest;
    }

    /** Returns a path and everything below it, each folder before its content. */
    static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
            return paths.sorted().toList();
        }
    }

    /** Makes a file or folder equal to the one with the same name in an archive. */
    static void mirror(InputStream archive, Path target) throws IOException {
        Set<Path> present = new HashSet<>();
        TarArchiveInputStream tar = new TarArchiveInputStream(new BufferedInputStream(archive), "UTF-8");
        Files.createDirectories(target.resolveSibling(""));
        for (ArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            Path path = target.resolveSibling(entry.getName()).normalize();
            if (!path.startsWith(target)) {
                throw new IOException(
                        "The archive of [" + target + "] has the foreign entry [" + entry.getName() + "]");
            }
            present.add(path);
            if (entry.isDirectory()) {
                Files.createDirectories(path);
            } else {
                overwrite(path, tar);
            }
        }
        for (Path path : tree(target)) {
            if (!present.contains(path)) {
                FileTree.delete(path);
            }
        }
    }

    /** Does not empty the file first, so another thread that reads a segment sees it grow as the original does. */
    private static void overwrite(Path file, InputStream content) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(content.transferTo(Channels.newOutputStream(channel)));
        }
    }
}
