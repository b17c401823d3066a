package io.tidemark.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.URIParameter;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JaasLoginsTest {
    @Test
    void eachMechanismOfEachSaslListenerGetsItsOwnEntry(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("jaas.conf"), """
                KafkaServer {
                  example.PlainLoginModule required user_alice="one";
                  example.ScramLoginModule required username="bob";
                };
                inner.KafkaServer { example.OAuthBearerLoginModule required; };
                """);
        Configuration logins = Configuration.getInstance("JavaLoginConfig", new URIParameter(file.toUri()));
        Map<String, String> settings = new TreeMap<>();
        settings.put(
                BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP, "OUTER:SASL_SSL,OPEN:PLAINTEXT,INNER:SASL_PLAINTEXT");
        settings.put("listener.name.outer.scram-sha-512.sasl.jaas.config", "of the case");

        JaasLogins.addTo(settings, () -> logins);

        settings.remove(BrokerConfigs.LISTENER_SECURITY_PROTOCOL_MAP);
        assertThat(settings)
                .isEqualTo(Map.of(
                        "listener.name.outer.plain.sasl.jaas.config",
                                "example.PlainLoginModule required user_alice=\"one\";",
                        "listener.name.outer.scram-sha-256.sasl.jaas.config",
                                "example.ScramLoginModule required username=\"bob\";",
                        "listener.name.outer.scram-sha-512.sasl.jaas.config", "of the case",
                        "listener.name.inner.oauthbearer.sasl.jaas.config",
                                "example.OAuthBearerLoginModule required;"));
    }
}
