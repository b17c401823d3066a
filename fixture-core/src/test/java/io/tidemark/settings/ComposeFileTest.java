package io.tidemark.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.tidemark.Cluster;
import io.tidemark.internal.content.files.ClusterFolder;
import io.tidemark.internal.content.layout.DeclaredLayout;
import io.tidemark.internal.content.layout.DeclaredListener;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clusters that the variables of containers describe. None is started. */
class ComposeFileTest {
    private static final String VOTERS = "KAFKA_CONTROLLER_QUORUM_VOTERS=1@a:1,2@b:1,3@c:1;";
    private static final String COMBINED = VOTERS + "KAFKA_PROCESS_ROLES=broker,controller";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_A=x y",
                "KAFKA_A: \"x\ny\"\nTIDEMARK_UNSET:",
                "KAFKA_A=x \\\n  y",
                "KAFKA_A: x y # why",
                "KAFKA_A: 'x y' # why",
                "\"KAFKA_A\": \"x y\"",
                "export KAFKA_A=\"x y\"",
                "environment:\r\n  - KAFKA_A=x y\r\n  - TIDEMARK_UNSET",
                "- \"KAFKA_A=x y\"",
                "KAFKA_A: >-\n  x\n  y",
                "KAFKA_A: |\n  x \\\n  y\n",
                "KAFKA_A:\n  'x\n  y'",
                "KAFKA_A: ${TIDEMARK_UNSET:-x} y",
                "\u00A0 - KAFKA_A=x y"
            })
    void readsEachSpellingOfAVariable(String text) throws IOException {
        assertThat(ComposeFile.read((text + "\n    KAFKA_B: 'a#$$ ''b'''").getBytes(StandardCharsets.UTF_8)))
                .containsExactly(entry("KAFKA_A", "x y"), entry("KAFKA_B", "a#$ 'b'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            KAFKA_LISTENERS=PLAINTEXT://k:1,H://0.0.0.0:2;KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k:1,H://localhost:2 | H localhost:2
            KAFKA_LISTENERS=IN://:1,H://:2;KAFKA_ADVERTISED_LISTENERS=IN://k:1,H://localhost:3 | H localhost:3
            advertised.listeners=PLAINTEXT://k:1,H://127.0.0.1:2 | H 127.0.0.1:2
            KAFKA_ADVERTISED_LISTENERS: D://host.docker.internal:1,H://${TIDEMARK_UNSET:-127.0.0.1}:2 | H 127.0.0.1:2
            - KAFKA_CFG_LISTENERS=IN://:1,H://:2;- KAFKA_CFG_ADVERTISED_LISTENERS=IN://k:1,H://localhost:2 | H localhost:2
            KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://k:1;KAFKA_PORT=2 | PLAINTEXT localhost:1
            KAFKA_ADVERTISED_LISTENERS=IN://:1,H://_{HOSTNAME_COMMAND}:2;KAFKA_INTER_BROKER_LISTENER_NAME=IN | H localhost:2
            KAFKA_ADVERTISED_HOST_NAME=k;KAFKA_BROKER_ID=1001 | PLAINTEXT 127.0.0.1:9092
            KAFKA_ADVERTISED_PORT=2;KAFKA_PORT=1 | PLAINTEXT 127.0.0.1:2
            KAFKA_ADVERTISED_HOST_NAME=k;port=3 | PLAINTEXT 127.0.0.1:3
            """)
    void listensOnlyAtTheAddressOfTheHost(String lines, String listener) throws IOException {
        Map<String, DeclaredListener> all = listenersOf(lines);

        assertThat(all.entrySet())
                .filteredOn(one -> one.getValue().port(0) != 0)
                .map(one -> one.getKey() + " " + one.getValue().advertisedHost() + ":"
                        + one.getValue().port(0))
                .containsExactly(listener);
        assertThat(all.values())
                .allMatch(one -> !one.isOnAnyHost()
                        && one.advertisedPort() == 0
                        && Set.of("localhost", "127.0.0.1").contains(one.advertisedHost()));
    }

    @Test
    void variablesThatAreValidAsPlainConfigsKeepTheirMeaning() throws IOException {
        assertThat(
                        listenersOf(
                                "KAFKA_LISTENERS=OUT://:1,PROXY://localhost:2;KAFKA_ADVERTISED_LISTENERS=OUT://k:1,PROXY://localhost:3"))
                .containsEntry("OUT", new DeclaredListener("PLAINTEXT", List.of(1), true, "k", 0, true))
                .containsEntry("PROXY", new DeclaredListener("PLAINTEXT", List.of(2), false, "localhost", 3, true));
    }

    @Test
    void theConfigsGiveTheNumbersOfNodesThatATestLeavesOpen() throws IOException {
        assertThat(nodesOf(with(COMBINED))).isEqualTo(new NodeCounts(3, 3, true));
        assertThat(nodesOf(with(VOTERS))).isEqualTo(new NodeCounts(3, 3, false));
        assertThat(nodesOf(with(COMBINED).brokers(2))).isEqualTo(new NodeCounts(2, 3, false));
        assertThat(nodesOf(with(COMBINED).brokers(1).controllers(1))).isEqualTo(new NodeCounts(1, 1, true));
        assertThat(nodesOf(with(VOTERS + "listeners=A://:1,B://:2"))).isEqualTo(new NodeCounts(1, 3, false));
        assertThat(nodesOf(with("KAFKA_ZOOKEEPER_CONNECT=z;KAFKA_DEFAULT_REPLICATION_FACTOR=2")))
                .isEqualTo(new NodeCounts(2, 1, false));
        assertThat(nodesOf(with("KAFKA_DEFAULT_REPLICATION_FACTOR=2"))).isEqualTo(new NodeCounts(1, 1, false));
    }

    @Test
    void savedDataKeepsItsNodes() throws IOException {
        Files.createDirectory(folder.resolve(ClusterFolder.BROKER + 1));

        assertThat(nodesOf(with(COMBINED).from(folder))).isEqualTo(new NodeCounts(1, 1, true));
    }

    @Test
    void differentClustersAreNotShared() throws IOException {
        assertThat(List.of(with(""), with(VOTERS), with(VOTERS).brokers(1), with("KAFKA_CREATE_TOPICS=a")))
                .map(Object::toString)
                .doesNotHaveDuplicates();
    }

    @Test
    void createsTheTopicsOfTheImageUnlessTheTestDeclaresThem() throws IOException {
        assertThat(ClusterSpec.of(with("KAFKA_CREATE_TOPICS: \"orders:3:1, bills:2:1:compact\"")
                                .topic("orders"))
                        .topics())
                .map(topic -> topic.name() + " " + topic.partitions() + " " + topic.config())
                .containsExactly("orders 1 {}", "bills 2 {cleanup.policy=compact}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            version: 3;services:                    | line 2 is YAML
            KAFKA_NODE_ID: 1;<<: *common            | line 2 is YAML
            KAFKA_BROKER_RACK: "a                   | KAFKA_BROKER_RACK begins with a quote
            KAFKA_NUM_PARTITIONS: ${TIDEMARK_UNSET} | ${TIDEMARK_UNSET}
            KAFKA_CREATE_TOPICS: a:many             | has the topic [a:many]
            advertised.listeners=PLAINTEXT://k:1    | write localhost
            - KAFKA_LISTENERS=SSL://:1              | keys are files of the container
            """)
    void saysWhatItCannotRead(String lines, String message) {
        assertThatThrownBy(() -> ClusterSpec.of(with(lines)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void onlyAFileOfPlainPropertiesMayBeInLatin1() throws IOException {
        Path file = folder.resolve("kafka.env");
        Supplier<ClusterSpec> read = () -> ClusterSpec.of(
                Cluster.builder().backend(BackendType.IN_JVM).config("tidemark.config.file", file.toString()));

        Files.writeString(file, "broker.rack=Zürich", StandardCharsets.ISO_8859_1);
        assertThat(read.get().config()).containsEntry("broker.rack", "Zürich");

        Files.writeString(file, "KAFKA_BROKER_RACK='Zürich'", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(read::get).hasMessageContainingAll("kafka.env", "line 1 is not UTF-8");
    }

    private Map<String, DeclaredListener> listenersOf(String lines) throws IOException {
        return DeclaredLayout.of(ClusterSpec.of(with(lines)).config(), 1, "PLAINTEXT")
                .listeners();
    }

    private static NodeCounts nodesOf(Cluster.Builder builder) {
        ClusterSpec spec = ClusterSpec.of(builder);
        return new NodeCounts(spec.brokers(), spec.controllers(), spec.combined());
    }

    private Cluster.Builder with(String lines) throws IOException {
        Path file = Files.writeString(folder.resolve("kafka.yml"), lines.replace(';', '\n'));
        return Cluster.builder().backend(BackendType.IN_JVM).config("tidemark.config.file", file.toString());
    }
}
