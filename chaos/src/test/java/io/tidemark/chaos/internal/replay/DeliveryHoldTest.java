package io.tidemark.chaos.internal.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryHoldTest {
    @ParameterizedTest
    @CsvSource({
        "RUNNABLE, org.springframework.transaction.interceptor.TransactionInterceptor, 0, 2000",
        "BLOCKED, org.springframework.transaction.support.TransactionTemplate, 500, 1500",
        "RUNNABLE, org.springframework.transaction.support.TransactionTemplate, 2000, 100",
        "WAITING, org.springframework.transaction.support.TransactionTemplate, 0, 20",
        "WAITING, java.util.concurrent.CompletableFuture, 0, 100",
        "RUNNABLE, com.example.OrderTest, 0, 100"
    })
    void aDeliveryWaitsLongOnlyForATransactionThatIsAtWork(
            Thread.State state, String type, long spentMs, long limitMs) {
        assertThat(DeliveryHold.limitFor(state, List.of(type), Duration.ofMillis(spentMs)))
                .hasMillis(limitMs);
    }
}
