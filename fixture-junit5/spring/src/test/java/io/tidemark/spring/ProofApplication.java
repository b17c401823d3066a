package io.tidemark.spring;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.CommonContainerStoppingErrorHandler;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

/** One application in three libraries. It copies some orders to bills without awaiting its sends, and stops at an exception. */
enum ProofApplication {
    PLAIN {
        @Override
        AutoCloseable start(Map<String, Object> config, Path folder, Predicate<String> isBilled) {
            var orders = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            var bills = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
            Thread thread = new Thread(() -> {
                try (orders;
                        bills) {
                    orders.subscribe(List.of("orders"));
                    while (true) {
                        for (var order : orders.poll(Duration.ofMinutes(1))) {
                            if (isBilled.test(order.value())) {
                                bills.send(new ProducerRecord<>("bills", order.value()));
                            }
                        }
                        orders.commitSync();
                    }
                } catch (WakeupException | IllegalStateException e) {
                    // The test has closed it, or has made it crash.
                }
            });
            thread.start();
            return () -> {
                orders.wakeup();
                thread.join();
            };
        }
    },
    SPRING {
        @Override
        AutoCloseable start(Map<String, Object> config, Path folder, Predicate<String> isBilled) {
            var producers = new DefaultKafkaProducerFactory<>(config, new StringSerializer(), new StringSerializer());
            var bills = new KafkaTemplate<>(producers);
            ContainerProperties listener = new ContainerProperties("orders");
            listener.setMessageListener((MessageListener<String, String>) order -> {
                if (isBilled.test(order.value())) {
                    bills.send("bills", order.value());
                }
            });
            var container = new KafkaMessageListenerContainer<>(
                    new DefaultKafkaConsumerFactory<>(config, new StringDeserializer(), new StringDeserializer()),
                    listener);
            container.setCommonErrorHandler(new CommonContainerStoppingErrorHandler());
            container.start();
            return () -> {
                container.stop();
                producers.destroy();
            };
        }
    },
    STREAMS {
        @Override
        AutoCloseable start(Map<String, Object> config, Path folder, Predicate<String> isBilled) {
            StreamsBuilder builder = new StreamsBuilder();
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .repartition(Repartitioned.with(Serdes.String(), Serdes.String()))
                    .filter((key, order) -> isBilled.test(order))
                    .to("bills", Produced.with(Serdes.String(), Serdes.String()));
            Properties all = new Properties();
            all.putAll(config);
            all.putAll(Map.of(
                    "application.id",
                    "billing",
                    "state.dir",
                    folder.toString(),
                    "commit.interval.ms",
                    10,
                    "poll.ms",
                    10));
            KafkaStreams streams = new KafkaStreams(builder.build(), all);
            streams.start();
            return streams;
        }
    };

    abstract AutoCloseable start(Map<String, Object> config, Path folder, Predicate<String> isBilled);
}
