package io.tidemark.gallery.reported;

import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.kafka.receiver.KafkaReceiver;
import reactor.kafka.receiver.ReceiverOptions;

/** A cooperative receiver that works on one record at a time. It ends at an error, and leaves the restart to its supervisor. */
final class CooperativeReceiver implements AutoCloseable {
    private final Disposable flow;

    CooperativeReceiver(String servers, Forwarder work) {
        var options = ReceiverOptions.<String, String>create(Clients.cooperativeConsumer(servers))
                .commitInterval(Duration.ofMillis(500))
                // By default a member sleeps for up to a minute in a rebalance, waiting for acknowledgements.
                .maxDelayRebalance(Duration.ZERO)
                .subscription(List.of(Clients.INPUT));
        flow = KafkaReceiver.create(options)
                .receive()
                .doOnNext(record -> {
                    work.forwardUntilDone(record);
                    record.receiverOffset().acknowledge();
                })
                .subscribe(
                        _ -> {},
                        e -> LoggerFactory.getLogger(CooperativeReceiver.class).error("The receiver has ended", e));
    }

    @Override
    public void close() {
        flow.dispose();
    }
}
