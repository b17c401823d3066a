package io.tidemark.gallery.reported;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.LoggerFactory;
import org.springframework.integration.StaticMessageHeaderAccessor;
import org.springframework.integration.acks.AcknowledgmentCallback.Status;
import org.springframework.integration.kafka.inbound.KafkaMessageSource;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ConsumerProperties;
import org.springframework.messaging.Message;

/** Polls a message source, and hands each message to a worker. That accepts it, or requeues it if the work has failed. */
final class PolledSource implements AutoCloseable {
    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    private final KafkaMessageSource<String, String> source;
    private final Forwarder work;

    PolledSource(String servers, Forwarder work) {
        this.work = work;
        var properties = new ConsumerProperties(Clients.INPUT);
        properties.setPollTimeout(50);
        var config = Clients.consumer(servers);
        config.put("max.poll.records", 1);
        source = new KafkaMessageSource<>(new DefaultKafkaConsumerFactory<>(config), properties);
        source.setRawMessageHeader(true);
        source.start();
        poller.scheduleWithFixedDelay(this::poll, 0, 10, TimeUnit.MILLISECONDS);
    }

    private void poll() {
        try {
            Message<?> message = source.receive();
            if (message != null) {
                worker.execute(() -> forward(message));
            }
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(PolledSource.class).warn("Cannot poll", e);
        }
    }

    private void forward(Message<?> message) {
        Status status = Status.ACCEPT;
        try {
            work.forward(StaticMessageHeaderAccessor.<ConsumerRecord<String, String>>getSourceData(message));
        } catch (RuntimeException _) {
            status = Status.REQUEUE;
        }
        StaticMessageHeaderAccessor.getAcknowledgmentCallback(message).acknowledge(status);
    }

    @Override
    public void close() {
        poller.close();
        worker.shutdownNow();
        source.stop();
    }
}
