package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.disk.TemporaryFolder;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/** The temporary files of one start of a JVM: its arguments, and the jar and the request of its {@link ExitAgent}. */
final class LaunchFiles implements Closeable {
    private final TemporaryFolder folder;

    LaunchFiles() throws IOException {
        folder = TemporaryFolder.create(
                Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
    }

    /** Writes an argument file of the {@code java} program, and returns the argument that names it. */
    String writeArguments(List<String> arguments) throws IOException {
        Path file = folder.path().resolve("arguments");
        String text = arguments.stream().map(LaunchFiles::quote).collect(Collectors.joining("\n", "", "\n"));
        // The launcher decodes the file as it decodes a command line.
        Files.write(file, text.getBytes(Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"))));
        return "@" + file;
    }

    private static String quote(String argument) {
        String escaped = argument.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r");
        return '"' + escaped + '"';
    }

    /** Writes the jar of the agent, and returns the option of the JVM that loads it. */
    String writeAgent() throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ExitAgent.class.getName());
        String entry = ExitAgent.class.getName().replace('.', '/') + ".class";
        Path file = folder.path().resolve("exit-agent.jar");
        try (InputStream code = ExitAgent.class.getResourceAsStream("/" + entry);
                JarOutputStream jar = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            if (code == null) {
                throw new IOException("The class loader of Tidemark does not provide the file " + entry);
            }
            jar.putNextEntry(new JarEntry(entry));
            code.transferTo(jar);
        }
        // The options of an agent reach it intact only in ASCII.
        return "-javaagent:" + file + "=" + ProcessHandle.current().pid() + ","
                + exitRequest().toFile().toURI().toASCIIString();
    }

    /** Makes the agent exit its JVM, also if that has not started yet. */
    void requestExit() throws IOException {
        Files.write(exitRequest(), new byte[0]);
    }

    private Path exitRequest() {
        return folder.path().resolve("exit");
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
