package io.tidemark.internal.lifecycle;

import io.tidemark.broker.security.sasl.ScramHash;
import io.tidemark.broker.types.SecurityProtocol;
import io.tidemark.internal.content.layout.SaslMechanisms;
import io.tidemark.security.Security;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Stream;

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

    /** Returns the names of the listeners whose clients need neither a login nor a certificate. */
    List<String> anonymous() {
        String ofAll = config.getOrDefault("ssl.client.auth", own == Security.MUTUAL_TLS ? "required" : "none");
        return protocols.keySet().stream()
                .filter(name -> !protocolOf(name).hasLogin()
                        && !(protocolOf(name).isEncrypted()
                                && config.getOrDefault(SaslMechanisms.prefix(name) + "ssl.client.auth", ofAll)
                                        .strip()
                                        .equals("required")))
                .toList();
    }

    boolean has(Security wanted) {
        return allWith(wanted).findAny().isPresent();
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
        return allWith(wanted)
                .min(Comparator.comparing(name -> !name.equals(wanted.protocol())))
                .orElseThrow(
                        () -> new IllegalArgumentException("No listener has the security " + wanted + "; there are "
                                + protocols + ". "
                                + (protocols.containsValue(wanted.protocol())
                                        ? "Add " + mechanism + " to the config sasl.enabled.mechanisms"
                                        : "Add " + wanted.protocol() + "://:0 to the config listeners")));
    }

    private Stream<String> allWith(Security wanted) {
        return protocols.keySet().stream()
                .filter(name -> wanted.protocol().equals(protocols.get(name))
                        && (wanted.mechanism().isEmpty() || mechanismsOf(name).contains(wanted.mechanism())));
    }

    private List<String> mechanismsOf(String listener) {
        return protocolOf(listener).hasLogin() ? SaslMechanisms.of(listener, config, own.mechanism()) : List.of();
    }

    private SecurityProtocol protocolOf(String listener) {
        return SecurityProtocol.valueOf(protocols.getOrDefault(listener, own.protocol()));
    }
}
