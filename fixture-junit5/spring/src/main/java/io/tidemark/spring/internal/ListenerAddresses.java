package io.tidemark.spring.internal;

import java.util.Properties;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.AbstractMessageListenerContainer;
import org.springframework.kafka.listener.MessageListenerContainer;

/** Reroutes the addresses that single listeners have in their own properties, before any listener starts. */
record ListenerAddresses(KafkaRoutes routes, ConfigurableListableBeanFactory beans) implements BeforeListeners {

    @Override
    public void start() {
        beans.getBeansOfType(KafkaListenerEndpointRegistry.class, false, false)
                .values()
                .forEach(registry -> registry.getListenerContainers().forEach(this::reroute));
        beans.getBeansOfType(MessageListenerContainer.class, false, false)
                .values()
                .forEach(this::reroute);
    }

    private void reroute(MessageListenerContainer container) {
        if (container instanceof AbstractMessageListenerContainer<?, ?>) {
            Properties config = container.getContainerProperties().getKafkaConsumerProperties();
            if (config.containsKey(KafkaRoutes.SERVERS) && !routes.isOwn(config.get(KafkaRoutes.SERVERS))) {
                routes.reroute("The listener " + container.getListenerId(), config, config::putAll);
            }
        }
    }
}
