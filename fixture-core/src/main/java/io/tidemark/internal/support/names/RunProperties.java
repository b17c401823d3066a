package io.tidemark.internal.support.names;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The names of the settings of a test run in all modules, and the check of a name that is none of them. */
public final class RunProperties {
    /** Each of these is a system property and a configuration parameter of JUnit. */
    public static final List<String> NAMES = List.of(
            "tidemark.allow",
            "tidemark.backend",
            "tidemark.bootstrap.servers",
            "tidemark.chaos",
            "tidemark.client.config",
            "tidemark.clients.directory",
            "tidemark.containers.image",
            "tidemark.containers.share.folder",
            "tidemark.departures",
            "tidemark.drop-in",
            "tidemark.evidence.directory",
            "tidemark.evidence.errors",
            "tidemark.evidence.message",
            "tidemark.evidence.recording.bytes",
            "tidemark.http.hosts",
            "tidemark.kafka.image",
            "tidemark.kafka.jars",
            "tidemark.manners",
            "tidemark.manners.search.seconds",
            "tidemark.near.misses",
            "tidemark.replay",
            "tidemark.replay.hosts",
            "tidemark.replay.fault",
            "tidemark.replay.faults",
            "tidemark.replay.ignoring",
            "tidemark.replay.limit.seconds",
            "tidemark.replay.patience.seconds",
            "tidemark.replay.prune",
            "tidemark.risks",
            "tidemark.verdict.all.rebalances",
            "tidemark.verdict.fail.fast");

    /** The system property in which a run with a time limit for replays says how many tests may be replayed after the current one. */
    public static final String LATER_TESTS = "io.tidemark.later-tests";

    /** The system property that the drop-in sets when it leaves a fixture to the original, which no incident reaches. */
    public static final String FIXTURE_LEFT = "io.tidemark.fixture-left";

    /** JUnit takes the byte order mark of its file, or a pasted -D, for a part of the name. */
    private static final Pattern PASTED = Pattern.compile("^\\W*D?");

    private static final Pattern HAS_THE_PREFIX = Pattern.compile("(?is)\\W*D?tidemark\\..*");

    /** Properties of Spring applications, which also read system properties, and the version in a user's build. */
    private static final Pattern OF_OTHERS =
            Pattern.compile("tidemark\\.(direct(\\[\\d+])?|route\\..+|shared|short-waits"
                    + "|one-bootstrap-address|.+\\.bootstrap-servers|instance|input|output|group|version)");

    /** The configs of a cluster that are none of the broker. */
    private static final Pattern OF_THE_FIXTURE = Pattern.compile(
            "tidemark\\.(brokers\\.stopped|client\\.stores|config\\.file|unknown\\.configs|plugin\\..+)");

    /** Marks the names that have had their warning. All class loaders share system properties. */
    private static final String WARNED = "io.tidemark.warned.";

    private RunProperties() {}

    /** Applies {@link #refuseUnknown} and {@link #warnOfConfigs} to the system properties. It uses no logger, because a project may have none. */
    public static void checkSystemProperties() {
        Set<String> names = System.getProperties().stringPropertyNames();
        refuseUnknown(names);
        warnOfConfigs(names, line -> ProcessConsole.println(line));
    }

    /**
     * Refuses a run that would not be the one that was meant. Properties that users do not set begin with {@code io.tidemark.}.
     *
     * @throws IllegalArgumentException with a line for each unknown name that begins with {@code tidemark.}, or is one typo away from a
     *     setting
     */
    public static void refuseUnknown(Collection<String> names) {
        List<String> lines = names.stream()
                .filter(name -> mayBeMeant(name) && !isKnown(name))
                .filter(name -> HAS_THE_PREFIX.matcher(name).matches()
                        || oneTypoFrom(name).isPresent())
                .sorted()
                .map(name -> "Tidemark refuses [" + name + "], which is no setting of a test run. " + advice(name))
                .toList();
        if (!lines.isEmpty()) {
            throw new IllegalArgumentException(String.join("\n", lines));
        }
    }

    /** Spares most names the comparison: one typo leaves the beginning or the end of "tidemark" as it is. */
    private static boolean mayBeMeant(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.contains("tid") || lower.contains("mark");
    }

    private static boolean isKnown(String name) {
        return NAMES.contains(name) || OF_OTHERS.matcher(name).matches() || isConfig(name);
    }

    private static boolean isConfig(String name) {
        return name.startsWith("tidemark.")
                && !NAMES.contains(name)
                && !OF_OTHERS.matcher(name).matches()
                && (OF_THE_FIXTURE.matcher(name).matches() || BrokerConfigs.DEFINITION.key(name) != null);
    }

    /** Passes one line for each config of a cluster to the console, once in a JVM. A test may pass such a property to its cluster itself. */
    public static void warnOfConfigs(Collection<String> names, Consumer<String> console) {
        for (String name : new TreeSet<>(names)) {
            if (isConfig(name) && System.setProperty(WARNED + name, "true") == null) {
                console.accept("Tidemark ignores [" + name
                        + "], which is no setting of a test run. Set it as a config of the cluster.");
            }
        }
    }

    /** Prints a line, unless this JVM has printed one about the same subject. */
    static void warnOnce(String subject, String line) {
        if (System.setProperty(WARNED + subject, "true") == null) {
            ProcessConsole.println(line);
        }
    }

    private static Optional<String> oneTypoFrom(String name) {
        return KnownNames.oneTypoFrom(NAMES, PASTED.matcher(name).replaceFirst(""));
    }

    private static String advice(String name) {
        // The manual calls the values of these two settings incidents and habits.
        return oneTypoFrom(name.replace("incidents", "chaos").replace("habits", "manners"))
                .or(() -> NAMES.stream()
                        .filter(known -> known.startsWith(name) || name.startsWith(known))
                        .findFirst())
                .or(() -> Optional.ofNullable(KnownNames.nearest(NAMES, name)))
                .map(meant -> "Did you mean [" + meant + "]?")
                .orElse("Remove it, or use one of " + NAMES + ".");
    }
}
