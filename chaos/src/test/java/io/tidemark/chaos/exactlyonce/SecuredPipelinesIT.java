package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.broker.acl.AclOperation;
import io.tidemark.chaos.Conclusion;
import io.tidemark.security.Security;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests applications that log in and have only the rights that they need. */
@Timeout(120)
class SecuredPipelinesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @ParameterizedTest
    @EnumSource(names = {"MUTUAL_TLS", "PLAIN", "SCRAM_SHA_512_TLS"})
    void aSecuredApplicationIsKilledAndJudged(Security security) throws Exception {
        try (Cluster cluster = Cluster.builder()
                .brokers(2)
                .security(security)
                .user("billing")
                .authorizer()
                .config("group.min.session.timeout.ms", "500")
                .topic("orders")
                .topic("bills")
                .start()) {
            cluster.access().allow("billing", AclOperation.READ).onTopic("orders");
            cluster.access().allow("billing", AclOperation.WRITE).onTopic("bills");
            cluster.access().allow("billing", AclOperation.READ).onGroup("billing");
            cluster.access().allow("billing", AclOperation.WRITE).onTransactionalId("billing-*");

            ExactlyOnceVerdict verdict = ExactlyOnce.on(cluster)
                    .from("orders")
                    .to("bills")
                    .group("billing")
                    .records(60)
                    .kills(2)
                    .withoutDisturbances()
                    .patience(PATIENCE)
                    .pipeline(1, instance -> new Application(instance, RightPipelines.plainTransactionalLoop()))
                    .verdict();

            assertThat(verdict.findings()).as(verdict.report()).isEmpty();
            assertThat(verdict.conclusion()).as(verdict.report()).isNotEqualTo(Conclusion.SHOWN_NOTHING);
            assertThat(verdict.kills()).isPositive();
        }
    }
}
