package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.config.KafkaStreamsConfiguration;
import org.springframework.kafka.config.KafkaStreamsInfrastructureCustomizer;
import org.springframework.kafka.config.StreamsBuilderFactoryBean;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

class StoppedListenersIT {
    @Test
    void noticesThatAnErrorHasStoppedKafkaStreams(@TempDir Path state) throws Exception {
        try (Cluster cluster = Cluster.builder().topic("orders").start();
                GenericApplicationContext context = new GenericApplicationContext()) {
            StreamsBuilderFactoryBean streams = new StreamsBuilderFactoryBean(new KafkaStreamsConfiguration(Map.of(
                    "application.id", "billing",
                    "bootstrap.servers", cluster.bootstrapServers(),
                    "state.dir", state.toString())));
            context.registerBean(StreamsBuilderFactoryBean.class, () -> streams);
            streams.setInfrastructureCustomizer(new KafkaStreamsInfrastructureCustomizer() {
                @Override
                public void configureBuilder(StreamsBuilder builder) {
                    builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                            .foreach((key, order) -> Integer.parseInt(order));
                }
            });
            context.refresh();
            BooleanSupplier hasStopped = StoppedListeners.in(context);
            assertThat(hasStopped.getAsBoolean()).isFalse();

            cluster.clients().producer(String.class, String.class).send(new ProducerRecord<>("orders", "no number"));

            await("the end of Kafka Streams").atMost(Duration.ofMinutes(1)).until(hasStopped::getAsBoolean);
        }
    }

    @Test
    void noticesThatAnErrorHasStoppedAContainerThatIsNoBean() {
        try (Cluster cluster = Cluster.builder().topic("orders").start();
                GenericApplicationContext context = new GenericApplicationContext()) {
            context.refresh();
            ContainerProperties orders = new ContainerProperties("orders");
            orders.setMessageListener((MessageListener<String, String>) order -> {});
            var container = new KafkaMessageListenerContainer<>(
                    new DefaultKafkaConsumerFactory<>(
                            Map.of("bootstrap.servers", cluster.bootstrapServers(), "group.id", "billing"),
                            Serdes.String().deserializer(),
                            Serdes.String().deserializer()),
                    orders);
            container.setApplicationEventPublisher(context);
            container.start();
            BooleanSupplier hasStopped = StoppedListeners.in(context);

            container.stopAbnormally(() -> {});

            await("the end of the container").atMost(Duration.ofMinutes(1)).until(hasStopped::getAsBoolean);
        }
    }
}
