package io.tidemark.broker.faults.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.disk.DiskFile;
import io.tidemark.broker.disk.FileSystemDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the disk contract with a single descriptor, so that files are reopened all the time. */
class FileSystemDiskWithOneDescriptorTest extends DiskContract {
    private final FileSystemDisk disk = new FileSystemDisk(true, 1);

    @TempDir
    Path folder;

    @Override
    Disk disk() {
        return disk;
    }

    @Override
    Path folder() {
        return folder;
    }

    private static void write(DiskFile file, String text) throws IOException {
        file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)), 0);
    }

    private static String read(DiskFile file) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(100);
        int count = file.read(bytes, 0);
        return new String(bytes.array(), 0, Math.max(0, count), StandardCharsets.UTF_8);
    }

    private long descriptorsInFolder() throws IOException {
        Path descriptors = Path.of("/proc/self/fd");
        Assumptions.assumeTrue(Files.exists(descriptors), "Descriptors are counted in /proc");
        Path realFolder = folder.toRealPath();
        try (Stream<Path> all = Files.list(descriptors)) {
            return all.filter(descriptor -> pointsInto(descriptor, realFolder)).count();
        }
    }

    private static boolean pointsInto(Path descriptor, Path folder) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(folder);
        } catch (IOException e) {
            // The descriptor was closed after it was listed.
            return false;
        }
    }

    @Test
    void manyOpenFilesShareFewDescriptors() throws IOException {
        List<DiskFile> files = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            DiskFile file = disk.open(folder.resolve("f" + i));
            write(file, "content " + i);
            files.add(file);
        }
        assertThat(descriptorsInFolder()).isBetween(1L, 2L);

        for (int i = 0; i < 50; i++) {
            assertThat(read(files.get(i))).isEqualTo("content " + i);
        }
        for (DiskFile file : files) {
            file.close();
        }
        assertThat(descriptorsInFolder()).isZero();
    }

    @Test
    void anIdleFileFollowsItsFolderAndItsName() throws IOException {
        disk.createDirectories(folder.resolve("orders-1"));
        disk.createDirectories(folder.resolve("orders-1-x"));
        try (DiskFile moved = disk.open(folder.resolve("orders-1/a"));
                DiskFile neighbour = disk.open(folder.resolve("orders-1-x/a"));
                DiskFile other = disk.open(folder.resolve("other"))) {
            write(moved, "moved");
            write(neighbour, "neighbour");
            write(other, "other");

            disk.rename(folder.resolve("orders-1"), folder.resolve("orders-1.deleted"));
            disk.rename(folder.resolve("orders-1.deleted/a"), folder.resolve("orders-1.deleted/b"));

            assertThat(read(moved)).isEqualTo("moved");
            assertThat(read(neighbour)).isEqualTo("neighbour");
            assertThat(read(other)).isEqualTo("other");
        }
    }

    @Test
    void aFolderIsRenamedWithoutDescriptorsWhileAnotherThreadReadsInIt() throws Exception {
        disk.createDirectories(folder.resolve("0"));
        try (DiskFile file = disk.open(folder.resolve("0/f"))) {
            write(file, "content");
            FutureTask<Integer> renames = new FutureTask<>(() -> {
                for (int i = 0; i < 200; i++) {
                    disk.rename(folder.resolve(String.valueOf(i)), folder.resolve(String.valueOf(i + 1)));
                }
                return 200;
            });
            new Thread(renames).start();
            do {
                assertThat(read(file)).isEqualTo("content");
            } while (!renames.isDone());

            disk.rename(folder.resolve(renames.get().toString()), folder.resolve("last"));

            assertThat(descriptorsInFolder()).isZero();
        }
    }

    @Test
    void aTransferUnderWayKeepsItsDescriptor() throws IOException {
        try (DiskFile sent = disk.open(folder.resolve("sent"));
                DiskFile other = disk.open(folder.resolve("other"))) {
            write(sent, "sent");
            StringBuilder received = new StringBuilder();
            WritableByteChannel target = new WritableByteChannel() {
                @Override
                public int write(ByteBuffer source) throws IOException {
                    // Use other files during the transfer.
                    for (int i = 0; i < 5; i++) {
                        FileSystemDiskWithOneDescriptorTest.write(other, "other");
                        assertThat(read(other)).isEqualTo("other");
                    }
                    int count = source.remaining();
                    received.append(StandardCharsets.UTF_8.decode(source));
                    return count;
                }

                @Override
                public boolean isOpen() {
                    return true;
                }

                @Override
                public void close() {}
            };

            assertThat(sent.transferTo(0, 4, target)).isEqualTo(4);
            assertThat(received).hasToString("sent");
        }
    }
}
