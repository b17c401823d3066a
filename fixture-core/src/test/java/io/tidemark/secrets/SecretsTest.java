package io.tidemark.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{connection.password=canary, user=shop}",
                "\tssl.key.password = canary",
                "AWS_SECRET_ACCESS_KEY=canary",
                "{\"apiKey\": \"a \\\" canary\"}",
                "password='a canary'",
                "PlainLoginModule required user_shop=\"a;canary\" user_bank=canary;",
                "mongodb://shop:can@ary/canary@db:27017/orders",
                "redis://:canary@cache",
                "https://canary@git/orders",
                "jdbc:postgresql://db/orders?user=shop&password=canary&ssl=true",
                "jdbc:sqlserver://db;password={a;canary}",
                "jdbc:oracle:thin:shop/canary@db:1521",
                "Authorization: Bearer canary",
                "basic.auth.user.info=shop:canary",
                "POST https://hooks.slack.com/services/T0/B0/canary",
                "https://maps/api?q=shop&key=canary-canary-canary",
                "refused eyJ0eXAiOiJKV1Qi.canary-canary.signature",
                "-----BEGIN PRIVATE KEY-----\ncanary\n-----END PRIVATE KEY-----"
            })
    void hidesASecretByItsForm(String text) {
        String shown = Secrets.UNKNOWN.hide(text + "\nnext line");

        assertThat(shown).doesNotContain("canary").contains("hidden").endsWith("next line");
        assertThat(Secrets.UNKNOWN.hide(shown)).isEqualTo(shown);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key=order-1, bypass=true",
                "invalid token: it has expired",
                "the password of test is wrong",
                "delegation.token.max.lifetime.ms=5",
                "http://registry:8081/users/a@b",
                "abfss://orders@shop.dfs.core.windows.net/",
                "at io.tidemark.Cluster and org.postgresql.Driver"
            })
    void leavesOtherText(String text) {
        assertThat(new Secrets(List.of("test", "password", "tidemark", "postgres")).hide(text))
                .isEqualTo(text);
    }

    @Test
    void hidesTheWholeOfAKnownValue() {
        Secrets secrets = new Secrets(List.of("one $mall, canary"));

        assertThat(secrets.hide("[one $mall, canary] is wrong")).isEqualTo("[hidden] is wrong");
        assertThat(secrets.hide(Secrets.UNKNOWN.hide("pwd=one $mall, canary"))).isEqualTo("pwd=hidden");
    }

    @Test
    void aLongValueDoesNotOverflowTheStack() {
        String json = "{\"password\":\"" + "a\\n".repeat(30_000) + "\"}";

        assertThat(Secrets.UNKNOWN.hide(json)).isEqualTo("{\"password\":\"hidden\"}");
        assertThat(JsonStrings.replace(json, (name, value) -> value.substring(0, 2)))
                .isEqualTo("{\"password\":\"a\\n\"}");
    }

    @Test
    void ofKafkasOwnConfigsExactlyThePasswordsAreHidden() {
        assertThat(BrokerConfigs.DEFINITION.keys()).allSatisfy(key -> {
            String value = Objects.requireNonNullElse(key.defaultText(), "text");
            assertThat(SecretRule.hidesOfNode(key.name(), value, Secrets.UNKNOWN))
                    .isEqualTo(key.isSensitive());
            assertThat(SecretRule.hidesOfNode("listener.name.outside." + key.name(), value, Secrets.UNKNOWN))
                    .isEqualTo(key.isSensitive());
        });
    }
}
