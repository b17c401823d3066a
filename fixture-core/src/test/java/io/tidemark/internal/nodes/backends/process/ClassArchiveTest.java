package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "class archives need a POSIX shell and file permissions")
class ClassArchiveTest {
    @TempDir
    Path folder;

    private Path jar;

    /** The program of a node that exits at once. */
    static final class Program {
        public static void main(String[] arguments) {
            System.out.println("The program runs");
        }
    }

    @BeforeEach
    void createJar() throws IOException {
        jar = folder.resolve("node.jar");
        String entry = Program.class.getName().replace('.', '/') + ".class";
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream content = new JarOutputStream(file);
                InputStream code = Program.class.getClassLoader().getResourceAsStream(entry)) {
            content.putNextEntry(new JarEntry(entry));
            code.transferTo(content);
        }
    }

    private JvmCommand command(Path classPath) {
        return new JvmCommand(
                "node 7",
                folder,
                List.of(classPath),
                List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                Program.class.getName(),
                List.of());
    }

    private ClassArchive newNode() {
        return new ClassArchive(folder, command(jar));
    }

    private static List<String> run(JvmCommand command) {
        List<String> lines = new CopyOnWriteArrayList<>();
        assertThat(JvmProcess.start(command, lines::add).exit().join()).isZero();
        return lines;
    }

    /** Creates an archive as the first node does. */
    private Path createArchive() {
        ClassArchive first = newNode();
        run(first.prepare());
        first.onStarted();
        Path archive = first.file();
        await("an archive and nothing else").atMost(60, TimeUnit.SECONDS).until(() -> {
            try (Stream<Path> files = Files.list(archive.getParent())) {
                return files.toList().equals(List.of(archive));
            }
        });
        return archive;
    }

    @Test
    void laterNodesLoadTheirClassesFromTheArchive() {
        createArchive();

        JvmCommand later = newNode().prepare();

        assertThat(run(later.withOptions("-Xlog:class+load")))
                .contains("The program runs")
                .anyMatch(line -> line.contains(Program.class.getName() + " source: shared objects file"));
    }

    @Test
    void aNodeStartsWithADamagedArchive() throws IOException {
        Path archive = createArchive();
        archive.toFile().setWritable(true);
        Files.write(archive, new byte[4711]);

        JvmCommand later = newNode().prepare();

        assertThat(later.options()).contains("-XX:SharedArchiveFile=" + archive);
        assertThat(run(later)).contains("The program runs");
    }

    @Test
    void onlyOneNodeCreatesTheArchive() {
        assertThat(newNode().prepare()).isNotEqualTo(command(jar));
        assertThat(newNode().prepare()).isEqualTo(command(jar));
    }

    @Test
    void aFolderThatOthersCanWriteToIsNotUsed() throws IOException {
        Path archives = createArchive().resolveSibling("");
        Files.setPosixFilePermissions(archives, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThat(newNode().prepare()).isEqualTo(command(jar));
    }

    @Test
    void classesInFoldersNeedNoArchive() {
        assertThat(new ClassArchive(folder, command(folder)).prepare()).isEqualTo(command(folder));
    }
}
