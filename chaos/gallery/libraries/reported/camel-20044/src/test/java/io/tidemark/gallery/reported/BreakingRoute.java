package io.tidemark.gallery.reported;

import org.apache.camel.CamelContext;
import org.apache.camel.Message;
import org.apache.camel.builder.RouteBuilder;
import org.apache.camel.component.kafka.KafkaConstants;
import org.apache.camel.component.kafka.consumer.KafkaManualCommit;
import org.apache.camel.impl.DefaultCamelContext;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A route that commits each record when it is done. After a failure it connects again, and reads from its last commit. */
final class BreakingRoute implements AutoCloseable {
    private final CamelContext camel = new DefaultCamelContext();

    BreakingRoute(String servers, Forwarder work) {
        String input = "kafka:%s?brokers=%s&groupId=%s".formatted(Clients.INPUT, servers, Clients.GROUP)
                + "&autoOffsetReset=earliest&isolationLevel=read_committed&heartbeatIntervalMs=200&pollTimeoutMs=200"
                + "&autoCommitEnable=false&allowManualCommit=true&breakOnFirstError=true";
        try {
            RouteBuilder.addRoutes(
                    camel,
                    routes -> routes.from(input).process(exchange -> {
                        Message order = exchange.getMessage();
                        work.forward(recordOf(order));
                        order.getHeader(KafkaConstants.MANUAL_COMMIT, KafkaManualCommit.class)
                                .commit();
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
