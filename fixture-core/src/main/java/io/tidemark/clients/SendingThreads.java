package io.tidemark.clients;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;

/** Keeps which thread has sent to which topic with a producer of the fixture, and when it last did. Thread-safe. */
final class SendingThreads {
    private final Map<Thread, Map<List<String>, Long>> lastNanos = new WeakHashMap<>();

    synchronized void note(String clientId, String topic) {
        Map<List<String>, Long> ofThread = lastNanos.get(Thread.currentThread());
        if (ofThread == null) {
            ofThread = new HashMap<>();
            lastNanos.put(Thread.currentThread(), ofThread);
        }
        ofThread.put(List.of(clientId, topic), System.nanoTime());
    }

    synchronized OptionalLong last(Thread thread, String clientId, String topic) {
        Long nanos = lastNanos.getOrDefault(thread, Map.of()).get(List.of(clientId, topic));
        return nanos == null ? OptionalLong.empty() : OptionalLong.of(nanos);
    }
}
