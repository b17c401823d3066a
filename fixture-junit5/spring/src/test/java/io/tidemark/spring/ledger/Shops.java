package io.tidemark.spring.ledger;

import jakarta.annotation.PostConstruct;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.task.TaskExecutor;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.listener.RecordInterceptor;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.backoff.FixedBackOff;

/** Ten ordinary Spring Boot applications that process orders, right and wrong. */
final class Shops {
    /** Has {@code true} if a listener has run on a virtual thread, and {@code false} if one has run on a platform thread. */
    static final Set<Boolean> WERE_THREADS_VIRTUAL = ConcurrentHashMap.newKeySet();

    private Shops() {}

    @EnableAutoConfiguration
    abstract static class Shop {
        @Autowired
        JdbcTemplate jdbc;

        @Autowired
        KafkaTemplate<String, String> kafka;

        /** Prints a line in each replay. The page of a test lists the replays that have a log, in their order. */
        @PostConstruct
        void announce() {
            System.out.println("The shop opens");
        }

        /** Notes the kind of thread on which a container calls the listener. */
        @Bean
        RecordInterceptor<Object, Object> threadKinds() {
            return (record, consumer) -> {
                WERE_THREADS_VIRTUAL.add(Thread.currentThread().isVirtual());
                return record;
            };
        }

        void pay(String order) {
            jdbc.update("merge into payment values (?)", order);
        }

        boolean tryToPay(String order) {
            try {
                pay(order);
                return true;
            } catch (DataAccessException e) {
                return false;
            }
        }

        void sendBills() {
            for (String order : jdbc.queryForList("select order_id from outbox where not sent", String.class)) {
                kafka.send("bills", order).join();
                jdbc.update("update outbox set sent = true where order_id = ?", order);
            }
        }

        void queueBill(String order) {
            jdbc.update("merge into outbox(order_id) values (?)", order);
        }
    }

    /** Stores an order and confirms it. It skips an order that it knows, so a fault between the two writes leaves that open. */
    @Import(ReplayedContextIT.EndlessRetries.class)
    static class WithoutRecovery extends Shop {
        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order) {
            try {
                jdbc.update("insert into purchase values (?, 'OPEN')", order);
            } catch (DuplicateKeyException redelivery) {
                return;
            }
            confirm();
        }

        void confirm() {
            jdbc.update("update purchase set status = 'CONFIRMED' where status = 'OPEN'");
        }
    }

    /** Adds a job that confirms open orders. It has no {@code @Scheduled}, so a replay cannot run it early. */
    abstract static class Recovering extends WithoutRecovery {
        private static final Duration PERIOD = Duration.ofSeconds(5);

        void scheduleOn(TaskScheduler scheduler) {
            Future<?> _ = scheduler.scheduleWithFixedDelay(
                    this::confirm, Instant.now().plus(PERIOD), PERIOD);
        }
    }

    @EnableScheduling
    static class RecoveryOnBootsScheduler extends Recovering {
        @Autowired
        TaskScheduler scheduler;

        @PostConstruct
        void startJob() {
            scheduleOn(scheduler);
        }
    }

    /** Runs the job on a scheduler that is no bean. */
    static class RecoveryOnOwnScheduler extends Recovering implements SmartLifecycle {
        private volatile @Nullable ThreadPoolTaskScheduler scheduler;

        @Override
        public void start() {
            var own = new ThreadPoolTaskScheduler();
            own.initialize();
            scheduleOn(own);
            scheduler = own;
        }

        @Override
        public void stop() {
            Objects.requireNonNull(scheduler).shutdown();
            scheduler = null;
        }

        @Override
        public boolean isRunning() {
            return scheduler != null;
        }
    }

    /** Pays on Boot's task executor, and acknowledges an order also when three attempts have failed. */
    static class RetryThatGivesUp extends Shop {
        private static final int ATTEMPTS = 3;
        private static final long BACK_OFF_MS = 2_000;

        @Autowired
        TaskExecutor executor;

        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order, Acknowledgment done) {
            executor.execute(() -> {
                try {
                    for (int attempt = 1; !tryToPay(order) && attempt < ATTEMPTS; attempt++) {
                        Thread.sleep(BACK_OFF_MS);
                    }
                    done.acknowledge();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });
        }
    }

    /** Does not acknowledge an order that has failed, and forgets it. The next acknowledgment commits past it. */
    static class DroppingListener extends Shop {
        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order, Acknowledgment done) {
            if (tryToPay(order)) {
                done.acknowledge();
            }
        }
    }

    /** Keeps an order that has failed, and pays it before it acknowledges the next one. */
    static class KeepingListener extends Shop {
        private final Deque<String> unpaid = new ArrayDeque<>();

        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order, Acknowledgment done) {
            unpaid.add(order);
            while (!unpaid.isEmpty() && tryToPay(unpaid.element())) {
                unpaid.remove();
            }
            if (unpaid.isEmpty()) {
                done.acknowledge();
            }
        }
    }

    /** Leaves errors to Spring's default handler, which skips an order after ten attempts. */
    static class DefaultHandler extends Shop {
        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order) {
            pay(order);
        }
    }

    /** Sends an order to a dead letter topic after three attempts. */
    static class DeadLetters extends DefaultHandler {
        @Bean
        DefaultErrorHandler errorHandler() {
            return new DefaultErrorHandler(
                    new DeadLetterPublishingRecoverer(kafka, (record, error) -> new TopicPartition("orders-dlt", 0)),
                    new FixedBackOff(100, 2));
        }
    }

    /** Relays its outbox under a lock in the database, as ShedLock does. A lock that is not released lasts for ten minutes. */
    @EnableScheduling
    @Import(ReplayedContextIT.EndlessRetries.class)
    static class LockedRelay extends Shop {
        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order) {
            queueBill(order);
        }

        @Scheduled(initialDelay = 1_000, fixedDelay = 1_000)
        void relay() {
            if (jdbc.update("update job_lock set held_until = dateadd(minute, 10, now()) where held_until <= now()")
                    == 1) {
                try {
                    sendBills();
                } finally {
                    jdbc.update("update job_lock set held_until = now()");
                }
            }
        }
    }

    /** Charges an account again for an order that is delivered again. Its outbox is right, and its poller never stops querying. */
    @EnableScheduling
    @Import(ReplayedContextIT.EndlessRetries.class)
    static class DoubledBalance extends Shop {
        @Autowired
        TransactionOperations transactions;

        @KafkaListener(topics = "orders", groupId = "shop")
        void onOrder(String order) {
            transactions.executeWithoutResult(transaction -> {
                jdbc.update("update account set balance = balance + 30");
                queueBill(order);
            });
        }

        @Scheduled(initialDelay = 500, fixedDelay = 500)
        void relay() {
            sendBills();
        }
    }
}
