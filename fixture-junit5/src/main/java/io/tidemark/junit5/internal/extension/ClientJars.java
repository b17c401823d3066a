package io.tidemark.junit5.internal.extension;

import io.tidemark.broker.text.UserText;
import io.tidemark.internal.support.forks.BuildFolder;
import io.tidemark.junit5.internal.nested.ClientVersion;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The folder into which the build copies other versions of kafka-clients.
 *
 * @param folder the configured folder, or the default one
 */
record ClientJars(Path folder) {
    static final String DIRECTORY = "tidemark.clients.directory";

    static ClientJars of(ExtensionContext context) {
        return new ClientJars(context.getConfigurationParameter(DIRECTORY)
                .map(UserText::strip)
                .map(Path::of)
                .orElseGet(() -> BuildFolder.find().orElse(Path.of("target")).resolve("kafka-clients")));
    }

    /**
     * Returns the jar of a version.
     *
     * @param place where the version is declared, for error messages
     * @throws ExtensionConfigurationException if the jar is missing or contains another version
     */
    Path jarOf(ClientVersion version, String place) {
        Path jar = folder.resolve(version.jarName());
        if (!Files.isRegularFile(jar)) {
            throw new ExtensionConfigurationException(
                    place + ": clients() has [" + version + "], but there is no file ["
                            + version.jarName() + "] in the folder [" + folder.toAbsolutePath()
                            + "]; let the build copy org.apache.kafka:kafka-clients:" + version
                            + " there (Maven: dependency:copy), or set the configuration parameter " + DIRECTORY
                            + " to the right folder");
        }
        ClientVersion found = versionIn(jar, place);
        if (!found.equals(version)) {
            throw new ExtensionConfigurationException(place + ": clients() has [" + version + "], but the file ["
                    + jar.toAbsolutePath() + "] is kafka-clients [" + found
                    + "]; replace it with the right version");
        }
        return jar;
    }

    private static ClientVersion versionIn(Path jar, String place) {
        try (JarFile file = new JarFile(jar.toFile())) {
            ZipEntry entry = file.getEntry(ClientVersion.RESOURCE);
            if (entry == null) {
                throw new IOException("it does not contain [" + ClientVersion.RESOURCE + "]");
            }
            try (InputStream in = file.getInputStream(entry)) {
                return ClientVersion.read(in);
            }
        } catch (IOException e) {
            throw new ExtensionConfigurationException(
                    place + ": the file [" + jar.toAbsolutePath() + "] is not a jar of kafka-clients: " + e.getMessage()
                            + "; let the build copy it again",
                    e);
        }
    }
}
