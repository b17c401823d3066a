package io.tidemark.internal.content.security;

import io.tidemark.broker.types.HostPort;
import io.tidemark.errors.ClusterException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which certificate a server uses.
 *
 * <pre>{@code
 * String certificate = ServedCertificate.at("127.0.0.1:9093");
 * }</pre>
 */
public final class ServedCertificate {
    private static final int TIMEOUT_MS = 10_000;

    private ServedCertificate() {}

    /** Accepts every certificate and remembers the last one. */
    private static final class Witness implements X509TrustManager {
        private @Nullable Certificate seen;

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            seen = chain[0];
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    /**
     * Returns the certificate of a server in PEM format.
     *
     * @param address the host and port of the server
     */
    public static String at(String address) {
        Witness witness = new Witness();
        try (Socket socket = new Socket()) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {witness}, null);
            InetSocketAddress server = HostPort.parse(address).resolve();
            socket.connect(server, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            try (SSLSocket encrypted = (SSLSocket)
                    context.getSocketFactory().createSocket(socket, server.getHostString(), server.getPort(), true)) {
                encrypted.startHandshake();
            }
        } catch (IOException e) {
            // A server that demands a certificate closes the connection after it has sent its own.
            if (witness.seen == null) {
                throw new ClusterException("Cannot read the certificate of the server at " + address, e);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK cannot use TLS", e);
        }
        return pemOf(witness.seen, address);
    }

    private static String pemOf(@Nullable Certificate seen, String address) {
        if (seen == null) {
            throw new ClusterException("The server at " + address + " has sent no certificate");
        }
        try {
            return CertificateAuthority.pem("CERTIFICATE", seen.getEncoded());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK cannot encode a certificate that it has read", e);
        }
    }
}
