package io.tidemark.internal.content.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Supplier;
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
                "  password: correct canary battery",
                "Authorization: Token canary",
                "Authorization: Digest username=\"shop\", response=\"canary\"",
                "Cookie: theme=dark; sid=canary",
                "password={bcrypt}$2a$canary",
                "password=a;b)canary",
                "{\"passwords\": [\n  \"a]\",\n  \"canary\"\n]}",
                "mongodb://shop:canary\u2026",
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
                "Unrecognized token 'order': was expecting a number",
                "Basic authentication has failed, Bearer token is missing",
                "Authorization: denied for topic orders",
                "password: must not be blank",
                "ssl.key.password = null",
                "token-0: leader 1",
                "client_secret: 1 row for each input",
                "token:#: 1 row for each input",
                "update users set token=?, salt = excluded.salt, pin = lower(?) where otp = $1",
                "{\"tokens\": 12, \"code\": \"DE\", \"author\": \"Ann\", \"shipping\": 4}",
                "Map<Token> at shop.Token.of(Token.java:12), Token::new",
                "connecting to http://localhost:8081...",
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
    void hidesWhatAShortenedQuoteHasLeftOfAKnownValue() {
        assertThat(new Secrets(List.of("canary-of-store")).hide("tried canary-of-s... and can..."))
                .isEqualTo("tried hidden... and can...");
    }

    @Test
    void twiceTheTextTakesTwiceTheSteps() {
        List<String> pieces = List.of(
                "password",
                "token",
                "Authorization: ",
                "cookie=",
                "password: ",
                "pwd=",
                "--pass ",
                "<pin>",
                "=",
                ":",
                " ",
                "\n",
                "\\",
                "\"",
                "'",
                "[",
                "{",
                ")",
                ",",
                "a",
                "Abc",
                "a=b;",
                "://",
                "://a:",
                "@",
                "eyJ-",
                "Basic ",
                "Bearer ",
                "${",
                "LoginModule required ",
                "PRIVATE KEY-----",
                "jdbc:oracle:a:b/",
                "...");
        Random random = new Random(1);
        Supplier<String> any = () -> pieces.get(random.nextInt(pieces.size()));
        for (String piece : pieces) {
            for (String repeated : List.of(piece, piece + any.get(), piece + any.get() + any.get())) {
                String head = any.get();
                String half = repeated.repeat(3_000 / repeated.length());

                assertThat(stepsFor(head + half + half))
                        .as("[%s], then many times [%s]", head, repeated)
                        .isLessThan(stepsFor(head + half) * 5 / 2);
            }
        }
    }

    private static long stepsFor(String text) {
        long[] steps = {0};
        SecretForms.IN_TEXT.find(new CharSequence() {
            @Override
            public char charAt(int index) {
                steps[0]++;
                return text.charAt(index);
            }

            @Override
            public int length() {
                return text.length();
            }

            @Override
            public CharSequence subSequence(int start, int end) {
                steps[0] += end - start;
                return text.substring(start, end);
            }

            @Override
            public String toString() {
                return text;
            }
        });
        return steps[0];
    }

    @Test
    void aLongValueDoesNotOverflowTheStack() {
        String json = "{\"password\":\"" + "a\\n".repeat(30_000) + "\"}";

        assertThat(Secrets.UNKNOWN.hide(json)).isEqualTo("{\"password\":\"hidden\"}");
        assertThat(JsonStrings.replace(json, (name, value) -> value.substring(0, 2)))
                .isEqualTo("{\"password\":\"a\\n\"}");
    }

    @Test
    void configsAreFoundInARequestWithABraceTooMany() {
        List<String> found = new ArrayList<>();

        JsonStrings.forEach(
                "{\"config\": {\"tasks.max\": 1, \"password\": \"s3cret\"}}}",
                (name, value) -> found.add(name + "=" + value));

        assertThat(found).containsExactly("password=s3cret");
    }

    @Test
    void aRecordWithoutASecretKeepsItsBytes() {
        for (String value : List.of("{ \"worker_id\" : \"a\\/b\" }", "no JSON: \"worker_id\"")) {
            assertThat(JsonStrings.replace(value, (name, text) -> text)).isEqualTo(value);
        }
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
