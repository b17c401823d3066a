package io.tidemark.settings;

import io.tidemark.broker.acl.StandardAuthorizer;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.config.ReleaseConfigs;
import io.tidemark.broker.config.TopicConfigs;
import io.tidemark.broker.text.UserText;
import io.tidemark.internal.content.layout.DeclaredLayout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The broker configs that a user has given, as the nodes are to get them, and the names that are ignored. */
final class GivenConfigs {
    /** Whether unknown names that are set after it are refused. */
    static final String UNKNOWN = "tidemark.unknown.configs";

    /** A properties file, whose configs are set at once. */
    static final String FILE = "tidemark.config.file";

    /** The authorizer of Kafka with ZooKeeper. Its successor decides in the same way (KIP-801). */
    private static final String ACL_AUTHORIZER = "kafka.security.authorizer.AclAuthorizer";

    private static final int MIN_SEGMENT_BYTES = 1024 * 1024;

    private final SortedMap<String, String> values = new TreeMap<>();

    /** The defaults for topics that only Kafka 3 takes as they are written. */
    private final SortedMap<String, String> ofKafka3 = new TreeMap<>();

    private final SortedSet<String> dropped = new TreeSet<>();
    private final SortedSet<String> replaced = new TreeSet<>();
    private final SortedSet<String> unknown = new TreeSet<>();
    private final ImageVariables image = new ImageVariables();
    private int voters = 1;
    private boolean refusesUnknown = true;
    private String lastWarning = "";

    /** @throws IllegalArgumentException if the name or the value is refused */
    void put(String givenName, String givenValue) {
        String name = ForeignConfigs.nameOf(givenName);
        boolean isVariable = ForeignConfigs.isVariable(givenName);
        String value =
                isVariable && name.endsWith(BrokerConfigs.LISTENERS) ? ComposeFile.substituted(givenValue) : givenValue;
        if (!value.equals(givenValue) || value.strip().equals(ACL_AUTHORIZER)) {
            image.needImage();
        }
        if (name.equals(UNKNOWN)) {
            refusesUnknown = refuses(value);
        } else if (name.equals(FILE)) {
            putFile(value);
        } else if (ForeignConfigs.isOfFixture(name)) {
            replaced.add(name);
            countVoters(name, value);
        } else if (isVariable && isUnusableId(name, value.strip())) {
            replaced.add(name);
            image.needImage();
        } else if (isVariable && refusesUnknown && ImageVariables.HONOURED.contains(name)) {
            image.needImage();
        } else if (ConfigCheck.isBrokerName(name)) {
            putKnown(name, value);
        } else if (ForeignConfigs.isDropped(name)) {
            putDropped(name, value);
        } else if (refusesUnknown) {
            putUnknown(givenName, name);
        } else {
            unknown.add(name);
            // As in Kafka, a plugin may read it.
            values.put(PluginConfigs.SETTING_PREFIX + name, value);
            return;
        }
        image.put(givenName, name, value);
    }

    private void countVoters(String name, String value) {
        if (name.equals(BrokerConfigs.CONTROLLER_QUORUM_VOTERS)
                || name.equals(BrokerConfigs.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS)) {
            voters = Math.max(1, (int) Arrays.stream(value.split(",", -1))
                    .filter(voter -> !voter.isBlank())
                    .count());
        }
    }

    /** ZooKeeper gives ids from 1001, which belong to controllers here. */
    private static boolean isUnusableId(String name, String value) {
        return (name.equals(BrokerConfigs.BROKER_ID) || name.equals(BrokerConfigs.NODE_ID))
                && value.matches("[0-9]{4,9}")
                && Integer.parseInt(value) > DeclaredLayout.MAX_BROKER_ID;
    }

    /** Images have variables of their own, and a container also runs with a typo in one. */
    private void putUnknown(String givenName, String name) {
        String nearest = ConfigCheck.nearestBrokerName(name);
        if (!ForeignConfigs.isVariable(givenName) || (nearest != null && !image.isContainer())) {
            throw ConfigCheck.unknownBrokerName(name);
        }
        dropped.add(givenName + (nearest == null ? "" : " (did you mean " + nearest + "?)"));
        image.needImage();
    }

    private void putKnown(String name, String value) {
        boolean isSegmentSize = name.equals(BrokerConfigs.LOG_SEGMENT_BYTES);
        String known = isSegmentSize && isSmallSegment(value.strip()) ? TopicConfigs.SMALL_LOG_SEGMENT_BYTES : name;
        ConfigCheck.broker(ReleaseConfigs.of(values), known, value);
        if (isSegmentSize) {
            values.remove(name);
            values.remove(TopicConfigs.SMALL_LOG_SEGMENT_BYTES);
            ofKafka3.compute(name, (same, before) -> known.equals(name) ? null : value);
        }
        boolean isAclAuthorizer = name.equals(BrokerConfigs.AUTHORIZER_CLASS_NAME)
                && value.strip().equals(ACL_AUTHORIZER);
        values.put(known, isAclAuthorizer ? StandardAuthorizer.CLASS_NAME : value);
        if (isSegmentSize || name.equals(BrokerConfigs.KAFKA_RELEASE)) {
            followRelease();
        }
    }

    private void putDropped(String name, String value) {
        dropped.add(name);
        if (name.startsWith("log.message.")) {
            ofKafka3.put(name, value);
            followRelease();
        }
    }

    /** The release may be set before or after the configs that depend on it. */
    private void followRelease() {
        ReleaseConfigs release = ReleaseConfigs.of(values);
        ofKafka3.forEach((name, value) -> {
            boolean isSegmentSize = name.equals(BrokerConfigs.LOG_SEGMENT_BYTES);
            values.remove(name);
            if (release.isBefore("4.0")) {
                ConfigCheck.broker(release, name, value);
                values.put(name, value);
                dropped.remove(name);
                if (isSegmentSize) {
                    values.remove(TopicConfigs.SMALL_LOG_SEGMENT_BYTES);
                }
            } else if (isSegmentSize) {
                values.put(TopicConfigs.SMALL_LOG_SEGMENT_BYTES, value);
            } else {
                dropped.add(name);
            }
        });
    }

    private static boolean isSmallSegment(String bytes) {
        return bytes.matches("[0-9]{1,7}")
                && Integer.parseInt(bytes) >= TopicConfigs.MIN_SMALL_SEGMENT_BYTES
                && Integer.parseInt(bytes) < MIN_SEGMENT_BYTES;
    }

    private static boolean refuses(String value) {
        return switch (value.strip().toLowerCase(Locale.ROOT)) {
            case "refuse" -> true;
            case "warn" -> false;
            default ->
                throw new IllegalArgumentException(UNKNOWN + " cannot be [" + value + "]: set it to refuse or warn");
        };
    }

    private void putFile(String file) {
        Map<String, String> all;
        try (InputStream in = Files.newInputStream(Path.of(UserText.strip(file)))) {
            byte[] bytes = in.readNBytes(UserText.MAX_BYTES + 1);
            Map<String, String> asProperties = UserText.properties(bytes);
            asProperties.replaceAll((name, value) -> UserText.strip(value));
            all = ComposeFile.hasOtherLines(asProperties) ? ComposeFile.read(bytes) : asProperties;
            all.replaceAll((name, value) -> UserText.strip(value));
            if (!all.equals(asProperties)) {
                image.needImage();
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Cannot read the configs in [" + file + "]: " + e + "; set " + FILE + " to a properties file", e);
        }
        all.keySet().forEach(image::expect);
        try {
            for (String name : all.keySet()) {
                if (ForeignConfigs.nameOf(name).equals(FILE)) {
                    throw new IllegalArgumentException("A file cannot name another one; set " + FILE + " for each");
                }
                put(name, all.getOrDefault(name, ""));
            }
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + " (in [" + file + "])", e);
        }
    }

    /** Returns a view of the configs that count. */
    Map<String, String> values() {
        return Collections.unmodifiableMap(values);
    }

    /** Returns a text of what else determines the cluster, with the numbers of nodes that were set; usually empty. */
    String beyondValues(int brokers, int controllers) {
        String variables = image.toString();
        return voters == 1 && variables.isEmpty()
                ? ""
                : " #" + List.of(voters, brokers, controllers, variables).hashCode();
    }

    ImageVariables image() {
        return image;
    }

    /** Returns the number of controllers that the configs name; at least 1. */
    int voters() {
        return voters;
    }

    /** Returns true if {@code process.roles} gives a broker the role of a controller too. */
    boolean isCombined() {
        return values.getOrDefault(BrokerConfigs.PROCESS_ROLES, "").contains("controller");
    }

    /** Returns one warning about all configs that do not act as they are written, unless it was returned before. */
    Optional<String> newWarning(String... remarks) {
        SortedSet<String> own = new TreeSet<>(replaced);
        DeclaredLayout.FOLDERS.stream().filter(values::containsKey).forEach(own::add);
        List<String> parts = new ArrayList<>();
        if (!dropped.isEmpty()) {
            parts.add("Apache Kafka 4.4 ignores " + dropped + ", and so does this cluster.");
        }
        if (!unknown.isEmpty()) {
            parts.add("Only plugins get " + unknown + ", which are no broker configs of Apache Kafka.");
        }
        if (!own.isEmpty()) {
            parts.add("The fixture chooses its own values for " + own + ".");
        }
        if (values.containsKey(TopicConfigs.SMALL_LOG_SEGMENT_BYTES)) {
            parts.add("Apache Kafka 4.4 would refuse a log.segment.bytes below " + MIN_SEGMENT_BYTES + ".");
        }
        parts.addAll(List.of(remarks));
        String warning = String.join(" ", parts);
        boolean isNew = !warning.equals(lastWarning);
        lastWarning = warning;
        return isNew ? Optional.of(warning) : Optional.empty();
    }
}
