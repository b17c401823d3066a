package io.tidemark.chaos.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.broker.acl.AclOperation;
import io.tidemark.broker.quota.QuotaKey;
import io.tidemark.chaos.model.Model.Kind;
import io.tidemark.chaos.model.Trial.ChaosCall;
import io.tidemark.internal.content.security.ServedCertificate;
import io.tidemark.security.Security;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/** Changes of passwords, rights, certificates and quotas. */
final class SecurityCalls {
    private SecurityCalls() {}

    static void change(Trial trial) {
        Security security = trial.shape.security();
        String user = security.hasUsers() ? "test" : "ANONYMOUS";
        List<ChaosCall> lockouts = new ArrayList<>();
        if (security.isScram()) {
            lockouts.add(new ChaosCall(
                    "users().changePassword('test', 'other')",
                    chaos -> chaos.users().changePassword("test", "other")));
            lockouts.add(new ChaosCall(
                    "users().delete('test')", chaos -> chaos.users().delete("test")));
        }
        if (security == Security.OAUTHBEARER_SIGNED) {
            lockouts.add(
                    new ChaosCall("tokens().refuse()", chaos -> chaos.tokens().refuse()));
        }
        if (security.isEncrypted()) {
            lockouts.add(new ChaosCall(
                    "certificates().expire()", chaos -> chaos.certificates().expire()));
            lockouts.add(new ChaosCall(
                    "certificates().distrust()", chaos -> chaos.certificates().distrust()));
        }
        if (trial.shape.has(Shape.Option.AUTHORIZER)) {
            lockouts.add(new ChaosCall(
                    "access().deny('" + user + "', AclOperation.DESCRIBE).onTopic('probe')",
                    chaos -> chaos.access().deny(user, AclOperation.DESCRIBE).onTopic("probe")));
        }
        if (!lockouts.isEmpty()) {
            trial.underFault(Overlaps.ANY_NODE, () -> trial.oneOf(trial.pick(lockouts)));
            trial.injected(Kind.SECURITY, Model.NO_NODE);
            check(trial);
        } else if (trial.below(4) == 0) {
            trial.underFault(
                    Overlaps.ANY_NODE,
                    () -> trial.chaos(
                            "quotas().limit('" + user + "', QuotaKey.PRODUCER_BYTE_RATE, 1e9)",
                            chaos -> chaos.quotas().limit(user, QuotaKey.PRODUCER_BYTE_RATE, 1e9)));
            trial.injected(Kind.QUOTA, Model.NO_NODE);
            check(trial);
        }
    }

    /** The fault is healed at once, because it is chance whether a client meets this broker. */
    static void expireOne(Trial trial) {
        trial.withOne(trial.shape.security().isEncrypted() ? trial.model.brokers() : List.of(), id -> {
            List<String> before = certificates(trial);
            trial.openChaos();
            trial.chaos(
                    "certificates().expireOn(" + id + ")",
                    chaos -> chaos.certificates().expireOn(id));
            List<String> during = certificates(trial);
            assertThat(trial.model.brokers())
                    .filteredOn(broker ->
                            !before.contains(during.get(trial.model.brokers().indexOf(broker))))
                    .as("the brokers with another certificate")
                    .containsExactly(id);
            HealCalls.close(trial);
            assertThat(certificates(trial)).as("the certificates").isEqualTo(before);
        });
    }

    private static List<String> certificates(Trial trial) {
        return trial.model.brokers().stream()
                .map(id -> ServedCertificate.at(trial.cluster.broker(id).address()))
                .toList();
    }

    /** Checks what a client with the first password of the cluster gets. */
    static void check(Trial trial) {
        Map<String, Object> login = new HashMap<>(trial.firstClientConfig);
        login.put("bootstrap.servers", trial.cluster.bootstrapServers());
        login.put("metric.reporters", "");
        login.put("sasl.login.retry.backoff.ms", "10");
        login.put("sasl.login.retry.backoff.max.ms", "50");
        if (trial.model.has(Kind.SECURITY)) {
            assertThat(catchThrowable(() -> countQuotas(login)))
                    .as("the refusal of a new client")
                    .satisfiesAnyOf(
                            refusal -> assertThat(refusal).hasStackTraceContaining("AuthenticationException"),
                            refusal -> assertThat(refusal).hasStackTraceContaining("AuthorizationException"),
                            refusal -> assertThat(refusal).hasStackTraceContaining("LoginException"));
        } else {
            assertThat(countQuotas(login)).as("the quotas").isEqualTo(trial.model.has(Kind.QUOTA) ? 1 : 0);
        }
    }

    /** Needs a login and the right to describe the topic "probe". */
    private static int countQuotas(Map<String, Object> login) {
        try (Admin admin = Admin.create(login)) {
            Wire.result(admin.describeTopics(List.of("probe")).allTopicNames());
            return Wire.result(
                            admin.describeClientQuotas(ClientQuotaFilter.all()).entities())
                    .size();
        }
    }
}
