package io.tidemark.internal.content.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KnownSecretsTest {
    /** What is known stays so in this JVM, so each test has its own value. */
    private final String value = "Made7" + UUID.randomUUID().toString().replace("-", "");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"login\": {\"password\": \"VALUE\"}}",
                "{\"tokens\": 1, \"apiKey\": {\"string\": \"VALUE\"}}",
                "{\"headers\": [{\"name\": \"X-Api-Key\", \"value\": \"VALUE\"}]}",
                "[{\"value\": \"Bearer VALUE\", \"type\": 1, \"key\": \"Authorization\"}]",
                "{\"body\": \"{\\\"secret\\\": \\\"VALUE\\\"}\"}",
                "{\"database\": \"postgres://shop:VALUE@db/orders\"}",
                "{\"webhookUrl\": \"https://chat/hooks/VALUE\"}",
                "user=ann&access_token=VALUE",
                "Failed\n\tat shop.Billing.<init>(Billing.java:7)\nCaused by: password=VALUE\n\tat shop.Db.open(Native Method)",
                "<login><password>VALUE</password></login>"
            })
    void aSecretOfARecordIsHiddenWithoutItsName(String content) {
        assertThat(Secrets.KNOWN.hide("sent " + value)).contains(value);

        KnownSecrets.noteContent("value", content.replace("VALUE", value));

        assertThat(Secrets.KNOWN.hide("sent " + value)).isEqualTo("sent hidden");
        assertThat(Secrets.UNKNOWN.hide("sent " + value)).contains(value);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"key\": \"VALUE\", \"barCode\": \"VALUE\", \"idempotencyToken\": \"VALUE\"}",
                "{\"headers\": [{\"name\": \"X-Api-Key\", \"value\": \"a\"}, {\"name\": \"X-Trace\", \"value\": \"VALUE\"}]}",
                "PlainLoginModule required username=\"VALUE\" password=\"a\";"
            })
    void whatStandsBesideASecretIsNone(String content) {
        KnownSecrets.noteContent("value", content.replace("VALUE", value));

        assertThat(Secrets.KNOWN.hide("sent " + value)).contains(value);
    }

    @Test
    void aValueIsHiddenInThePatternOfAKey() {
        KnownSecrets.noteContent("Authorization", "Bearer Zq8SeCrEtT0k3nXy77aaBB91");

        assertThat(Secrets.KNOWN.hide("table login/Zq#SeCrEtT#k#nXy#aaBB#")).isEqualTo("table login/hidden");
    }

    @Test
    void aValueIsHiddenInEachSpelling() {
        String odd = value + " /\"<&";
        KnownSecrets.noteSetting("SHOP_DB_PASSWORD", odd);
        byte[] bytes = odd.getBytes(UTF_8);

        assertThat(List.of(
                        "mysql -p" + odd + "x",
                        value + " \\/\\\"<&",
                        value + " /&quot;&lt;&amp;",
                        URLEncoder.encode(odd, UTF_8),
                        Arrays.toString(bytes),
                        Base64.getEncoder().encodeToString(bytes),
                        value.substring(0, 12) + "\u2026"))
                .map(Secrets.KNOWN::hide)
                .containsExactly("mysql -phiddenx", "hidden", "hidden", "hidden", "[hidden]", "hidden", "hidden\u2026");
        for (String user : List.of("a:", "an:", "ann:")) {
            assertThat(Secrets.KNOWN.hide(Base64.getEncoder().encodeToString((user + odd).getBytes(UTF_8))))
                    .contains("hidden")
                    .hasSizeLessThan(20);
        }
    }

    @Test
    void whatMayOccurByChanceStays() {
        String folder = System.getProperty("user.dir");
        KnownSecrets.noteSetting("PWD", folder);
        KnownSecrets.noteSetting("db.password", "postgres");
        KnownSecrets.noteSetting("db.password", "s3cret");
        KnownSecrets.noteSetting("topics.password-resets", "password-resets");
        KnownSecrets.noteSetting("webhook.url", "http://chat/notifications/orderEvents");
        KnownSecrets.noteText("no token: java.net.ConnectException");
        String text = folder + " postgres s3cret password-resets /notifications/orderEvents java.net.ConnectException";

        assertThat(Secrets.KNOWN.hide(text)).isEqualTo(text);
    }

    @Test
    void ofTwoValuesWithOneBeginningTheLongerIsHiddenAsAWhole() {
        Secrets secrets = new Secrets(List.of("made-up-1", "made-up-1-and-more", "made-up-2"));

        assertThat(secrets.hide("made-up-1-and-more made-up-1-and made-up-2 made-up-3"))
                .isEqualTo("hidden hidden-and hidden made-up-3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a:Password Type=\"Text\">canary</a:Password>",
                "<password>\n  canary\n</password>",
                "password: |\n  canary\n  canary",
                "passwords:\n- canary",
                "{\"password\":\n  \"canary\"}",
                "Login[password=a b canary]"
            })
    void aLogHidesAPasswordWhoseEndIsUnknown(String text) {
        assertThat(Secrets.UNKNOWN.hideInLog("before\n" + text + "\nnext line\n"))
                .doesNotContain("canary")
                .startsWith("before\n")
                .endsWith("\nnext line\n");
    }

    @Test
    void aLogKeepsWhatIsAroundAPassword() {
        String other =
                "\tssl.key.password = null\nError: no password:\n\tat Shop.login(Shop.java:1)\npassword: must not be blank\n";

        assertThat(Secrets.UNKNOWN.hideInLog(other + "Login[password=a b, user=ann]"))
                .isEqualTo(other + "Login[password=hidden, user=ann]");
    }

    @Test
    void aFieldIsShownUnlessItMayBeASecret() {
        assertThat(List.of("key", "1.key", "key.customer", "value.barCode", "country_code", "value.items[].statusCode"))
                .noneMatch(SecretRule::hidesFieldOfRecord)
                .allMatch(SecretRule::hidesInDifference);
        assertThat(List.of(
                        "key.password",
                        "query.key",
                        "query.code",
                        "value.resetCode",
                        "value.card.zipCode",
                        "pinCode",
                        "hash"))
                .allMatch(SecretRule::hidesFieldOfRecord);
    }

    @Test
    void theNameOfAPairDecidesAboutItsValue() {
        Map<String, List<String>> fields =
                Map.of("h[].name", List.of("Accept", "Cookie"), "h[].value", List.of("a", "b"));

        assertThat(SecretRule.hidesInPair(fields, "h[].value", 0)).isFalse();
        assertThat(SecretRule.hidesInPair(fields, "h[].value", 1)).isTrue();
        assertThat(SecretRule.hidesInPair(fields, "h[].name", 1)).isFalse();
    }
}
