package io.tidemark.beside;

import io.tidemark.chaos.exactlyonce.Pipeline;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.backoff.FixedBackOff;

/** A Spring listener that copies a topic, with one transaction of its listener container for each record. */
final class SpringCopier implements AutoCloseable {
    private static final long BACKOFF_MS = 50;

    private final DefaultKafkaProducerFactory<String, String> producers;
    private final KafkaMessageListenerContainer<String, String> container;

    SpringCopier(Pipeline.Instance instance) {
        Map<String, Object> producer = new HashMap<>(instance.clientConfig());
        producer.put("linger.ms", "0");
        producers = new DefaultKafkaProducerFactory<>(producer, new StringSerializer(), new StringSerializer());
        producers.setTransactionIdPrefix(instance.group() + "-" + instance.number() + "-");
        KafkaTemplate<String, String> template = new KafkaTemplate<>(producers);
        ContainerProperties properties = new ContainerProperties(instance.input());
        properties.setGroupId(instance.group());
        // By default a container whose producer is fenced goes on without seeking back, and loses records.
        properties.setStopContainerWhenFenced(true);
        properties.setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
        properties.setMessageListener((MessageListener<String, String>)
                record -> template.send(instance.output(), record.key(), record.value()));
        Map<String, Object> consumer = new HashMap<>(instance.clientConfig());
        consumer.put("isolation.level", "read_committed");
        consumer.put("enable.auto.commit", "false");
        consumer.put("auto.offset.reset", "earliest");
        consumer.put("session.timeout.ms", "3000");
        consumer.put("heartbeat.interval.ms", "200");
        container = new KafkaMessageListenerContainer<>(
                new DefaultKafkaConsumerFactory<>(consumer, new StringDeserializer(), new StringDeserializer()),
                properties);
        // By default Spring skips a record after ten failed attempts, which would lose it.
        container.setAfterRollbackProcessor(
                new DefaultAfterRollbackProcessor<>(new FixedBackOff(BACKOFF_MS, FixedBackOff.UNLIMITED_ATTEMPTS)));
        container.start();
    }

    @Override
    public void close() {
        container.stop();
        producers.destroy();
    }
}
