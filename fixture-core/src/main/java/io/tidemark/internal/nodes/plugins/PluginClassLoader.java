package io.tidemark.internal.nodes.plugins;

import io.tidemark.broker.config.PluginConfigs;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Loads a remote store from {@code remote.log.storage.manager.class.path}. As in Kafka, the plugin's libraries take
 * precedence over those of the node. Kafka's interfaces and the logging are shared.
 */
final class PluginClassLoader extends URLClassLoader {
    private static final List<String> SHARED = List.of("java.", "org.apache.kafka.", "org.slf4j.");

    /** @param classPath jars and folders as for {@code java -cp}; {@code *} stands for the jars of a folder */
    PluginClassLoader(String classPath, ClassLoader parent) {
        super(urls(classPath), parent);
    }

    private static URL[] urls(String classPath) {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            try {
                for (Path path : expand(entry.strip())) {
                    urls.add(path.toRealPath().toUri().toURL());
                }
            } catch (IOException | InvalidPathException e) {
                throw KafkaPlugins.invalid(
                        "Config " + PluginConfigs.REMOTE_STORE_PATH + " has [" + entry
                                + "]; expected a jar or a folder that exists: " + e,
                        e);
            }
        }
        return urls.toArray(URL[]::new);
    }

    private static List<Path> expand(String entry) throws IOException {
        if (!entry.endsWith("*")) {
            return entry.isEmpty() ? List.of() : List.of(Path.of(entry));
        }
        try (Stream<Path> files = Files.list(Path.of(entry.substring(0, entry.length() - 1)))) {
            return files.filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isOwn = findLoadedClass(name) == null
                && SHARED.stream().noneMatch(name::startsWith)
                && findResource(name.replace('.', '/') + ".class") != null;
        return isOwn ? findClass(name) : super.loadClass(name, resolve);
    }
}
