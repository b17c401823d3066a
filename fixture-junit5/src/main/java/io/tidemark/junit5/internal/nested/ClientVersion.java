package io.tidemark.junit5.internal.nested;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLConnection;
import java.util.Collections;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A version of kafka-clients: three numbers and an optional suffix of the distributor.
 *
 * @param text the version as in the name of the jar, for example {@code 3.9.2}
 */
public record ClientVersion(String text) {
    /** The file in every kafka-clients jar that contains its version. */
    public static final String RESOURCE = "kafka/kafka-version.properties";

    private static final String UNKNOWN = "unknown";
    private static final String ITS_OWN = "org/apache/kafka/common/TopicPartition.class";
    private static final Pattern SHAPE =
            Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.\\d{1,4}([.-][A-Za-z0-9][A-Za-z0-9.-]*)?");
    private static final int GROUP_PROTOCOL_SINCE_MAJOR = 3;
    private static final int GROUP_PROTOCOL_SINCE_MINOR = 7;

    public static boolean isOne(String text) {
        return SHAPE.matcher(text).matches();
    }

    /** Returns the version of kafka-clients that a class loader finds; empty if it finds none. */
    public static Optional<ClientVersion> in(ClassLoader classes) {
        String location = locationIn(classes);
        if (location == null) {
            return Optional.empty();
        }
        try {
            // Other Kafka jars contain this file too: take the one of kafka-clients.
            for (URL candidate : Collections.list(classes.getResources(RESOURCE))) {
                if (candidate.toExternalForm().equals(location + RESOURCE)) {
                    URLConnection connection = candidate.openConnection();
                    connection.setUseCaches(false);
                    try (InputStream in = connection.getInputStream()) {
                        return Optional.of(read(in));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read " + RESOURCE + " in " + location, e);
        }
        return Optional.of(new ClientVersion(UNKNOWN));
    }

    /** Returns the URL of the jar or folder from which a class loader loads kafka-clients; null if there is none. */
    public static @Nullable String locationIn(ClassLoader classes) {
        URL known = classes.getResource(ITS_OWN);
        if (known == null) {
            return null;
        }
        String text = known.toExternalForm();
        return text.substring(0, text.length() - ITS_OWN.length());
    }

    public static ClientVersion read(InputStream in) throws IOException {
        Properties properties = new Properties();
        properties.load(in);
        return new ClientVersion(properties.getProperty("version", UNKNOWN));
    }

    public String jarName() {
        return "kafka-clients-" + text + ".jar";
    }

    /** Returns whether consumers of this version have the setting {@code group.protocol}. */
    public boolean knowsGroupProtocol() {
        Matcher matcher = SHAPE.matcher(text);
        if (!matcher.matches()) {
            return true;
        }
        int major = Integer.parseInt(matcher.group(1));
        return major > GROUP_PROTOCOL_SINCE_MAJOR
                || (major == GROUP_PROTOCOL_SINCE_MAJOR
                        && Integer.parseInt(matcher.group(2)) >= GROUP_PROTOCOL_SINCE_MINOR);
    }

    @Override
    public String toString() {
        return text;
    }
}
