package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quarkus.test.junit.QuarkusTest;
import io.tidemark.dropin.DropIn;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** For a run that checks the evidence. */
@QuarkusTest
@TestMethodOrder(MethodOrderer.MethodName.class)
class Failing {
    @Test
    void topicHasFourPartitions() {
        assertEquals(4, DropIn.cluster().topic("bills").partitions().size());
    }

    @Test
    void topicHasTwoPartitions() {
        assertEquals(2, DropIn.cluster().topic("bills").partitions().size());
    }
}
