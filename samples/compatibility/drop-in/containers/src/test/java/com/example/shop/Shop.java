package com.example.shop;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.slf4j.Logger;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.images.builder.Transferable;
import org.testcontainers.utility.MountableFile;

/** What the tests share. */
final class Shop {
    private Shop() {}

    /** Returns a container with the application, which finds the address of Kafka in a file. */
    static GenericContainer<?> billing(Network network, String servers) throws Exception {
        GenericContainer<?> billing = new GenericContainer<>("eclipse-temurin:25-jre");
        for (var part : Map.of("classes", Billing.class, "kafka.jar", ProducerRecord.class, "slf4j.jar", Logger.class)
                .entrySet()) {
            Path file = Path.of(part.getValue()
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            billing.withCopyFileToContainer(MountableFile.forHostPath(file), "/billing/" + part.getKey());
        }
        return billing.withNetwork(network)
                .withCopyToContainer(Transferable.of(servers), "/billing/servers")
                .withCommand(
                        "java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        "/billing/classes:/billing/*",
                        Billing.class.getName());
    }

    static void orderAndAwaitTheBill(String servers, String order) throws Exception {
        try (var orders = Billing.producer(servers)) {
            orders.send(new ProducerRecord<>("orders", order)).get();
        }
        await(servers, "bills", "bill for " + order);
    }

    /** Waits until the timeout of the test. */
    static void await(String servers, String topic, String value) {
        try (var consumer = Billing.consumer(servers, topic)) {
            List<String> values = new ArrayList<>();
            while (!values.contains(value)) {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> values.add(record.value()));
            }
        }
    }
}
