package io.tidemark.spring.internal;

import static io.tidemark.spring.internal.WiredContext.bootType;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.exactlyonce.Pipeline;
import io.tidemark.spring.TwoClusters;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Needs the profile {@code optional-libraries}, with which {@code .ci/compat} runs it. */
class OptionalLibraries extends TwoClusters {
    private static final String BINDINGS = """
            spring.autoconfigure.exclude=org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration,\
            org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration
            spring.cloud.function.definition=bill
            spring.cloud.stream.bindings.bill-in-0.destination=orders
            spring.cloud.stream.bindings.bill-in-0.group=billing
            spring.cloud.stream.bindings.bill-out-0.destination=bills
            """;

    @EnableAutoConfiguration
    static class CloudStream {
        @Bean
        Function<String, String> bill() {
            return order -> order;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.cloud.stream.kafka.binder.brokers=${usual}",
                "spring.cloud.stream.kafka.binder.consumer-properties.bootstrap.servers=${usual}",
                """
        spring.cloud.stream.bindings.bill-in-0.binder=a
        spring.cloud.stream.bindings.bill-out-0.binder=b
        spring.cloud.stream.binders.a.type=kafka
        spring.cloud.stream.binders.a.environment.spring.cloud.stream.kafka.binder.brokers=${usual}
        spring.cloud.stream.binders.b.type=kafka
        spring.cloud.stream.binders.b.environment.spring.kafka.bootstrap-servers=${usual}
        """
            })
    void bindersLeaveTheUsualClusterAlone(String lines) throws Exception {
        assertBillsOnlyInTheClusterOfTheTest(withFile(CloudStream.class, BINDINGS + lines));
    }

    /** Sets the address in a customizer of the binder. */
    static class AddressInCode extends CloudStream {
        @Bean
        static BeanFactoryPostProcessor customizer(Environment environment) {
            return beans -> beans.registerSingleton(
                    "address",
                    ByName.callback(
                            "org.springframework.cloud.stream.binder.kafka." + environment.getProperty("customizer"),
                            arguments -> ByName.call(
                                    arguments[0], "put", "bootstrap.servers", environment.getProperty("usual"))));
        }
    }

    @Test
    void reroutesAConsumerThatCodeHasConfigured() throws Exception {
        assertBillsOnlyInTheClusterOfTheTest(
                withFile(AddressInCode.class, BINDINGS + "customizer=support.ConsumerConfigCustomizer"));
    }

    @Test
    void refusesABinderThatWouldCreateTopicsElsewhere() throws Exception {
        Pipeline.Factory factory =
                withFile(AddressInCode.class, BINDINGS + "customizer=provisioning.AdminClientConfigCustomizer");

        assertThatThrownBy(() -> started(factory).stop())
                .hasStackTraceContaining("The binder kafka would connect to Kafka at " + usual.bootstrapServers());
    }

    @Test
    void reroutesRedis() {
        try (WiredContext context = new WiredContext()) {
            context.file.put("spring.data.redis.url", "redis://127.0.0.1:20");
            boolean isBoot3 = SpringBootVersion.getVersion().startsWith("3.");
            context.register(bootType("data.redis", isBoot3 ? "RedisAutoConfiguration" : "DataRedisAutoConfiguration"));
            context.wire();

            assertThat(ByName.field(context.getBean("redisConnectionFactory"), "client.redisURI.port"))
                    .isEqualTo(21);
            assertThat(context.routes).containsOnly("redis 20");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void reroutesR2dbc(boolean hasDetails) throws Exception {
        String url = "r2dbc:postgresql://me@127.0.0.1/shop";
        try (WiredContext context = new WiredContext()) {
            if (hasDetails) {
                Object options = Class.forName("io.r2dbc.spi.ConnectionFactoryOptions")
                        .getMethod("parse", CharSequence.class)
                        .invoke(null, url);
                context.addDetails(bootType("r2dbc", "R2dbcConnectionDetails"), "getConnectionFactoryOptions", options);
            } else {
                context.file.put("spring.r2dbc.url", url);
            }
            context.register(bootType("r2dbc", "R2dbcAutoConfiguration"));
            context.wire();

            assertThat(ByName.read(context.getBean("connectionFactory"), "getOptions"))
                    .asString()
                    .contains("port=5433");
            assertThat(context.routes).containsOnly("database 5432");
        }
    }
}
