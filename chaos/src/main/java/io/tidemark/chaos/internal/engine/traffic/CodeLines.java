package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.chaos.internal.proxy.Gateway;
import io.tidemark.chaos.internal.proxy.service.ServiceRequest;
import io.tidemark.internal.content.logged.CodeLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the lines of an application in the stacks of its threads. */
public final class CodeLines {
    private static final int MOST_LINES = 3;

    private CodeLines() {}

    /** The clients for which a thread may wait, each with the methods in which it does. */
    enum Client {
        SQL(".*Statement\\.execute\\w*|.*Connection\\.commit"),
        /** On a busy machine, the proxy can have a request before its sender has begun to read the answer. */
        OTHER_SERVICE("java\\.net\\.Socket\\$Socket(InputStream\\.read|OutputStream\\.write)"
                + "|jdk\\.internal\\.net\\.http\\.HttpClientImpl\\.send|io\\.lettuce\\..*\\.await"),
        CONSUMER("org\\.apache\\.kafka\\.clients\\.consumer\\.KafkaConsumer\\.commitSync"),
        PRODUCER("org\\.apache\\.kafka\\.clients\\.producer\\..*"),
        /** Spring's template returns such a future for a send, and other clients do so too. */
        FUTURE("java\\.util\\.concurrent\\.CompletableFuture\\.(get|join)");

        private final Pattern methods;

        Client(String methods) {
            this.methods = Pattern.compile(methods);
        }

        static Client of(Exchange exchange) {
            if (exchange.apiKey() == null) {
                return exchange.serviceRequest().language() == ServiceRequest.Language.SQL ? SQL : OTHER_SERVICE;
            }
            return exchange.apiKey() == ApiKey.OFFSET_COMMIT ? CONSUMER : PRODUCER;
        }

        /** Returns the client for which a thread with this stack waits. */
        static Optional<Client> in(List<StackTraceElement> stack) {
            return Stream.of(values())
                    .filter(client -> stack.stream()
                            .anyMatch(frame -> client.methods
                                    .matcher(frame.getClassName() + "." + frame.getMethodName())
                                    .matches()))
                    .findFirst();
        }
    }

    /**
     * Returns the lines of the thread that has sent a request, and waits for it. A stack does not name its request. So there are no lines
     * unless as many threads wait as requests are open, and all of them wait at the same lines.
     *
     * @param open the client of each request of the instance that has no answer yet, with this one
     */
    static List<String> waitingFor(Exchange exchange, Collection<Client> open) {
        Client sender = Client.of(exchange);
        List<List<String>> places = new ArrayList<>();
        long requests = Collections.frequency(open, sender);
        for (Thread thread : exchange.gateway().threads().members()) {
            List<StackTraceElement> stack = List.of(thread.getStackTrace());
            Client client = Client.in(stack).orElse(null);
            boolean mayAwaitSend = client == Client.FUTURE && sender == Client.PRODUCER && isCalledBySpring(stack);
            if (client == sender || mayAwaitSend) {
                List<String> lines = CodeLine.ofApplication(withoutEngine(stack), thread.getContextClassLoader())
                        .limit(MOST_LINES)
                        .toList();
                if (!lines.isEmpty()) {
                    places.add(lines);
                    requests = mayAwaitSend ? open.size() : requests;
                }
            }
        }
        return places.size() >= requests && Set.copyOf(places).size() == 1 ? places.getFirst() : List.of();
    }

    private static boolean isCalledBySpring(List<StackTraceElement> stack) {
        return stack.stream()
                .map(StackTraceElement::getClassName)
                .anyMatch(name ->
                        name.startsWith("org.springframework.") && !name.startsWith("org.springframework.boot."));
    }

    /** The engine wraps scheduled tasks. In its own build, its classes are in a folder, like those of an application. */
    private static List<StackTraceElement> withoutEngine(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(frame -> !frame.getClassName().startsWith("io.tidemark.chaos.internal.engine."))
                .toList();
    }

    /** Returns true if a thread of the instance runs a listener of Spring for Apache Kafka. */
    static boolean usesSpring(Gateway gateway) {
        return gateway.threads().members().stream()
                .flatMap(thread -> Stream.of(thread.getStackTrace()))
                .anyMatch(frame -> frame.getClassName().startsWith("org.springframework.kafka."));
    }

    /** Returns true if a listener's thread has the name that the Kafka binder gives it. Between two records, its stack does not tell. */
    static boolean usesCloudStream(Gateway gateway) {
        return gateway.threads().members().stream()
                .anyMatch(thread -> thread.getName().startsWith("KafkaConsumerDestination"));
    }
}
