package io.tidemark.internal.nodes.backends.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The class path of a node's process: the jars and folders from which this JVM loads the broker and its libraries. The
 * class path of this JVM is no help, because test runners hide it in the manifest of a jar, and it has much that no node
 * needs.
 */
final class NodeClassPath {
    /** A class of each library that every node needs. */
    private static final List<String> REQUIRED = List.of(
            "io.tidemark.internal.nodes.backends.InProcessBackend",
            "io.tidemark.broker.Broker",
            "io.tidemark.broker.faults.control.NodeCommand",
            "io.tidemark.broker.disk.Disk",
            "io.tidemark.broker.protocol.ApiKey",
            "io.netty.buffer.ByteBuf",
            "io.netty.channel.Channel",
            "io.netty.handler.codec.ByteToMessageDecoder",
            "io.netty.resolver.NameResolver",
            "io.netty.util.AttributeMap",
            "org.slf4j.Logger");

    /** A class of each library that nodes use if it is there. */
    private static final List<String> OPTIONAL = List.of(
            "com.dynatrace.hash4j.hashing.Hashing",
            "com.github.luben.zstd.Zstd",
            "com.google.re2j.Pattern",
            "io.netty.channel.unix.Socket",
            "io.netty.handler.ssl.SslHandler",
            "net.jpountz.lz4.LZ4Factory",
            "org.jose4j.jwt.JwtClaims",
            "org.xerial.snappy.Snappy");

    /** A class of each jar with Kafka's interfaces for plugins. */
    static final List<String> PLUGIN_INTERFACES = List.of(
            "org.apache.kafka.common.Configurable",
            "org.apache.kafka.coordinator.group.api.assignor.GroupSpec",
            "org.apache.kafka.server.log.remote.storage.RemoteStorageManager",
            // StandardAuthorizer, which a plugin may extend, and its libraries.
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "org.apache.kafka.server.immutable.ImmutableMap",
            "org.pcollections.PMap");

    private NodeClassPath() {}

    /** @throws IllegalStateException if a library of the broker is not in a jar or folder */
    static List<Path> find() {
        Set<Path> found = new LinkedHashSet<>();
        for (String name : REQUIRED) {
            Path location = locationOf(name);
            if (location == null) {
                throw new IllegalStateException("Cannot start nodes in processes of their own, because the class "
                        + name + " is not loaded from a jar file or folder. Use the in-jvm backend here");
            }
            found.add(location);
        }
        found.addAll(locationsOf(OPTIONAL));
        return new ArrayList<>(found);
    }

    /** Returns the jars and folders of those classes that this JVM has. */
    static List<Path> locationsOf(List<String> classNames) {
        return classNames.stream()
                .map(NodeClassPath::locationOf)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Returns the jar or folder with a class, or null if there is none. */
    static @Nullable Path locationOf(String className) {
        String resource = className.replace('.', '/') + ".class";
        ClassLoader loader = NodeClassPath.class.getClassLoader();
        URL url = loader == null ? null : loader.getResource(resource);
        try {
            if (url != null && url.openConnection() instanceof JarURLConnection jar) {
                return toPath(jar.getJarFileURL().toURI());
            }
            if (url == null) {
                return null;
            }
            String text = url.toString();
            return toPath(new URI(text.substring(0, text.length() - resource.length())));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot find the jar of " + className, e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException("The location [" + url + "] of " + className + " is no URI", e);
        }
    }

    private static @Nullable Path toPath(URI location) {
        return "file".equals(location.getScheme()) ? Path.of(location) : null;
    }
}
