package io.tidemark.internal.nodes.backends.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeClassPathTest {
    @Test
    void hasTheBrokerAndItsLibraries() {
        assertThat(NodeClassPath.find())
                .contains(
                        NodeClassPath.locationOf("io.tidemark.broker.Broker"),
                        NodeClassPath.locationOf("io.netty.channel.nio.NioEventLoopGroup"),
                        NodeClassPath.locationOf("com.github.luben.zstd.Zstd"));
    }

    @Test
    void hasNothingThatOnlyTestsUse() {
        assertThat(NodeClassPath.find())
                .doesNotContain(
                        NodeClassPath.locationOf("org.junit.jupiter.api.Test"),
                        NodeClassPath.locationOf("org.apache.kafka.clients.producer.Producer"));
    }
}
