package io.tidemark.gallery.reported;

import java.util.List;
import org.apache.camel.CamelContext;
import org.apache.camel.Exchange;
import org.apache.camel.Message;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A route that gets its records in batches, and leaves the commits to Camel. */
final class BatchingRoute implements AutoCloseable {
    private final CamelContext camel = new DefaultCamelContext();

    BatchingRoute(String servers, Forwarder work) {
        String input = "kafka:%s?brokers=%s&groupId=%s".formatted(Clients.INPUT, servers, Clients.GROUP)
                + "&autoOffsetReset=earliest&isolationLevel=read_committed&heartbeatIntervalMs=200&pollTimeoutMs=200"
                + "&batching=true&maxPollRecords=10";
        try {
            RouteBuilder.addRoutes(
                    camel,
                    routes -> routes.from(input).process(batch -> {
                        for (Object order : batch.getMessage().getBody(List.class)) {
                            work.forwardUntilDone(recordOf(((Exchange) order).getMessage()));
                        }
                    }));
        } catch (Exception e) {
            throw new IllegalStateException("Cannot add the route", e);
        }
        camel.start();
    }

    private static ConsumerRecord<String, String> recordOf(Message order) {
        // Later releases have renamed the header, and the compiler would inline the constant of one release.
        String key = order.getHeader("CamelKafkaKey", order.getHeader("kafka.KEY"), String.class);
        return new ConsumerRecord<>(Clients.INPUT, 0, 0, key, order.getBody(String.class));
    }

    @Override
    public void close() {
        camel.stop();
    }
}
