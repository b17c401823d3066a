package io.tidemark.internal.lifecycle;

import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.tidemark.errors.ClusterException;
import io.tidemark.internal.content.security.CertificateAuthority.Identity;
import io.tidemark.internal.content.security.ServedCertificate;
import io.tidemark.internal.nodes.node.ClusterNodes;
import io.tidemark.internal.nodes.node.Node;
import io.tidemark.internal.nodes.node.Readiness;
import io.tidemark.state.NodeState;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the certificate of brokers by Kafka's own configs (KIP-226). On return, every running broker uses it for
 * new connections. Thread-safe.
 */
public final class CertificateChanges {
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte BROKER = 4;

    private final ClusterNodes nodes;
    private final Collection<String> listeners;
    private final Predicate<Integer> isChosen;

    /** @param listeners the names of the listeners for clients */
    CertificateChanges(ClusterNodes nodes, Collection<String> listeners) {
        this(nodes, listeners, id -> true);
    }

    private CertificateChanges(ClusterNodes nodes, Collection<String> listeners, Predicate<Integer> isChosen) {
        this.isChosen = isChosen;
        this.nodes = nodes;
        this.listeners = listeners;
    }

    /** Returns the changes of one broker's certificate. */
    public CertificateChanges of(int brokerId) {
        return new CertificateChanges(
                nodes, listeners, Predicate.isEqual(nodes.broker(brokerId).id()));
    }

    /** Gives the brokers a certificate and its key. */
    public void use(Identity identity) {
        alter(identity);
        await(identity::isCertificate);
    }

    /** Gives the brokers the certificates from their own configuration again, instead of the given one. */
    public void restore(Identity replaced) {
        alter(null);
        await(served -> !replaced.isCertificate(served));
    }

    private void alter(@Nullable Identity identity) {
        Map<String, @Nullable String> values = new TreeMap<>();
        values.put("ssl.keystore.type", identity == null ? null : "PEM");
        values.put("ssl.keystore.key", identity == null ? null : identity.key());
        values.put("ssl.keystore.certificate.chain", identity == null ? null : identity.certificate());
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest();
        for (int id : nodes.brokerIds().stream().filter(isChosen).toList()) {
            AlterConfigsResource broker =
                    new AlterConfigsResource().setResourceType(BROKER).setResourceName(Integer.toString(id));
            for (String listener : listeners) {
                values.forEach((name, value) -> broker.configs()
                        .add(new AlterableConfig()
                                .setName("listener.name." + listener.toLowerCase(Locale.ROOT) + "." + name)
                                .setConfigOperation(value == null ? DELETE : SET)
                                .setValue(value)));
            }
            request.resources().add(broker);
        }
        IncrementalAlterConfigsResponse response =
                nodes.callController(request, IncrementalAlterConfigsResponse.class, "change the certificates");
        for (AlterConfigsResourceResponse result : response.responses()) {
            if (result.errorCode() != ErrorCode.NONE.code()) {
                throw new ClusterException("Could not change the certificate of broker " + result.resourceName() + ": "
                        + ErrorCode.forCode(result.errorCode()) + ", " + result.errorMessage());
            }
        }
    }

    private void await(Predicate<String> isExpected) {
        Readiness.awaitNothing(
                nodes,
                () -> nodes.brokers().stream()
                        .filter(broker -> isChosen.test(broker.id()) && broker.state() == NodeState.RUNNING)
                        .filter(broker ->
                                !listeners.stream().allMatch(listener -> isServed(broker, listener, isExpected)))
                        .toList(),
                "Brokers still use another certificate",
                nodes.timeoutMs());
    }

    private static boolean isServed(Node broker, String listener, Predicate<String> isExpected) {
        return broker.unlessEnded(() -> isExpected.test(ServedCertificate.at(broker.boundAddress(listener))))
                .orElse(false);
    }
}
