package io.tidemark.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.RoutedInstances;
import io.tidemark.chaos.internal.engine.instances.Routes;
import io.tidemark.chaos.internal.engine.run.RunScope;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.event.ConsumerStoppedEvent;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.MessageListener;

@Timeout(60)
class InstanceEndIT {
    private final Cluster ofTest = Cluster.builder().topic("orders").start();
    private final RunScope scope = new RunScope(ofTest, false);
    private final GenericApplicationContext context = new GenericApplicationContext();

    @AfterEach
    void close() {
        try (ofTest;
                scope) {
            context.close();
        }
    }

    private InstanceProcess processAt(String gateway, boolean isReplayed) {
        Routes routes = new Routes() {
            @Override
            public InetSocketAddress addressOf(String name, String host, int port) {
                return new InetSocketAddress(host, port);
            }

            @Override
            public Optional<RunScope> scope() {
                return Optional.of(scope);
            }
        };
        InstanceProcess process = new InstanceProcess(RoutedInstances.of(gateway, "", Map.of(), routes), isReplayed);
        process.watch(context);
        return process;
    }

    record Holder(List<Object> clients) {}

    @Test
    void closesTheClientsOfTheInstanceButNotThoseOfTheTest() throws Exception {
        try (Cluster copy = Cluster.builder().topic("orders").start()) {
            Map<String, Object> config = Map.of("bootstrap.servers", copy.bootstrapServers(), "client.id", "left-open");
            var template = new KafkaTemplate<>(
                    new DefaultKafkaProducerFactory<>(config, new StringSerializer(), new StringSerializer()));
            var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
            Producer<String, String> shared = ofTest.clients().producer(String.class, String.class);
            context.registerBean(
                    Holder.class, () -> new Holder(List.of(template, consumer, Admin.create(config), shared)));
            InstanceProcess process = processAt(copy.bootstrapServers(), true);
            process.run(context::refresh);
            template.send("orders", "1").get();

            process.end(false, context::close);

            await("the end of the clients")
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().contains("left-open")));
            assertThatThrownBy(consumer::assignment).hasMessageContaining("closed");
            assertThat(shared.send(new ProducerRecord<>("orders", "2")).get().offset())
                    .isZero();
        }
    }

    @Test
    void aLaterStartOfAVerdictMayUseTheClientOfAStoppedInstance() throws Exception {
        Producer<String, String> kept = ofTest.clients().producer(String.class, String.class);
        context.registerBean(Holder.class, () -> new Holder(List.of(kept)));
        InstanceProcess process = processAt(ofTest.bootstrapServers(), false);
        process.run(context::refresh);

        process.end(false, context::close);

        assertThat(kept.send(new ProducerRecord<>("orders", "1")).get().offset())
                .isZero();
        scope.close();
        assertThatThrownBy(() -> kept.send(new ProducerRecord<>("orders", "2")).get())
                .hasMessageContaining("closed");
    }

    @Test
    void onlyTheThreadsOfAReplayedInstanceGetItsGatewayFromTheCluster() {
        String real = ofTest.bootstrapServers();
        CompletableFuture<String> seen = new CompletableFuture<>();
        InstanceProcess process = processAt(WiredContext.GATEWAY, true);

        process.run(() -> new Thread(() -> seen.complete(ofTest.bootstrapServers())).start());

        assertThat(seen.join()).isEqualTo(WiredContext.GATEWAY);
        assertThat(ofTest.bootstrapServers()).isEqualTo(real);
        process.end(false, () -> {});
    }

    static class Exiting implements Runnable {
        final AtomicBoolean hasGoneOn = new AtomicBoolean();

        @Override
        @SuppressWarnings("SystemExitOutsideMain")
        public void run() {
            try {
                System.exit(3);
            } finally {
                hasGoneOn.set(true);
            }
        }
    }

    @Test
    void anExitEndsTheInstanceAndHoldsItsThreadUntilTheKill() throws InterruptedException {
        Exiting application = new Exiting();
        context.registerBean(Exiting.class, () -> application);
        InstanceProcess process = processAt(WiredContext.GATEWAY, true);
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        process.run(() -> {
            context.refresh();
            thread.complete(new Thread(application));
        });

        thread.join().start();

        await("the exit").until(() -> process.exit.isCalled() && thread.join().getState() == Thread.State.WAITING);
        assertThat(application.hasGoneOn).isFalse();
        process.end(true, context::close);
        thread.join().join();
        assertThat(application.hasGoneOn).isTrue();
    }

    private void startListener(Runnable onStopped) {
        ContainerProperties orders = new ContainerProperties("orders");
        orders.setMessageListener((MessageListener<String, String>) order -> {});
        context.registerBean(
                ConcurrentMessageListenerContainer.class,
                () -> new ConcurrentMessageListenerContainer<>(
                        new DefaultKafkaConsumerFactory<>(
                                Map.of("bootstrap.servers", ofTest.bootstrapServers(), "group.id", "billing"),
                                new StringDeserializer(),
                                new StringDeserializer()),
                        orders));
        context.addApplicationListener(event -> {
            if (event instanceof ConsumerStoppedEvent) {
                onStopped.run();
            }
        });
        context.refresh();
    }

    @Test
    void theApplicationDoesNotHearThatItsListenerIsPaused() {
        AtomicInteger stops = new AtomicInteger();
        startListener(stops::incrementAndGet);

        try (PausedContext paused = new PausedContext(context, patience -> patience)) {
            paused.pause(Set.of());
        }

        assertThat(stops).hasValue(0);
        context.close();
        assertThat(stops).hasValue(1);
    }

    @Test
    void aStopDoesNotWaitForAListenerThatClosesTheContextToo() {
        ListenerThreads.watch(context, 0);
        startListener(context::close);
        context.getBean(DefaultLifecycleProcessor.class)
                .setTimeoutPerShutdownPhase(Duration.ofHours(1).toMillis());
        await("the consumer").until(() -> ofTest.groupIds().contains("billing"));

        context.close();

        assertThat(context.isActive()).isFalse();
    }
}
