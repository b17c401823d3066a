package io.tidemark.lifecycle;

import io.tidemark.broker.security.sasl.ScramHash;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.layout.SaslMechanisms;
import io.tidemark.security.Security;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The listeners for clients, by their security.
 *
 * @param protocols the security protocol of each listener, by its name
 * @param config the configs of the cluster
 * @param own the security of the cluster
 */
record ClientListeners(SortedMap<String, String> protocols, Map<String, String> config, Security own) {
    /** Returns the names of the listeners with TLS. */
    List<String> encrypted() {
        return protocols.keySet().stream()
                .filter(name -> protocolOf(name).isEncrypted())
                .toList();
    }

    /** Returns the SCRAM mechanisms for which users need credentials. */
    List<ScramHash> scramHashes() {
        return Arrays.stream(ScramHash.values())
                .filter(hash -> hash.mechanism().equals(own.mechanism())
                        || protocols.keySet().stream()
                                .anyMatch(name -> mechanismsOf(name).contains(hash.mechanism())))
                .toList();
    }

    /**
     * Returns a listener with this security, if possible the one that has the name of its protocol.
     *
     * @throws IllegalArgumentException if there is none
     */
    String with(Security wanted) {
        String mechanism = wanted.mechanism();
        return protocols.keySet().stream()
                .filter(name -> wanted.protocol().equals(protocols.get(name))
                        && (mechanism.isEmpty() || mechanismsOf(name).contains(mechanism)))
                .min(Comparator.comparing(name -> !name.equals(wanted.protocol())))
                .orElseThrow(
                        () -> new IllegalArgumentException("No listener has the security " + wanted + "; there are "
                                + protocols + ". "
                                + (protocols.containsValue(wanted.protocol())
                                        ? "Add " + mechanism + " to the config sasl.enabled.mechanisms"
                                        : "Add " + wanted.protocol() + "://:0 to the config listeners")));
    }

    private List<String> mechanismsOf(String listener) {
        return protocolOf(listener).hasLogin() ? SaslMechanisms.of(listener, config, own.mechanism()) : List.of();
    }

    private SecurityProtocol protocolOf(String listener) {
        return SecurityProtocol.valueOf(protocols.getOrDefault(listener, own.protocol()));
    }
}
