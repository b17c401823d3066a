package io.tidemark.chaos;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.FaultyService;
import io.tidemark.ServiceFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A service beside a cluster is started, healed, reset and closed with it. */
class ServiceIT {
    private final List<String> calls = new CopyOnWriteArrayList<>();

    /** Notes what is done to it. Its only fault is one that no request triggers. */
    private final class Audit implements FaultyService<Runnable> {
        private final String name;

        Audit(String name) {
            this.name = name;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public Map<String, String> clientConfig() {
            return Map.of(name + ".url", "here");
        }

        @Override
        public String describe() {
            throw new IllegalStateException("no answer");
        }

        @Override
        public Runnable faults(Consumer<ServiceFault> listener) {
            return () -> listener.accept(ServiceFault.declared("is slow", () -> 0, () -> calls.add(name + " healed")));
        }

        @Override
        public void beforeReset() {
            calls.add(name + " before reset");
        }

        @Override
        public void afterReset() {
            calls.add(name + " after reset");
        }

        @Override
        public void close() {
            calls.add(name + " closed");
        }
    }

    private Cluster.Builder withAudit() {
        return Cluster.builder().service(cluster -> new Audit("audit"));
    }

    @Test
    void aResetHealsAndKeepsDeclaredServicesAndStopsTheOthers() {
        try (Cluster cluster = withAudit().start()) {
            Chaos.on(cluster).service(Audit.class).run();
            cluster.services().start(started -> new Audit("added"));
            assertThat(cluster.clientConfig()).containsKeys("audit.url", "added.url");

            cluster.reset();

            assertThat(cluster.clientConfig()).containsKey("audit.url").doesNotContainKey("added.url");
        }
        assertThat(calls)
                .containsExactly(
                        "added closed", "audit healed", "audit before reset", "audit after reset", "audit closed");
    }

    @Test
    void aFaultThatWasNeverTriggeredIsHealedAndFailsTheTest() {
        try (Cluster cluster = withAudit().start()) {
            Chaos chaos = Chaos.on(cluster);
            chaos.service(Audit.class).run();

            assertThatThrownBy(chaos::close).hasMessageContaining("audit is slow never triggered");
            assertThat(calls).containsExactly("audit healed");
            assertThat(cluster.timeline()).anyMatch(event -> event.subject().equals("audit"));
        }
    }

    @Test
    void aStoppedServiceIsNotHealed() {
        try (Cluster cluster = withAudit().start()) {
            Chaos chaos = Chaos.on(cluster);
            chaos.service(Audit.class).run();
            cluster.services().stop(cluster.services().get(Audit.class));

            chaos.heal();
            cluster.heal();

            assertThat(calls).containsExactly("audit closed");
            assertThatThrownBy(() -> chaos.service(Audit.class)).hasMessageContaining("has no Audit");
        }
    }

    @Test
    void aServiceThatDoesNotStartClosesTheClusterAndTheOtherServices() {
        List<Cluster> started = new ArrayList<>();
        Cluster.Builder builder = withAudit().service(cluster -> {
            started.add(cluster);
            throw new IllegalStateException("no port");
        });

        assertThatThrownBy(builder::start).hasMessage("no port");
        assertThat(calls).containsExactly("audit closed");
        assertThat(started.get(0).directory()).doesNotExist();
    }

    @Test
    void aBrokenServiceDoesNotHideTheStateOfTheCluster() {
        try (Cluster cluster = withAudit().topic("orders").start()) {
            assertThat(cluster.describe()).contains("orders-0", "audit: its state is unknown", "no answer");
        }
    }
}
