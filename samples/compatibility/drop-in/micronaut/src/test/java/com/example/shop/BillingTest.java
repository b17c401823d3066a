package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.micronaut.test.extensions.junit5.annotation.MicronautTest;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@MicronautTest
class BillingTest {
    @Test
    void orderIsBilled(Orders orders, Billing billing) throws InterruptedException {
        orders.place("30");

        assertEquals("bill for 30", billing.bills.poll(1, TimeUnit.MINUTES));
    }
}
