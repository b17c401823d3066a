package io.tidemark.beside;

import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;

/** Handles the failure of a thread of Kafka Streams that a test has caused. */
final class StreamThreads {
    private StreamThreads() {}

    /**
     * Lets Streams log the failure and replace the calling thread. A thread that is itself a replacement would also pass the
     * failure to the JVM's default handler, where Awaitility fails any other test that waits at that moment.
     */
    static StreamThreadExceptionResponse replaceCurrent() {
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {});
        return StreamThreadExceptionResponse.REPLACE_THREAD;
    }
}
