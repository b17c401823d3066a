package io.tidemark.internal.nodes.backends.apache;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.internal.nodes.backends.NodeSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {
    @Test
    void kafkaReadsPathsWithUmlautsAndBackslashes(@TempDir Path folder) throws IOException {
        Map<String, String> node = Map.of(
                "node.id",
                "1",
                "process.roles",
                "broker",
                "listeners",
                "PLAINTEXT://127.0.0.1:9092",
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                "2@127.0.0.1:9093",
                "log.dirs",
                folder.resolve("broker-1").toString());
        NodeFiles files = new NodeFiles(new NodeSpec(1, new TreeMap<>(node), 1), new KafkaJars(List.of(), 4, 4));
        String path = "C:\\users\\Jürgen Łoś\\temp";

        Path file = files.writeProperties(new NodeSpec(1, new TreeMap<>(Map.of("log.dirs", path)), 1));

        assertThat(Utils.loadProps(file.toString())).containsEntry("log.dirs", path);
    }
}
