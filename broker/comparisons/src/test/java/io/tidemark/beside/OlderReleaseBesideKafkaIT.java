package io.tidemark.beside;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.protocol.message.ApiVersionsRequest;
import io.tidemark.broker.protocol.message.ApiVersionsResponse;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;

/**
 * Compares a cluster of an older release with the jars of that release. The build copies those of 3.9; for others, put
 * their kafka-clients and kafka-server-common into the same folder.
 */
class OlderReleaseBesideKafkaIT {
    private static final Path JARS = Path.of("target", "older-releases");
    private static final String CLIENTS = "kafka-clients-";
    private static final String COMMON = "org.apache.kafka.server.common.";

    static List<String> versions() throws IOException {
        try (Stream<Path> jars = Files.list(JARS)) {
            return jars.map(jar -> jar.getFileName().toString())
                    .filter(name -> name.startsWith(CLIENTS))
                    .map(name -> name.substring(CLIENTS.length(), name.length() - ".jar".length()))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("versions")
    void offersWhatTheReleaseOffers(String version) throws Exception {
        URL[] jars = {
            JARS.resolve(CLIENTS + version + ".jar").toUri().toURL(),
            JARS.resolve("kafka-server-common-" + version + ".jar").toUri().toURL(),
            Logger.class.getProtectionDomain().getCodeSource().getLocation()
        };
        try (URLClassLoader kafka = new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
                Cluster cluster = Cluster.builder()
                        .config("tidemark.kafka.release", version.substring(0, version.lastIndexOf('.')))
                        .start()) {
            ApiVersionsResponse answer = cluster.broker(1)
                    .send(new ApiVersionsRequest().setClientSoftwareName("test").setClientSoftwareVersion("1"))
                    .as(ApiVersionsResponse.class);
            Map<Short, Short> apis = new TreeMap<>();
            answer.apiKeys().forEach(api -> apis.put(api.apiKey(), api.maxVersion()));
            Map<String, Short> supported = new TreeMap<>();
            answer.supportedFeatures().forEach(feature -> supported.put(feature.name(), feature.maxVersion()));
            Map<String, Short> finalized = new TreeMap<>();
            answer.finalizedFeatures().forEach(feature -> finalized.put(feature.name(), feature.maxVersionLevel()));

            assertThat(apis).isEqualTo(apisOfBroker(kafka));
            assertThat(supported).isEqualTo(levels(kafka, false));
            assertThat(finalized).isEqualTo(levels(kafka, true));
        }
    }

    private static Map<Short, Short> apisOfBroker(ClassLoader kafka) throws ReflectiveOperationException {
        Class<?> keys = kafka.loadClass("org.apache.kafka.common.protocol.ApiKeys");
        Map<Short, Short> apis = new TreeMap<>();
        for (Object api : keys.getEnumConstants()) {
            Object type = keys.getField("messageType").get(api);
            short max = (Short)
                    (has(keys, "latestVersion", boolean.class)
                            ? keys.getMethod("latestVersion", boolean.class).invoke(api, false)
                            : keys.getMethod("latestVersion").invoke(api));
            String listeners =
                    type.getClass().getMethod("listeners").invoke(type).toString();
            if (max >= 0 && listeners.matches(".*\\bBROKER\\b.*")) {
                apis.put((Short) keys.getField("id").get(api), max);
            }
        }
        return apis;
    }

    /** Returns the highest levels above 0, or those of a new cluster whose voters are in its configs. */
    private static Map<String, Short> levels(ClassLoader kafka, boolean ofNewCluster)
            throws ReflectiveOperationException {
        Class<?> versions = kafka.loadClass(COMMON + "MetadataVersion");
        Object latest = has(versions, "latest")
                ? versions.getMethod("latest").invoke(null)
                : versions.getField("LATEST_PRODUCTION").get(null);
        Map<String, Short> levels = new TreeMap<>();
        levels.put(
                "metadata.version", (Short) versions.getMethod("featureLevel").invoke(latest));
        for (Object feature : features(kafka)) {
            Class<?> type = ((Enum<?>) feature).getDeclaringClass();
            String name = (String) type.getMethod("featureName").invoke(feature);
            String ofDefault = has(type, "defaultLevel", versions) ? "defaultLevel" : "defaultValue";
            short level = (Short)
                    (ofNewCluster
                            ? type.getMethod(ofDefault, versions).invoke(feature, latest)
                            : type.getMethod("latestProduction").invoke(feature));
            if (level > 0 && !(ofNewCluster && name.equals("kraft.version"))) {
                levels.put(name, level);
            }
        }
        return levels;
    }

    private static List<?> features(ClassLoader kafka) throws ReflectiveOperationException {
        for (String name : List.of(COMMON + "Feature", COMMON + "Features")) {
            if (kafka.getResource(name.replace('.', '/') + ".class") != null
                    && kafka.loadClass(name).isEnum()) {
                return (List<?>)
                        kafka.loadClass(name).getField("PRODUCTION_FEATURES").get(null);
            }
        }
        return List.of();
    }

    private static boolean has(Class<?> type, String method, Class<?>... parameters) {
        return Stream.of(type.getMethods())
                .anyMatch(each -> each.getName().equals(method)
                        && List.of(each.getParameterTypes()).equals(List.of(parameters)));
    }
}
