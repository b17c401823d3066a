package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.content.security.CertificateAuthority.Identity;
import io.tidemark.internal.content.security.ClusterSecurity;
import io.tidemark.internal.lifecycle.CertificateChanges;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.util.function.Consumer;

/**
 * The certificates of the brokers, in a cluster with TLS. A change is in force on every running broker when a method
 * returns. As in Kafka, clients that are connected stay connected, and see the new certificate when they connect again.
 *
 * <pre>{@code
 * cluster.certificates().renew();
 * }</pre>
 *
 * <p>To use certificates of your own, set {@code ssl.keystore.location} and Kafka's related configs on the cluster. To
 * replace them on a running broker, set {@code listener.name.ssl.ssl.keystore.location} with
 * {@code Admin.incrementalAlterConfigs}. The first {@code ssl} in this name is the listener, which is named after its
 * security protocol. If you have changed the file, set the same path again, and the broker reloads it.
 */
@ApiStatus.Stable
public final class ClusterCertificates {
    private final CertificateChanges changes;
    private final ClusterSecurity security;
    private final SecurityChange.Recorder recorder;

    ClusterCertificates(CertificateChanges changes, ClusterSecurity security, SecurityChange.Recorder recorder) {
        this.changes = changes;
        this.security = security;
        this.recorder = recorder;
    }

    /** Returns the same certificates, and passes each change that is made through the returned object to a listener. */
    public ClusterCertificates whenChanged(Consumer<SecurityChange> listener) {
        return new ClusterCertificates(changes, security, recorder.and(listener));
    }

    /** Gives the brokers a new certificate that clients trust too, as before the old one expires. */
    public void renew() {
        use(security.brokerIdentity(), "have a new certificate");
    }

    /** Gives the brokers a certificate that has expired. */
    public void expire() {
        use(security.expiredBrokerIdentity(), "have an expired certificate");
    }

    /**
     * Gives one broker a certificate that has expired, as after a renewal that has missed it. The others keep theirs.
     *
     * @throws IllegalArgumentException if there is no such broker
     */
    public void expireOn(int brokerId) {
        use(changes.of(brokerId), security.expiredBrokerIdentity(), "broker " + brokerId, "has an expired certificate");
    }

    /** Gives the brokers a certificate of an authority that no client trusts. */
    public void distrust() {
        use(security.unknownBrokerIdentity(), "have a certificate that no client trusts");
    }

    private void use(Identity identity, String text) {
        use(changes, identity, "brokers", text);
    }

    private void use(CertificateChanges brokers, Identity identity, String subject, String text) {
        Uninterrupted.run(() -> brokers.use(identity));
        recorder.add(subject, text, () -> brokers.restore(identity));
    }
}
