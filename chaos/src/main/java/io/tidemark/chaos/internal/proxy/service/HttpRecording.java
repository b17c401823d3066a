package io.tidemark.chaos.internal.proxy.service;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps an HTTP request while one thread forwards it, for the thread that gets its answer. */
final class HttpRecording {
    private static final int MOST_BYTES = 64 << 10;
    private static final long BODY_MS = 1_000;

    private final String method;
    private final String target;
    private final HttpHead head;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final CountDownLatch finished = new CountDownLatch(1);
    private boolean isLonger;
    private boolean hasEnded;

    HttpRecording(String method, String target, HttpHead head) {
        this.method = method;
        this.target = target;
        this.head = head;
    }

    synchronized void add(ByteBuffer part) {
        byte[] kept = new byte[Math.min(part.remaining(), MOST_BYTES - body.size())];
        part.get(kept);
        body.writeBytes(kept);
        if (part.hasRemaining()) {
            isLonger = true;
            finished.countDown();
        }
    }

    synchronized void end() {
        hasEnded = true;
        finished.countDown();
    }

    /** Waits briefly for the rest of the body, because a server may answer without reading it. */
    HttpCall answered(int status) {
        try {
            var _ = finished.await(BODY_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            return new HttpCall(
                    method,
                    target,
                    head.idempotencyKey(),
                    body.toByteArray(),
                    isLonger || !hasEnded,
                    status,
                    head.ofContent());
        }
    }
}
