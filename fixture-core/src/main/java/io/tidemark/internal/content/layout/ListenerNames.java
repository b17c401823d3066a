package io.tidemark.internal.content.layout;

import io.tidemark.settings.ClusterSettings;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The names of the listeners that every cluster has. Others are declared with {@link ClusterSettings#listeners}.
 *
 * <pre>{@code
 * String address = cluster.bootstrapServers(ListenerNames.DEFAULT);
 * }</pre>
 */
public final class ListenerNames {
    /** The listener for clients without security, and for the other brokers unless these have one of their own. */
    public static final String DEFAULT = "PLAINTEXT";

    /** The listener for the other brokers if clients have to log in or their rights are checked. */
    public static final String REPLICATION = "REPLICATION";

    /** The listener of the controllers, for the other nodes. */
    public static final String CONTROLLER = "CONTROLLER";

    /** The security protocols of Kafka. The listener for clients of a secured cluster has the name of its protocol. */
    private static final Set<String> SECURE = Set.of("SSL", "SASL_PLAINTEXT", "SASL_SSL");

    private static final Pattern LEGAL_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]*");

    private ListenerNames() {}

    /**
     * Returns the name in upper case, as Kafka does.
     *
     * @throws IllegalArgumentException if an additional listener cannot have this name
     */
    public static String checked(String name, Collection<String> others) {
        String upper = name.toUpperCase(Locale.ROOT);
        if (name.contains(":")) {
            throw new IllegalArgumentException("Listener [" + name + "] must be a name only: the fixture chooses"
                    + " its address, and its security protocol is that of the cluster; write for example [EXTERNAL]");
        }
        if (!LEGAL_NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("Listener [" + name + "] has an invalid name: use a letter, followed by"
                    + " letters, digits, dots, underscores and dashes, for example [EXTERNAL]");
        }
        if (upper.equals(DEFAULT) || upper.equals(CONTROLLER)) {
            throw new IllegalArgumentException("Listener [" + name + "] always exists: "
                    + (upper.equals(DEFAULT) ? "every broker has it" : "the controllers use it")
                    + "; choose another name, for example [EXTERNAL]");
        }
        if (upper.equals(REPLICATION)) {
            throw new IllegalArgumentException("Listener [" + name + "] is for links between brokers;"
                    + " choose another name, for example [EXTERNAL]");
        }
        if (SECURE.contains(upper)) {
            throw new IllegalArgumentException("Listener [" + name + "] has the name of a security protocol: give it"
                    + " another name, for example [EXTERNAL], and secure all listeners with security(Security.TLS) or"
                    + " another constant");
        }
        if (others.contains(upper)) {
            throw new IllegalArgumentException(
                    "Listener [" + upper + "] is declared twice: remove one, or give it another name");
        }
        return upper;
    }
}
