package io.tidemark;

import io.tidemark.broker.time.Threads;
import io.tidemark.clients.Clients;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Holds the clients that are closed with a cluster. They are created on first use. Thread-safe. */
final class ClusterClients implements AutoCloseable {
    private final Queue<Thread> ending = new ConcurrentLinkedQueue<>();
    private @Nullable Clients clients;

    synchronized Clients of(Cluster cluster) {
        requireKafkaClients();
        if (clients == null) {
            clients = ClusterWork.localClients(cluster).watch(Clients.of(cluster));
        }
        return clients;
    }

    /** Must be called before {@link Clients} is used, because that class cannot be loaded without kafka-clients. */
    private static void requireKafkaClients() {
        try {
            Class.forName("org.apache.kafka.clients.producer.Producer", false, Cluster.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(
                    "kafka-clients is not on the class path: add org.apache.kafka:kafka-clients, any version from 2.8 on",
                    e);
        }
    }

    /** Adds the thread of a closed client that a fault keeps from ending. */
    void addEnding(Thread thread) {
        ending.add(thread);
    }

    /** Waits for those threads. To be called when the faults or the nodes have ended. */
    void awaitEnding() {
        for (Thread thread = ending.poll(); thread != null; thread = ending.poll()) {
            Threads.joinUninterruptibly(thread);
        }
    }

    /** Closes the clients that exist. New ones may be requested afterwards. Calling it again has no effect. */
    @Override
    public synchronized void close() {
        if (clients != null) {
            clients.close();
        }
    }
}
