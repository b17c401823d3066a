package io.tidemark.gallery.reported;

import io.tidemark.chaos.exactlyonce.Pipeline;
import java.util.function.BiFunction;

/**
 * An instance of a consumer that waits for its work when it is closed. After a kill, work that retries would never end, so it is
 * closed first.
 */
final class WaitingConsumer implements Pipeline {
    private final String servers;
    private final BiFunction<String, Forwarder, AutoCloseable> consumer;
    private volatile Forwarder work;
    private volatile AutoCloseable running;

    WaitingConsumer(Instance instance, BiFunction<String, Forwarder, AutoCloseable> consumer) {
        this.servers = instance.bootstrapServers();
        this.consumer = consumer;
    }

    @Override
    public void start() {
        work = new Forwarder(servers);
        running = consumer.apply(servers, work);
    }

    @Override
    public void stop() {
        try (var _ = work) {
            running.close();
        } catch (Exception e) {
            throw new IllegalStateException("Cannot close the consumer", e);
        }
    }

    @Override
    public void kill() {
        work.close();
        stop();
    }
}
