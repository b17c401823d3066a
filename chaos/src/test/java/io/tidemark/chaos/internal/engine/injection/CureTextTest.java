package io.tidemark.chaos.internal.engine.injection;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Membership;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle.Trait;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CureTextTest {
    private static final String IGNORED = "the binder ignores spring.kafka.producer.transaction-id-prefix";

    private static Symptoms loss(Membership membership, Trait... traits) {
        WorkCycle cycle =
                new WorkCycle(List.of(Step.send(0, "bills", false)), Set.of(), Set.of(), membership, Set.of(traits));
        return new Symptoms(Damage.LOST, "bills", cycle, Set.of());
    }

    @Test
    void aBinderIsBlamedOnlyForAPrefixThatIsSet() {
        assertThat(CureText.of(Cure.CHECK_SENDS, loss(Membership.CLASSIC, Trait.CLOUD_STREAM, Trait.BOOT_TRANSACTIONS)))
                .contains(IGNORED, "binder.transaction.transaction-id-prefix");
        assertThat(CureText.of(Cure.CHECK_SENDS, loss(Membership.CLASSIC, Trait.CLOUD_STREAM)))
                .doesNotContain(IGNORED);
        assertThat(CureText.of(Cure.CHECK_SENDS, loss(Membership.CLASSIC, Trait.SPRING, Trait.BOOT_TRANSACTIONS)))
                .doesNotContain(IGNORED);
    }

    @ParameterizedTest
    @EnumSource(Cure.class)
    void aShareGroupIsNotToldOfTheMeansOfConsumerGroups(Cure cure) {
        assertThat(CureText.of(cure, loss(Membership.SHARE, Trait.SPRING)))
                .doesNotContain(
                        "seek", "sendOffsetsToTransaction", "onPartitionsRevoked", "groupMetadata", "In Spring");
    }

    @Test
    void aRecordThatIsReleasedUpToTheLimitIsNoSendThatNobodyChecks() {
        assertThat(CureText.of(Cure.CHECK_SENDS, loss(Membership.SHARE).with(Violation.Trait.RELEASED)))
                .contains("delivery.count.limit")
                .doesNotContain("send()");
    }

    @Test
    void aLaterShareGroupIsToldOfItsOwnIsolationLevel() {
        assertThat(CureText.of(Cure.READ_COMMITTED_LATER, loss(Membership.CLASSIC, Trait.OUTPUT_SHARED_UNCOMMITTED)))
                .contains("share.isolation.level");
    }
}
