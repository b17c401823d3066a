package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterHabits;
import io.tidemark.ClusterPage;
import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.HostPort;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.registry.RegistrySpec;
import io.tidemark.registry.SchemaRegistry;
import io.tidemark.security.Security;
import io.tidemark.settings.ClusterSpec;
import io.tidemark.settings.Habit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command line of the program.
 *
 * @param cluster has the settings of the cluster
 * @param published the addresses for clients outside of this machine or container; the first is the one that is printed
 * @param httpHost the host name or address at which the program receives HTTP requests
 * @param httpPort the port for them; 0 for any free port
 * @param stopsWithInput true if the program stops when its standard input ends
 * @param recording the recording to open, or null
 * @param habits the habits of the cluster
 */
record Options(
        Cluster.Builder cluster,
        List<PublishedAddress> published,
        String httpHost,
        int httpPort,
        boolean stopsWithInput,
        @Nullable OpenedRecording recording,
        Set<Habit> habits) {
    static final String USAGE = """
            Usage: java -jar tidemark.jar [OPTION]...
              --brokers N              the number of brokers; default 1
              --controllers N          the number of controllers, which are separate nodes; default 1
              --topic NAME[:P[:R]]     creates a topic with P partitions and R replicas of each; can be repeated
              --config NAME=VALUE      sets a broker config by Kafka's name; can be repeated
              --publish HOST:PORT      lets clients outside of this machine or container reach the first broker at this
                                       address, and the others at the ports after it; can be repeated with other ports
              --security NAME          makes clients log in, for example PLAIN or SCRAM_SHA_512_TLS; default NONE
              --user NAME[:PASSWORD]   a user, by default with the password NAME-secret; can be repeated
              --manners LIST           shows rare but legal behaviour: worst, or habits such as empty-polls,redelivery
              --open FILE              starts with the state in a recording, which a failed test leaves as cluster.zip
              --at +TIMEms             the instant of the recording, as its evidence shows it; default: its end
              --schema-registry PORT   starts a schema registry at the address of --http-host; 0 for any free port
              --schema-registry-security NAME
                                       gives the registry a login, TLS or both, for example PLAIN or OAUTHBEARER_TLS
              --page                   serves a live page of the cluster at 127.0.0.1, and prints its address
              --http-port PORT         the port of the HTTP control interface; default: any free port
              --http-host HOST         the address of the HTTP control interface; default 127.0.0.1
              --stop-with-input        stops when the standard input ends, for example because its parent was killed
              --help                   prints this text""";

    private static final Set<String> WITHOUT_VALUE = Set.of("--page", "--stop-with-input");
    private static final String LOOPBACK = "127.0.0.1";

    /** @throws IllegalArgumentException if an option is unknown, incomplete or has an invalid value */
    static Options parse(List<String> arguments) {
        return parse(arguments, Cluster.builder());
    }

    /** @param cluster gets the settings of the cluster */
    static Options parse(List<String> arguments, Cluster.Builder cluster) {
        Path file = null;
        Duration at = null;
        Set<Habit> habits = Set.of();
        List<String> addresses = new ArrayList<>();
        String httpHost = LOOPBACK;
        int httpPort = 0;
        Integer registryPort = null;
        Security registrySecurity = Security.NONE;
        boolean stopsWithInput = false;
        boolean hasPage = false;
        List<String> words = separated(arguments);
        Iterator<String> rest = words.iterator();
        while (rest.hasNext()) {
            String option = rest.next();
            switch (option) {
                case "--brokers" -> cluster.brokers(number(option, value(option, rest)));
                case "--controllers" -> cluster.controllers(number(option, value(option, rest)));
                case "--topic" -> addTopic(cluster, value(option, rest));
                case "--config" -> setConfig(cluster, value(option, rest));
                case "--publish" -> addresses.add(value(option, rest));
                case "--security" -> cluster.security(security(option, value(option, rest)));
                case "--user" -> addUser(cluster, value(option, rest));
                case "--manners" -> habits = Habit.parse(value(option, rest));
                case "--open" -> file = Path.of(value(option, rest));
                case "--at" -> at = OpenedRecording.time(value(option, rest));
                case "--schema-registry" -> registryPort = port(option, value(option, rest));
                case "--schema-registry-security" -> registrySecurity = security(option, value(option, rest));
                case "--page" -> hasPage = true;
                case "--http-port" -> httpPort = port(option, value(option, rest));
                case "--http-host" -> httpHost = UserText.strip(value(option, rest));
                case "--stop-with-input" -> stopsWithInput = true;
                default -> throw new IllegalArgumentException("Unknown option [" + option + "]");
            }
        }
        if (file == null && at != null) {
            throw new IllegalArgumentException("Option --at needs a recording: add --open FILE");
        }
        if (hasPage) {
            cluster.service(ClusterPage.spec());
        }
        if (registryPort != null) {
            RegistrySpec registry = SchemaRegistry.spec().address(httpHost, registryPort);
            cluster.service(registrySecurity == Security.NONE ? registry : registry.security(registrySecurity));
        } else if (registrySecurity != Security.NONE) {
            throw new IllegalArgumentException(
                    "Option --schema-registry-security needs a registry: add --schema-registry PORT");
        }
        List<PublishedAddress> published = new ArrayList<>();
        addresses.forEach(address -> publish(cluster, published, address));
        OpenedRecording recording = file == null ? null : new OpenedRecording(file, at, words);
        return new Options(cluster, List.copyOf(published), httpHost, httpPort, stopsWithInput, recording, habits);
    }

    /** Returns the arguments with two words for each {@code --name=value}. */
    private static List<String> separated(List<String> arguments) {
        List<String> words = new ArrayList<>();
        boolean isValue = false;
        for (String argument : arguments) {
            List<String> parts =
                    !isValue && argument.startsWith("--") ? List.of(argument.split("=", 2)) : List.of(argument);
            words.addAll(parts);
            isValue = !isValue && parts.size() == 1 && !WITHOUT_VALUE.contains(argument);
        }
        return words;
    }

    /** Starts the cluster. */
    Cluster start() {
        Cluster started = recording == null ? startNodes() : recording.start();
        // The habits end with the cluster.
        ClusterHabits.on(started, habits);
        return started;
    }

    Cluster startNodes() {
        return published.isEmpty() ? cluster.start() : cluster.start(PublishedAddress.backend(published));
    }

    /** Returns the name of the listener whose addresses are told to clients; empty for the default one. */
    String clientListener() {
        return published.isEmpty() ? "" : published.getFirst().listener();
    }

    private static void publish(Cluster.Builder cluster, List<PublishedAddress> published, String value) {
        HostPort first = HostPort.tryParse(UserText.strip(value))
                .filter(address -> !address.host().isEmpty())
                .orElseThrow(() -> new IllegalArgumentException(
                        "Option --publish has the value [" + value + "]; expected a host and a port from 0 to "
                                + HostPort.MAX_PORT + ", for example [localhost:9092]"));
        PublishedAddress address = new PublishedAddress(
                "PUBLISHED" + (published.size() + 1),
                first.host(),
                first.port(),
                DeclaredLayout.firstBrokerId(ClusterSpec.of(cluster).config(), 1));
        published.add(address);
        cluster.advertisedListener(address.listener(), (brokerId, own) -> address.of(brokerId));
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException("Option " + option + " has no value");
        }
        return rest.next();
    }

    private static int number(String option, String value) {
        try {
            return Integer.parseInt(UserText.strip(value));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(
                    "Option " + option + " has the value [" + value + "]; expected a whole number", e);
        }
    }

    private static int port(String option, String value) {
        int port = number(option, value);
        if (port < 0 || port > HostPort.MAX_PORT) {
            throw new IllegalArgumentException("Option " + option + " has the value [" + value
                    + "]; expected a port from 0 to " + HostPort.MAX_PORT);
        }
        return port;
    }

    private static void addTopic(Cluster.Builder cluster, String value) {
        String[] parts = value.split(":", -1);
        if (parts.length > 3) {
            throw new IllegalArgumentException("Option --topic has the value [" + value
                    + "]; expected a name, a number of partitions and a number of replicas, for example [orders:6:3]");
        }
        cluster.topic(UserText.strip(parts[0]), topic -> {
            if (parts.length > 1) {
                topic.partitions(number("--topic " + value, parts[1]));
            }
            if (parts.length > 2) {
                topic.replicationFactor(number("--topic " + value, parts[2]));
            }
        });
    }

    private static Security security(String option, String value) {
        try {
            return Security.valueOf(
                    UserText.strip(value).toUpperCase(Locale.ROOT).replace('-', '_'));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "Option " + option + " has the value [" + value + "]; expected one of "
                            + Arrays.toString(Security.values()),
                    e);
        }
    }

    private static void addUser(Cluster.Builder cluster, String value) {
        int colon = value.indexOf(':');
        if (colon < 0) {
            cluster.user(value);
        } else {
            cluster.user(value.substring(0, colon), value.substring(colon + 1));
        }
    }

    private static void setConfig(Cluster.Builder cluster, String value) {
        int end = value.indexOf('=');
        if (end < 1) {
            throw new IllegalArgumentException("Option --config has the value [" + value
                    + "]; expected a name and a value, for example [min.insync.replicas=2]");
        }
        cluster.config(UserText.strip(value.substring(0, end)), value.substring(end + 1));
    }
}
