package io.tidemark.broker;

import io.tidemark.broker.BrokerConfig.ListenerConfig;
import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.InvalidConfigException;
import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.security.sasl.PeerLogin;
import io.tidemark.broker.types.HostPort;
import io.tidemark.broker.types.SecurityProtocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The listener configuration of a node: bound and advertised addresses, and the purpose of each listener.
 *
 * @param listeners every listener to bind
 * @param controllerListenerNames the names of the controllers' listeners, on this node or on others
 * @param interBrokerListenerName the listener for connections between brokers
 * @param security the security of each bound listener and of the controllers' listeners
 */
record ListenerConfigs(
        List<ListenerConfig> listeners,
        List<String> controllerListenerNames,
        String interBrokerListenerName,
        Map<String, ListenerSecurity> security) {
    /** The security protocol of a controllers' listener for which none is configured. */
    private static final String PLAINTEXT = SecurityProtocol.PLAINTEXT.name();

    /** The advertised host of a listener that binds all interfaces, unless another is configured. */
    private static final String DEFAULT_HOST = "localhost";

    /** @param properties all properties, including those with the prefix of a listener */
    static ListenerConfigs of(ConfigValues values, Roles roles, Map<String, String> properties) {
        Map<String, HostPort> bound = addresses(values, BrokerConfigs.LISTENERS);
        List<String> controllerNames = controllerListenerNames(values, roles);
        Map<String, HostPort> advertised = values.isGiven(BrokerConfigs.ADVERTISED_LISTENERS)
                ? addresses(values, BrokerConfigs.ADVERTISED_LISTENERS)
                : Map.of();
        checkRoles(bound, controllerNames, roles);
        checkAdvertised(bound, advertised);
        Map<String, ListenerSecurity> security = new LinkedHashMap<>();
        securityProtocols(values, bound, controllerNames)
                .forEach((name, protocol) -> security.put(name, ListenerSecurity.of(name, protocol, properties)));
        List<ListenerConfig> listeners = new ArrayList<>();
        bound.forEach((name, address) -> listeners.add(listener(name, address, advertised.get(name))));
        String interBroker = interBrokerListenerName(values);
        if (roles.isBroker() && (!bound.containsKey(interBroker) || controllerNames.contains(interBroker))) {
            throw new InvalidConfigException("Brokers reach one another by listener [" + interBroker + "], but "
                    + BrokerConfigs.LISTENERS + " has " + bound.keySet() + "; set "
                    + BrokerConfigs.INTER_BROKER_LISTENER_NAME + " to one of them that is not the controllers'");
        }
        checkLogin(
                security.get(controllerNames.getFirst()), values, SecurityConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL);
        if (roles.isBroker()) {
            checkLogin(security.get(interBroker), values, SecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
            checkEnabled(security.get(interBroker), values);
        }
        return new ListenerConfigs(listeners, controllerNames, interBroker, security);
    }

    /** Reports mistakes in the login of this node to others before any file or port is opened. */
    private static void checkLogin(@Nullable ListenerSecurity listener, ConfigValues values, String mechanismConfig) {
        if (listener == null || !listener.protocol().hasLogin()) {
            return;
        }
        String mechanism = values.stringValue(mechanismConfig);
        PeerLogin.of(listener, mechanism, mechanismConfig, () -> 0, new SplittableRandom(0));
    }

    private static void checkEnabled(@Nullable ListenerSecurity listener, ConfigValues values) {
        if (listener == null || !listener.protocol().hasLogin()) {
            return;
        }
        String mechanism = values.stringValue(SecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
        List<String> enabled = listener.values().listValue(SecurityConfigs.SASL_ENABLED_MECHANISMS);
        if (!enabled.contains(mechanism)) {
            throw new InvalidConfigException(
                    "Nodes log in to each other on listener [" + listener + "] by [" + mechanism
                            + "], which it does not enable; add it to " + SecurityConfigs.SASL_ENABLED_MECHANISMS + " "
                            + enabled
                            + ", or change " + SecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
        }
    }

    /** Parses a {@code host:port} of a config, in which an IPv6 address must be in brackets. */
    static HostPort address(String configName, String text) {
        return HostPort.tryParse(text)
                .filter(address -> text.startsWith("[") || !address.isIpv6())
                .orElseThrow(() -> new InvalidConfigException("Config " + configName + " has an address [" + text
                        + "]; expected host:port with a port from 0 to 65535, an IPv6 host in brackets"));
    }

    private static Map<String, HostPort> addresses(ConfigValues values, String configName) {
        Map<String, HostPort> addresses = new LinkedHashMap<>();
        for (String text : values.listValue(configName)) {
            int end = text.indexOf("://");
            if (end < 1) {
                throw new InvalidConfigException(
                        "Config " + configName + " has a listener [" + text + "]; expected NAME://host:port");
            }
            String name = text.substring(0, end).toUpperCase(Locale.ROOT);
            if (addresses.put(name, address(configName, text.substring(end + 3))) != null) {
                throw new InvalidConfigException(
                        "Config " + configName + " has two listeners [" + name + "]; give each a name of its own");
            }
        }
        if (addresses.isEmpty()) {
            throw new InvalidConfigException("Config " + configName + " is []; expected NAME://host:port,...");
        }
        return addresses;
    }

    private static List<String> controllerListenerNames(ConfigValues values, Roles roles) {
        String configName = BrokerConfigs.CONTROLLER_LISTENER_NAMES;
        List<String> names = values.isGiven(configName) ? values.listValue(configName) : List.of();
        if (names.isEmpty()) {
            throw new InvalidConfigException("Config " + configName + " is missing; expected the name of the"
                    + " controllers' listener, as in CONTROLLER. Node " + roles.nodeId() + " needs it to "
                    + (roles.isController() ? "be" : "find") + " a controller");
        }
        return names.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    }

    private static void checkRoles(Map<String, HostPort> bound, List<String> controllerNames, Roles roles) {
        boolean bindsController = bound.keySet().stream().anyMatch(controllerNames::contains);
        boolean bindsBroker = bound.keySet().stream().anyMatch(name -> !controllerNames.contains(name));
        if (roles.isController() != bindsController) {
            throw new InvalidConfigException("Node " + roles.nodeId() + " has "
                    + (roles.isController() ? "the" : "no") + " controller role, but "
                    + BrokerConfigs.LISTENERS + " has " + bound.keySet() + " with controller listeners "
                    + controllerNames + "; " + (roles.isController() ? "add one of them" : "leave them out"));
        }
        if (roles.isBroker() != bindsBroker) {
            throw new InvalidConfigException("Node " + roles.nodeId() + " has " + (roles.isBroker() ? "the" : "no")
                    + " broker role, but " + BrokerConfigs.LISTENERS + " has " + bound.keySet() + "; "
                    + (roles.isBroker() ? "add a listener that is not" : "keep only those in") + " "
                    + BrokerConfigs.CONTROLLER_LISTENER_NAMES + " " + controllerNames);
        }
    }

    private static void checkAdvertised(Map<String, HostPort> bound, Map<String, HostPort> advertised) {
        advertised.forEach((name, address) -> {
            if (!bound.containsKey(name)) {
                throw new InvalidConfigException("Config " + BrokerConfigs.ADVERTISED_LISTENERS + " has a listener ["
                        + name + "]; expected one of " + bound.keySet() + " out of " + BrokerConfigs.LISTENERS);
            }
            if (address.host().equals("0.0.0.0")) {
                throw new InvalidConfigException("Config " + BrokerConfigs.ADVERTISED_LISTENERS
                        + " has host [0.0.0.0], which clients cannot connect to; set a host that they can reach");
            }
        });
    }

    private static Map<String, SecurityProtocol> securityProtocols(
            ConfigValues values, Map<String, HostPort> bound, List<String> controllerNames) {
        String configName = BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP;
        Map<String, String> protocols = protocols(values, configName);
        Map<String, SecurityProtocol> found = new LinkedHashMap<>();
        Set<String> used = new LinkedHashSet<>(bound.keySet());
        // A broker binds no controller listener, but connects to the controllers by one.
        used.addAll(controllerNames);
        for (String name : used) {
            String protocol = protocols.get(name);
            boolean mustBeNamed = bound.containsKey(name) && values.isGiven(configName);
            if (protocol == null && controllerNames.contains(name) && !mustBeNamed) {
                protocol = PLAINTEXT;
            }
            if (protocol == null) {
                throw new InvalidConfigException("Listener [" + name + "] has no security protocol in " + configName
                        + " " + protocols + "; add " + name + ":" + PLAINTEXT);
            }
            try {
                found.put(name, SecurityProtocol.valueOf(protocol));
            } catch (IllegalArgumentException e) {
                throw new InvalidConfigException("Listener [" + name + "] has an unknown security protocol [" + protocol
                        + "] in " + configName + "; expected one of " + Arrays.toString(SecurityProtocol.values()));
            }
        }
        return found;
    }

    private static Map<String, String> protocols(ConfigValues values, String configName) {
        Map<String, String> protocols = new LinkedHashMap<>();
        // A limit of 0 drops trailing empty entries, as Kafka does.
        for (String pair : values.stringValue(configName).split(",", 0)) {
            int colon = pair.indexOf(':');
            if (colon < 0) {
                throw new InvalidConfigException(
                        "Config " + configName + " has an entry [" + pair + "]; expected LISTENER:PROTOCOL");
            }
            protocols.put(
                    pair.substring(0, colon).trim().toUpperCase(Locale.ROOT),
                    pair.substring(colon + 1).trim().toUpperCase(Locale.ROOT));
        }
        return protocols;
    }

    private static ListenerConfig listener(String name, HostPort address, @Nullable HostPort advertised) {
        HostPort told = advertised == null ? address : advertised;
        boolean anyHost = told.host().isEmpty()
                || told.host().equals("0.0.0.0")
                || told.host().equals("::");
        return new ListenerConfig(
                name, address.host(), address.port(), anyHost ? DEFAULT_HOST : told.host(), told.port());
    }

    private static String interBrokerListenerName(ConfigValues values) {
        String name = values.stringOrNull(BrokerConfigs.INTER_BROKER_LISTENER_NAME);
        if (name != null && values.isGiven(BrokerConfigs.SECURITY_INTER_BROKER_PROTOCOL)) {
            throw new InvalidConfigException("Both " + BrokerConfigs.INTER_BROKER_LISTENER_NAME + " [" + name + "] and "
                    + BrokerConfigs.SECURITY_INTER_BROKER_PROTOCOL + " ["
                    + values.text(BrokerConfigs.SECURITY_INTER_BROKER_PROTOCOL) + "] are given; give one of them");
        }
        return (name != null ? name : values.stringValue(BrokerConfigs.SECURITY_INTER_BROKER_PROTOCOL))
                .toUpperCase(Locale.ROOT);
    }
}
