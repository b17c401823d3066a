package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;

/** Holds for the original and for the drop-in, whose clusters look the same. */
@EmbeddedKafka(topics = "orders", partitions = 3)
class EmbeddedWithoutSpringTest {
    @Test
    void brokerHasItsIdHostAndDefaults(EmbeddedKafkaBroker broker) throws Exception {
        broker.addTopics("bills");

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.getBrokersAsString()))) {
            assertThat(admin.describeCluster().nodes().get())
                    .extracting(node -> node.id() + "@" + node.host())
                    .containsExactly("0@localhost");
            ConfigResource first = new ConfigResource(ConfigResource.Type.BROKER, "0");
            var config = admin.describeConfigs(List.of(first)).all().get().get(first);
            assertThat(List.of("num.partitions", "default.replication.factor", "group.initial.rebalance.delay.ms"))
                    .map(name -> config.get(name).value())
                    .containsExactly("3", "1", "0");
        }
        assertThat(broker.getTopics()).containsExactlyInAnyOrder("orders", "bills");
    }
}
