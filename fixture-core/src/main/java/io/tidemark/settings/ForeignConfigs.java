package io.tidemark.settings;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Names that real installations of Kafka have, and that the nodes of a cluster do not get as they are. */
final class ForeignConfigs {
    /** The broker configs of Kafka 2.8 to 4.3 that 4.4 does not have. */
    private static final Pattern DROPPED = Pattern.compile(String.join(
            "|",
            "zookeeper\\..+",
            "password\\.encoder\\..+",
            "advertised\\.(host\\.name|port)",
            "host\\.name",
            "auto\\.include\\.jmx\\.reporter",
            "broker\\.id\\.generation\\.enable",
            "reserved\\.broker\\.max\\.id",
            "control\\.plane\\.listener\\.name",
            "controlled\\.shutdown\\.(max\\.retries|retry\\.backoff\\.ms)",
            "delegation\\.token\\.master\\.key",
            "eligible\\.leader\\.replicas\\.enable",
            "group\\.coordinator\\.new\\.enable",
            "group\\.share\\.(enable|max\\.groups)",
            "inter\\.broker\\.protocol\\.version",
            "leader\\.imbalance\\.per\\.broker\\.percentage",
            "log\\.message\\.(downconversion\\.enable|format\\.version|timestamp\\.difference\\.max\\.ms)",
            "alter\\.config\\.policy\\.kraft\\.compatibility\\.enable",
            "internal\\.metadata\\.max\\.fetch\\.size\\.in\\.bytes",
            "metadata\\.log\\.segment\\.min\\.bytes",
            "share\\.fetch\\.max\\.fetch\\.records",
            "offsets\\.commit\\.required\\.acks",
            "quota\\.(consumer|producer)\\.default",
            "unstable\\.metadata\\.versions\\.enable"));

    /** How nodes reach each other, and where the metadata log is. */
    private static final Set<String> OF_FIXTURE = Set.of(
            BrokerConfigs.INTER_BROKER_LISTENER_NAME,
            BrokerConfigs.SECURITY_INTER_BROKER_PROTOCOL,
            BrokerConfigs.CONTROLLER_QUORUM_VOTERS,
            BrokerConfigs.CONTROLLER_QUORUM_BOOTSTRAP_SERVERS,
            BrokerConfigs.METADATA_LOG_DIR);

    private static final Pattern VARIABLE = Pattern.compile("KAFKA_[A-Z0-9_.-]+");
    private static final Pattern ANY_VARIABLE = Pattern.compile("[A-Z][A-Z0-9_][\\w.-]*");

    /** The variables for the JVM and the start script in Kafka's images. */
    private static final Pattern OF_IMAGE =
            Pattern.compile("KAFKA_((\\w+_)?OPTS|(JMX|LOG4J2?|TOOLS_LOG4J)_\\w+|ENABLE_KRAFT|VERSION)");

    private ForeignConfigs() {}

    /** Returns true if a name is written like a variable of a container. */
    static boolean isVariable(String name) {
        return ANY_VARIABLE.matcher(name).matches();
    }

    /** Returns the config that a variable of Kafka's container images sets, and any other name unchanged. */
    static String nameOf(String name) {
        if (name.equals("CLUSTER_ID") || name.equals("KAFKA_KRAFT_CLUSTER_ID")) {
            return BrokerConfigs.CLUSTER_ID;
        }
        if (!VARIABLE.matcher(name).matches() || OF_IMAGE.matcher(name).matches()) {
            return name;
        }
        return name.replaceFirst("KAFKA_(CFG_)?", "")
                .toLowerCase(Locale.ROOT)
                .replace('_', '.')
                .replace("...", "-")
                .replace("..", "_");
    }

    /** Returns true if Kafka starts with this name, and ignores it as the fixture does. */
    static boolean isDropped(String name) {
        return DROPPED.matcher(name).matches() || OF_IMAGE.matcher(name).matches();
    }

    /** Returns true if the fixture replaces this config with a value of its own. */
    static boolean isOfFixture(String name) {
        return OF_FIXTURE.contains(name);
    }
}
