package io.tidemark.gallery.spring;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;

/**
 * Books the orders of a poll in several threads.
 *
 * <p>The mistake: the listener does not wait for them, so the container commits orders that are only in a queue.
 */
@EnableAutoConfiguration
@Import(Bookkeeper.class)
public class ThreadPoolApplication implements DisposableBean {
    private final ExecutorService pool = Executors.newFixedThreadPool(2);
    private final Bookkeeper bookkeeper;
    private final boolean hasMistake;

    ThreadPoolApplication(Bookkeeper bookkeeper, @Value("${billing.mistake:false}") boolean hasMistake) {
        this.bookkeeper = bookkeeper;
        this.hasMistake = hasMistake;
    }

    @KafkaListener(topics = "orders", batch = "true")
    void book(List<String> orders) {
        List<CompletableFuture<Void>> bookings = orders.stream()
                .map(order -> CompletableFuture.runAsync(() -> bookkeeper.bookOnce(order, order), pool))
                .toList();
        if (!hasMistake) {
            bookings.forEach(CompletableFuture::join);
        }
    }

    @Override
    public void destroy() throws InterruptedException {
        pool.shutdown();
        if (!pool.awaitTermination(10, TimeUnit.SECONDS)) {
            pool.shutdownNow();
        }
    }
}
