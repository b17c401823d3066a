package io.tidemark.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.backend.Backend;
import io.tidemark.backend.Capability;
import io.tidemark.internal.nodes.backends.apache.ApacheKafkaBackend;
import io.tidemark.internal.nodes.backends.existing.ExistingClusterBackend;
import io.tidemark.settings.BackendType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the table of capabilities in the docs with the code of the backends, which are all on this class path. */
class CapabilityTableTest {
    private static final Path PAGE = Path.of("..", "..", "samples", "docs", "backends.md");
    private static final String START = "<!-- capabilities -->\n";
    private static final String END = "<!-- end of capabilities -->";

    @TempDir
    private Path jars;

    @Test
    void theTableHasTheCapabilitiesOfEveryBackend() throws IOException {
        String page = Files.readString(PAGE).replace("\r\n", "\n");

        assertThat(page.substring(page.indexOf(START) + START.length(), page.indexOf(END)))
                .as("the table of capabilities in %s; copy the right one there", PAGE)
                .isEqualTo(table());
    }

    private String table() throws IOException {
        Files.createFile(jars.resolve("kafka_2.13-4.4.0.jar"));
        Map<BackendType, Backend> backends = new EnumMap<>(BackendType.class);
        for (BackendType type : BackendType.values()) {
            if (type != BackendType.DEFAULT) {
                backends.put(
                        type,
                        switch (type) {
                            case APACHE_KAFKA -> new ApacheKafkaBackend(jars);
                            case RUNNING -> new ExistingClusterBackend("localhost:9092");
                            default -> type.create();
                        });
            }
        }
        StringBuilder table = new StringBuilder("| | capability |");
        backends.keySet().forEach(type -> table.append(" `").append(type).append("` |"));
        table.append("\n|---|---|").append("---|".repeat(backends.size())).append('\n');
        for (Capability capability : Capability.values()) {
            table.append("| ")
                    .append(meaning(capability))
                    .append(" | `")
                    .append(capability)
                    .append("` |");
            backends.values()
                    .forEach(backend -> table.append(backend.capabilities().contains(capability) ? " yes |" : " |"));
            table.append('\n');
        }
        return table.toString();
    }

    private static String meaning(Capability capability) {
        return switch (capability) {
            case KILL -> "kill a node";
            case STOP -> "shut a node down cleanly";
            case RESTART -> "restart a node with its address and its data";
            case PAUSE -> "pause and resume a node";
            case INSPECT -> "assertions and the state of nodes, topics, groups and transactions";
            case FILES -> "read the files of a node, for example its segments";
            case MANAGE -> "add and remove nodes, move leaders, disturb groups, change users and ACLs";
            case PAGE_CACHE -> "control the page cache";
            case CUT_LINKS -> "cut, delay and limit links between nodes";
            case METRICS -> "read the metrics of nodes and groups";
            case SHARE_LOCKS -> "see and end the locks of share groups on records";
            case ORPHAN_TRANSACTIONS -> "create a transaction that no coordinator knows";
            case LOSE_POWER -> "simulate a power loss";
            case DISK_FAULTS -> "make a disk full, slow or fail";
            case REQUEST_FAULTS -> "cause faults on requests and responses";
            case ADVANCE_CLOCK -> "advance the clock";
            case SKEW_CLOCK -> "make the clock of one node wrong";
            case RECORD -> "save a recording of the cluster";
            case TIERED_STORAGE -> "see and move tiered segments, cause faults of the remote store";
            case CHANGE_RELEASE -> "restart a node as another release of Kafka";
            case ADDRESS_FAULTS -> "restart a broker at another address, drop the connects to it";
            case REPLACE_CONTROLLERS -> "remove the last of the first controllers";
        };
    }
}
