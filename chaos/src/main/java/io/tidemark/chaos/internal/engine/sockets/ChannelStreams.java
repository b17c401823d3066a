package io.tidemark.chaos.internal.engine.sockets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;
import org.slf4j.LoggerFactory;

/**
 * Makes the Flight Recorder see the output stream of {@code SocketChannel.socket()}. JDK 25 records it. JDK 17 records only the methods of
 * the channel, so an agent replaces the class of the stream, once in a JVM, with one that also calls such a method.
 */
final class ChannelStreams {
    static final boolean ARE_RECORDED = makeRecorded();

    private ChannelStreams() {}

    private static boolean makeRecorded() {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                SocketChannel channel = SocketChannel.open(server.getLocalSocketAddress())) {
            Class<?> stream = channel.socket().getOutputStream().getClass();
            byte[] original = bytesOf(stream);
            if (new String(original, ISO_8859_1).contains("SocketWriteEvent")) {
                return true;
            }
            Optional<byte[]> changed = EmptyWrite.addedTo(original);
            return changed.isPresent() && redefine(stream, changed.get());
        } catch (IOException | JMException | RuntimeException | LinkageError e) {
            LoggerFactory.getLogger(ChannelStreams.class).debug("The streams of channels are not recorded", e);
            return false;
        }
    }

    private static String fileOf(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    private static byte[] bytesOf(Class<?> type) throws IOException {
        try (InputStream bytes = Objects.requireNonNull(type.getResourceAsStream("/" + fileOf(type)))) {
            return bytes.readAllBytes();
        }
    }

    /** Unlike the Attach API, the diagnostic command needs neither a second process nor an option of the JVM. */
    private static boolean redefine(Class<?> type, byte[] bytes) throws IOException, JMException {
        Path jar = Files.createTempFile("tidemark-agent-", ".jar");
        try {
            Manifest manifest = new Manifest();
            Attributes main = manifest.getMainAttributes();
            main.put(Attributes.Name.MANIFEST_VERSION, "1.0");
            main.putValue("Agent-Class", RedefiningAgent.class.getName());
            main.putValue("Can-Redefine-Classes", "true");
            try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
                entries.putNextEntry(new JarEntry(fileOf(RedefiningAgent.class)));
                entries.write(bytesOf(RedefiningAgent.class));
                entries.putNextEntry(new JarEntry(RedefiningAgent.FOLDER + type.getName()));
                entries.write(bytes);
            }
            Object answer = ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "jvmtiAgentLoad",
                            new Object[] {new String[] {'"' + jar.toString() + '"', type.getName()}},
                            new String[] {String[].class.getName()});
            return String.valueOf(answer).strip().equals("return code: 0");
        } finally {
            // Windows keeps a file that the JVM has open.
            if (!jar.toFile().delete()) {
                jar.toFile().deleteOnExit();
            }
        }
    }
}
