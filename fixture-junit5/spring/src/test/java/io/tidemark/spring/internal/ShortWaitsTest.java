package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.BackOff;
import org.springframework.util.backoff.FixedBackOff;

class ShortWaitsTest {
    @ParameterizedTest
    @CsvSource({
        "client.id, shop, true",
        "group.protocol, CLASSIC, true",
        "group.protocol, consumer, false",
        "heartbeat.interval.ms, 2000, false"
    })
    void onlyTheDefaultHeartbeatsOfAClassicGroupChange(String name, String value, boolean changes) {
        var ofFactory = container(Map.of(name, value));
        var ofListener = container(Map.of());
        ofListener.getContainerProperties().getKafkaConsumerProperties().setProperty(name, value);

        assertThat("100".equals(shorten(ofFactory).get("heartbeat.interval.ms")))
                .isEqualTo(changes);
        assertThat("100".equals(shorten(ofListener).get("heartbeat.interval.ms")))
                .isEqualTo(changes);
    }

    @Test
    void backOffOfTheApplicationsOwnClassMayReadAClockAndStays() {
        BackOff own = () -> () -> 1_000;

        assertThat(shortened(own)).isSameAs(own);
        assertThat(shortened(new FixedBackOff(1_000, 3))).isInstanceOf(ShortBackOff.class);
    }

    private static Object shortened(BackOff backOff) {
        DefaultErrorHandler handler = new DefaultErrorHandler(backOff);
        var container = container(Map.of());
        container.setCommonErrorHandler(handler);
        shorten(container);
        return ByName.field(handler, "failureTracker.backOff");
    }

    private static ConcurrentMessageListenerContainer<?, ?> container(Map<String, Object> config) {
        return new ConcurrentMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(config), new ContainerProperties("orders"));
    }

    private static Properties shorten(ConcurrentMessageListenerContainer<?, ?> container) {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("listener", container);
        new ShortWaits(() -> (intendedMs, isLast) -> intendedMs, beans, Optional.empty(), _ -> {}).start();
        return container.getContainerProperties().getKafkaConsumerProperties();
    }
}
