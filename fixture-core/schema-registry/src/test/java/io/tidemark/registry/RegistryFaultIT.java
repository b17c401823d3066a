package io.tidemark.registry;

import static io.tidemark.registry.Schemas.EMPTY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.ServiceFault;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.DeclaredFault;
import io.tidemark.junit5.KafkaCluster;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@KafkaCluster(schemaRegistry = true)
class RegistryFaultIT {
    @Test
    void failingRegistryHandlesNothingUntilItIsHealed(Chaos chaos, SchemaRegistry registry) {
        Rest rest = new Rest(registry.url());
        chaos.service(SchemaRegistry.class).answer500();

        rest.register("failing", EMPTY).hasError(50001);
        assertThat(registry.subject("failing")).doesNotExist();
        chaos.heal();
        assertThat(rest.register("failing", EMPTY).id()).isEqualTo(1);
    }

    @Test
    void anOptionalFaultNeedNotBeTriggered(Chaos chaos) {
        ServiceFault fault = chaos.service(SchemaRegistry.class).answer500();
        assertThat(chaos.declared()).noneMatch(DeclaredFault::isMaybe);

        assertThat(fault.maybe()).isSameAs(fault);
        assertThat(chaos.declared()).singleElement().matches(DeclaredFault::isMaybe);
    }

    @Test
    void loginOrRightIsRefusedUntilItIsHealed(Chaos chaos, SchemaRegistry registry) {
        Rest rest = new Rest(registry.url());
        chaos.service(registry).answer401();
        rest.register("denied", EMPTY).hasError(401, "Unauthorized");
        chaos.heal();

        chaos.service(registry).answer403();
        rest.register("denied", EMPTY).hasError(40301);
        assertThat(rest.send("GET /apis/registry/v3/ids/contentIds/1").status()).isEqualTo(403);
        assertThat(registry.subject("denied")).doesNotExist();

        chaos.heal();
        assertThat(rest.register("denied", EMPTY).id()).isEqualTo(1);
    }

    @Test
    void registryThatIsAwayReturnsAtItsAddress(Chaos chaos, SchemaRegistry registry) {
        Rest rest = new Rest(registry.url());
        chaos.service(registry).away();

        assertThatThrownBy(() -> rest.register("away", EMPTY)).hasCauseInstanceOf(SocketException.class);
        assertThat(registry.subject("away")).doesNotExist();
        chaos.heal();
        assertThat(rest.register("away", EMPTY).id()).isEqualTo(1);
    }

    @Test
    void slowRegistryAnswersAfterTheDelayOrTheHeal(Chaos chaos, SchemaRegistry registry) throws Exception {
        Rest rest = new Rest(registry.url());
        chaos.service(registry).slow(Duration.ofMillis(100));
        long startNanos = System.nanoTime();
        rest.send("GET /subjects");
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofMillis(100));

        ServiceFault fault = chaos.service(registry).slow(Duration.ofHours(1));
        CompletableFuture<Rest.Reply> reply = CompletableFuture.supplyAsync(() -> rest.register("slow", EMPTY));
        await("the request waits").atMost(Duration.ofMinutes(1)).until(() -> fault.triggerCount() == 1);
        assertThat(reply).isNotDone();
        chaos.heal();
        assertThat(reply.get().id()).isEqualTo(1);
    }
}
