package io.tidemark.internal.content.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The names are those of published connectors and remote stores. The values are invented. */
class SecretSettingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "connection.password=1234",
                "connection.url=jdbc:postgresql://db/orders?user=shop&password=x",
                "connection.url=jdbc:postgresql://db/orders?sslpassword=x",
                "connection.url=jdbc:mysql://shop:x@db/orders",
                "connection.url=jdbc:sqlserver://db;user=shop;password=x",
                "connection.url=jdbc:oracle:thin:shop/x@db:1521/orders",
                "connection.url=jdbc:postgresql://${env:HOST}/orders?password=x",
                "connection.uri=mongodb+srv://shop:x@db/orders",
                "redis.uri=redis://x@cache",
                "redis.auth=x",
                "database.password=x${env:REST}",
                "schema.history.internal.producer.sasl.jaas.config=a.PlainLoginModule required password=\"x\";",
                "consumer.override.sasl.jaas.config=x",
                "producer.override.ssl.keystore.key=x",
                "source.cluster.ssl.key.password=x",
                "value.converter.basic.auth.user.info=shop:x",
                "value.converter.bearer.auth.token=x",
                "transforms.encrypt.cipher_data_keys=x",
                "aws.access.key.id=x",
                "aws.secret.access.key=x",
                "s3.sse.customer.key=x",
                "camel.kamelet.aws-s3-sink.secretKey=x",
                "azblob.account.key=x",
                "azure.servicebus.sas.key=x",
                "eventhub.connection=Endpoint=sb://shop/;SharedAccessKeyName=a;SharedAccessKey=x",
                "azure.sas.url=https://shop.blob.core.windows.net/a?sv=2022&sig=x",
                "gcs.credentials.json={}",
                "keyfile={\"type\":\"service_account\",\"private_key\":\"x\"}",
                "snowflake.private.key=x",
                "snowflake.private.key.passphrase=x",
                "splunk.hec.token=x",
                "datadog.api.key=x",
                "salesforce.consumer.key=x",
                "twitter.oauth.accessTokenSecret=x",
                "vault.approle.secret.id=x",
                "headers=Content-Type:application/json|X-Api-Key:x",
                "http.request.headers=Authorization: Token x",
                "slack.webhook.url=https://chat/x",
                "http.api.url=https://orders/api?code=0123456789abcdef",
                "pagerduty.routing.key=5d41402abc4b2a76b9719d911017c592",
                "login=q7Lk2Zp9Xw4Rt8Bn3Vc6Hm1Jd5Fs0GyA",
                "login=eyJhbGciOiJub25lIn0.eyJzdWIiOiJzaG9wIn0."
            })
    void secretIsHidden(String setting) {
        assertHidden(setting, Secrets.UNKNOWN, true);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "file=/var/folders/8j/sfr9qqcj73j4p6nhwcfpr0th0000gn/T/junit-1234567890123456789/ledger",
                "file=C:\\Temp\\junit1234567890123456789\\ledger",
                "connection.url=jdbc:postgresql://localhost:5432/orders?user=shop&ssl=true",
                "connection.url=jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1",
                "connection.url=jdbc:postgresql://db/orders?password=${env:PASSWORD}",
                "connection.uri=mongodb://db:27017/?replicaSet=rs0",
                "connection.user=shop",
                "connection.password=",
                "database.password=${file:/run/secrets/db.properties:password}",
                "query=SELECT id, token FROM sessions",
                "query=SELECT * FROM a JOIN b ON a.salt = b.salt",
                "pipeline=[{\"$project\": {\"password\": 0}}]",
                "schema={\"token\": {\"type\": \"string\"}}",
                "transforms.rename.renames=password:word",
                "insert.mode=upsert",
                "pk.fields=id",
                "table.include.list=public.orders,public.password_resets",
                "table.name.format=Orders_Archive_2024_January",
                "message.key.columns=public.orders:id",
                "column.exclude.list=public.users.password",
                "consumer.override.session.timeout.ms=300000",
                "consumer.override.group.id=5d41402abc4b2a76b9719d911017c592",
                "consumer.override.ssl.keystore.location=/stores/shop.p12",
                "key.converter.schema.registry.url=http://localhost:8081",
                "value.converter.basic.auth.credentials.source=USER_INFO",
                "transforms.rename.renames=token:code",
                "oauth2.token.url=https://login/token",
                "oauth2.token.property=access_token",
                "http.auth=basic",
                "headers=Content-Type:application/json",
                "rabbitmq.routing.key=orders.placed",
                "redis.key=orders-3f2504e0-4f89-41d3-9a0c-0305e82c3301",
                "metadata.key=origin",
                "s3.bucket.name=orders",
                "s3.credentials.provider.class=com.example.Provider",
                "gcs.credentials.path=/run/gcs.json",
                "store.url=abfss://orders@shop.dfs.core.windows.net/",
                "storage.backend.class=io.aiven.kafka.tieredstorage.storage.s3.S3Storage",
                "storage.s3.endpoint.url=http://localhost:9000",
                "encryption.key.pairs.first.private.key.file=/keys/first.pem",
                "key.prefix=shop/",
                "chunk.size=4194304"
            })
    void otherSettingStays(String setting) {
        assertHidden(setting, Secrets.UNKNOWN, false);
        String[] parts = setting.split("=", 2);
        assertThat(SecretRule.secretsIn(parts[0], parts[1])).isEmpty();
    }

    @Test
    void settingThatRepeatsASecretIsHidden() {
        Secrets known = new Secrets(SecretRule.secretsIn("connection.password", "payments"));

        assertHidden("login=shop/payments", known, true);
        assertThat(SecretRule.hidesOfConnector("topics", "payments", known)).isFalse();
    }

    @Test
    void aliasOfATransformationDoesNotCount() {
        assertThat(SecretRule.hidesOfConnector("transforms.maskPassword.replacement", "***", Secrets.UNKNOWN))
                .isFalse();
    }

    @Test
    void declaredPasswordIsHiddenHoweverShortItIs() {
        Secrets known = new Secrets(SecretRule.secretsInPassword("word", "shop"));

        assertThat(SecretRule.hidesOfConnector("word", "shop", known)).isTrue();
        assertThat(SecretRule.hidesOfConnector("user", "shop", known)).isFalse();
        assertThat(SecretRule.secretsInPassword("word", "${env:WORD}")).isEmpty();
    }

    private static void assertHidden(String setting, Secrets known, boolean isHidden) {
        String[] parts = setting.split("=", 2);

        assertThat(List.of(
                        SecretRule.hidesOfConnector(parts[0], parts[1], known),
                        SecretRule.hidesOfNode("rsm.config." + parts[0], parts[1], known)))
                .as(setting)
                .containsOnly(isHidden);
    }
}
