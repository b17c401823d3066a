package io.tidemark.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.chaos.Chaos;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each failure leaves a page of its own, wherever it occurs and whatever state the cluster is in. */
class EveryFailureLeavesEvidenceIT {
    @TempDir
    private Path folder;

    private List<String> pages() throws IOException {
        List<String> pages = new ArrayList<>();
        try (Stream<Path> tests = Files.list(folder)) {
            for (Path test : tests.toList()) {
                pages.add(Files.readString(test.resolve("cluster.html")));
            }
        }
        return pages;
    }

    @Test
    void invocationsWithOneNameHaveTheirOwnFolders() throws IOException {
        InnerRun.withEvidenceIn(folder, Invocations.class).ended(0, 7, 0);

        assertThat(pages().size()).isEqualTo(7);
    }

    static class Invocations {
        @RegisterExtension
        static final ClusterExtension KAFKA = ClusterExtension.of(cluster -> {});

        @ParameterizedTest(name = "bills {0}")
        @ValueSource(strings = {"a", "A"})
        void bills(String order) {
            throw new AssertionError(order);
        }

        @RepeatedTest(value = 2, name = "again")
        void repeated() {
            throw new AssertionError();
        }

        @TestFactory
        Stream<DynamicNode> dynamic() {
            DynamicTest test = DynamicTest.dynamicTest("same", this::repeated);
            return Stream.of(test, test, DynamicContainer.dynamicContainer("more", List.of(test)));
        }
    }

    @Test
    void aFaultThatWasNeverTriggeredLeavesThePageOfTheRunningCluster() throws IOException {
        InnerRun run = InnerRun.withEvidenceIn(folder, OwnCluster.class, DeclaredFaultsIT.Vain.class);

        assertThat(pages()).hasSize(2).allSatisfy(page -> assertThat(page).contains("never triggered", "orders-0"));
        assertThat(run.in(OwnCluster.class).failure()).hasStackTraceContaining("orders-0: leader 1");
    }

    static class OwnCluster {
        @Test
        @KafkaCluster(name = "shop", topics = @Topic(name = "orders"))
        void declares(@FromCluster("shop") Chaos chaos) {
            chaos.requests().on("END_TXN").hold();
        }
    }

    @Test
    void lifecycleMethodsLeaveThePageOfTheFirstFailure() throws IOException {
        InnerRun.withEvidenceIn(folder, Lifecycle.class).ended(0, 1, 0);

        assertThat(pages())
                .hasSize(2)
                .anyMatch(page -> page.contains("in setUp"))
                .anyMatch(page -> page.contains("at the very end"));
    }

    @KafkaCluster
    static class Lifecycle {
        @BeforeEach
        void setUp() {
            throw new AssertionError("in setUp");
        }

        @Test
        void isNotReached() {}

        @AfterEach
        void tearDown() {
            throw new AssertionError("in tearDown");
        }

        @AfterAll
        static void end() {
            throw new AssertionError("at the very end");
        }
    }

    @Test
    void noTextAndNoStateOfTheClusterPreventsThePage() throws IOException {
        InnerRun.withEvidenceIn(folder, Awkward.class).ended(0, 5, 0);

        assertThat(pages().stream().map(String::length)).hasSize(5).allMatch(length -> length < 300_000);
        assertThat(pages())
                .allMatch(page -> page.contains("the real failure") && page.contains("Stack trace"))
                .anyMatch(page -> page.contains("The evidence lacks the records of orders-0"));
    }

    static class Awkward {
        @Test
        @KafkaCluster
        void longAndBrokenText(Cluster cluster) {
            String text = "the real failure \ud83d " + "x".repeat(2_000_000);
            cluster.warn("test", text);
            throw new AssertionError(text);
        }

        @Test
        @KafkaCluster
        void closed(Cluster cluster) {
            cluster.close();
            throw new AssertionError("the real failure");
        }

        @Test
        @KafkaCluster
        void allNodesDead(Cluster cluster) {
            cluster.nodes().forEach(ClusterNode::kill);
            throw new AssertionError("the real failure");
        }

        @Test
        @KafkaCluster
        void interrupted() {
            Thread.currentThread().interrupt();
            throw new AssertionError("the real failure");
        }

        @Test
        @KafkaCluster(topics = @Topic(name = "orders"))
        void damagedLog(Cluster cluster) throws IOException {
            Path log = Files.createDirectories(cluster.broker(1).logDirectory().resolve("orders-0"));
            Files.write(log.resolve("00000000000000000009.log"), new byte[100]);
            throw new AssertionError("the real failure");
        }
    }

    @Test
    void aFolderThatCannotBeWrittenIsNamedBesideTheFailure() throws IOException {
        Path file = Files.createFile(folder.resolve("file"));

        assertThat(InnerRun.withEvidenceIn(file, Lifecycle.class).failure())
                .hasMessage("in setUp")
                .hasStackTraceContaining("No page was written");
    }
}
