package io.tidemark.internal.content.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.content.security.CertificateAuthority.Identity;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
    private final CertificateAuthority authority = CertificateAuthority.create("orders cluster");

    private static X509Certificate read(String pem) throws Exception {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII)));
    }

    @Test
    void anIssuedCertificateLeadsToTheAuthority() throws Exception {
        X509Certificate issued =
                read(authority.issue("broker-1", List.of("localhost")).certificate());
        PKIXParameters trust = new PKIXParameters(Set.of(new TrustAnchor(read(authority.certificate()), null)));
        trust.setRevocationEnabled(false);

        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(issued)), trust);

        assertThat(issued.getSubjectX500Principal().getName()).isEqualTo("CN=broker-1");
        assertThat(issued.getBasicConstraints()).isNegative();
        assertThat(read(authority.certificate()).getBasicConstraints()).isNotNegative();
    }

    @Test
    void aCertificateIsValidForItsHostsAndAddresses() throws Exception {
        X509Certificate issued = read(authority
                .issue("broker-1", List.of("localhost", "kafka.example.com", "127.0.0.1", "::1"))
                .certificate());

        assertThat(issued.getSubjectAlternativeNames())
                .containsExactlyInAnyOrder(
                        List.of(2, "localhost"),
                        List.of(2, "kafka.example.com"),
                        List.of(7, "127.0.0.1"),
                        List.of(7, "0:0:0:0:0:0:0:1"));
    }

    @Test
    void theKeyBelongsToTheCertificate() throws Exception {
        Identity identity = authority.issue("M\u00fcller, \u682a", List.of());
        String encoded = identity.key().replaceAll("-----.*-----|\\s", "");
        PrivateKey key = KeyFactory.getInstance("EC")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(encoded)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update((byte) 1);
        byte[] signed = signature.sign();

        X509Certificate certificate = read(identity.certificate());
        signature.initVerify(certificate);
        signature.update((byte) 1);

        assertThat(signature.verify(signed)).isTrue();
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=M\u00fcller\\, \u682a");
        assertThat(identity.toString()).doesNotContain("PRIVATE KEY");
    }
}
