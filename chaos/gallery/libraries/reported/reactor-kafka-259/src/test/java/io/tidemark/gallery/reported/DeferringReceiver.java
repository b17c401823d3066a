package io.tidemark.gallery.reported;

import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;
import reactor.util.retry.Retry;

/** Works on eight records at a time. The receiver defers each commit until all earlier records are acknowledged. */
final class DeferringReceiver implements AutoCloseable {
    private final Scheduler workers = Schedulers.newBoundedElastic(8, 1000, "workers");
    private final Disposable flow;

    DeferringReceiver(String servers, Forwarder work) {
        var options = ReceiverOptions.<String, String>create(Clients.consumer(servers))
                .maxDeferredCommits(100)
                .commitInterval(Duration.ofMillis(500))
                .subscription(List.of(Clients.INPUT));
        flow = KafkaReceiver.create(options)
                .receive()
                .flatMap(
                        record -> Mono.fromRunnable(() -> {
                                    work.forwardUntilDone(record);
                                    record.receiverOffset().acknowledge();
                                })
                                .subscribeOn(workers),
                        8)
                .doOnError(e -> LoggerFactory.getLogger(DeferringReceiver.class).warn("Receiving again", e))
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(200)))
                .subscribe();
    }

    @Override
    public void close() {
        flow.dispose();
        workers.dispose();
    }
}
