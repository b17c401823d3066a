package io.tidemark.broker.controller;

import static io.tidemark.broker.controller.ControllerFixture.assigned;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.config.BrokerConfigs;
import io.tidemark.broker.coordinator.CommandResult;
import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.protocol.message.AlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.tidemark.broker.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.tidemark.broker.protocol.metadata.ConfigRecord;
import io.tidemark.broker.quota.MutationQuota;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigChangesTest {
    private static final ConfigResource ORDERS = ConfigResource.topic("orders");
    private static final byte SET = 0;
    private static final byte DELETE = 1;
    private static final byte APPEND = 2;
    private static final byte SUBTRACT = 3;

    private final ControllerFixture fixture = new ControllerFixture().withBrokers(3);

    @BeforeEach
    void createOrders() {
        fixture.create(assigned("orders", List.of(1, 2, 3), "retention.ms", "1000", "min.insync.replicas", "2"));
    }

    private ErrorCode alter(ConfigResource resource, byte operation, String name, String value) {
        AlterConfigsResource asked =
                new AlterConfigsResource().setResourceType(resource.type()).setResourceName(resource.name());
        asked.configs()
                .add(new AlterableConfig()
                        .setName(name)
                        .setConfigOperation(operation)
                        .setValue(value));
        IncrementalAlterConfigsRequest request = new IncrementalAlterConfigsRequest().setResources(List.of(asked));
        return ErrorCode.forCode(fixture.commit(fixture.controller.alterConfigs(request, true))
                .responses()
                .get(0)
                .errorCode());
    }

    @Test
    void setsAndDeletesOneConfigAndLeavesTheOthers() {
        alter(ORDERS, SET, "segment.bytes", "2097152");
        alter(ORDERS, DELETE, "retention.ms", null);

        assertThat(fixture.image().configsOf(ORDERS))
                .containsEntry("segment.bytes", "2097152")
                .containsEntry("min.insync.replicas", "2")
                .doesNotContainKey("retention.ms");
    }

    @Test
    void appendsToAndSubtractsFromALatentDefault() {
        alter(ORDERS, APPEND, "cleanup.policy", "compact");
        assertThat(fixture.image().configsOf(ORDERS)).containsEntry("cleanup.policy", "delete,compact");

        alter(ORDERS, SUBTRACT, "cleanup.policy", "delete");
        assertThat(fixture.image().configsOf(ORDERS)).containsEntry("cleanup.policy", "compact");
    }

    @ParameterizedTest
    @CsvSource({"4, NONE", "16, NONE", "3, INVALID_REQUEST", "17, INVALID_REQUEST", "0, INVALID_REQUEST"})
    void halvesOrDoublesAThreadPoolAtMost(String threads, ErrorCode expected) {
        assertThat(alter(ConfigResource.broker(1), SET, "num.io.threads", threads))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"max.connection.creation.rate", "listener.name.plaintext.max.connection.creation.rate"})
    void refusesAConnectionRateOfZero(String name) {
        assertThat(alter(ConfigResource.brokerDefault(), SET, name, "0")).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(alter(ConfigResource.broker(1), SET, name, "0")).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(alter(ConfigResource.broker(1), SET, name, "1")).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void storedConnectionRateOfZeroHoldsAndBlocksNoOtherChange() {
        String rate = "max.connection.creation.rate";
        ConfigRecord stored = new ConfigRecord()
                .setResourceType(ConfigResource.BROKER)
                .setResourceName("")
                .setName(rate)
                .setValue("0");
        fixture.commit(new CommandResult<>(List.of(stored), ""));

        assertThat(alter(ConfigResource.brokerDefault(), SET, "log.retention.ms", "5"))
                .isEqualTo(ErrorCode.NONE);
        assertThat(new EffectiveConfigs(1, BrokerConfigs.DEFINITION.parse(Map.of()))
                        .nodeValues(fixture.image())
                        .intValue(rate))
                .isZero();
    }

    @Test
    void countsThreadsFromTheBrokersOwnValue() {
        assertThat(alter(ConfigResource.broker(1), SET, "num.io.threads", "16")).isEqualTo(ErrorCode.NONE);

        assertThat(alter(ConfigResource.broker(1), SET, "num.io.threads", "32")).isEqualTo(ErrorCode.NONE);
        assertThat(alter(ConfigResource.broker(2), SET, "num.io.threads", "32")).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void keepsMoreThanOneMebibyteForEachCleanerThread() {
        ConfigResource first = ConfigResource.broker(1);
        assertThat(alter(first, SET, "log.cleaner.dedupe.buffer.size", "1048576"))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(alter(first, SET, "log.cleaner.dedupe.buffer.size", "1048577"))
                .isEqualTo(ErrorCode.NONE);

        assertThat(alter(first, SET, "log.cleaner.threads", "2")).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(alter(ConfigResource.broker(2), SET, "log.cleaner.threads", "2"))
                .isEqualTo(ErrorCode.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "leader.replication.throttled.replicas, *, NONE",
        "leader.replication.throttled.replicas, '0:1,1:2', NONE",
        "leader.replication.throttled.replicas, '0:1:2', INVALID_CONFIG",
        "follower.replication.throttled.replicas, '*,0:1', INVALID_CONFIG",
        "compression.gzip.level, 0, INVALID_CONFIG",
        "compression.gzip.level, -1, NONE",
    })
    void checksTheValueOfATopicsConfig(String name, String value, ErrorCode expected) {
        assertThat(alter(ORDERS, SET, name, value)).isEqualTo(expected);
    }

    @Test
    void setsConfigsOfAGroupThatNeedNotBeThere() {
        ConfigResource billing = new ConfigResource(ConfigResource.GROUP, "billing");

        assertThat(alter(billing, SET, "streams.num.standby.replicas", "1")).isEqualTo(ErrorCode.NONE);

        assertThat(fixture.image().configsOf(billing)).containsOnly(Map.entry("streams.num.standby.replicas", "1"));
        assertThat(alter(billing, SET, "retention.ms", "1")).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(billing, SET, "share.delivery.count.limit", "1")).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(new ConfigResource(ConfigResource.GROUP, ""), SET, "streams.num.standby.replicas", "1"))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @ParameterizedTest
    @CsvSource({
        "share.session.timeout.ms, 44999, 45000, 60000, 60001",
        "share.record.lock.duration.ms, 14999, 15000, 60000, 60001",
        "streams.num.standby.replicas, -1, 0, 2, 3",
        "streams.task.offset.interval.ms, 14999, 15000, 2147483647, 2147483648"
    })
    void aGroupsConfigStaysInTheRangeThatTheNodesAllow(
            String name, String tooLow, String least, String most, String tooHigh) {
        ConfigResource billing = new ConfigResource(ConfigResource.GROUP, "billing");

        assertThat(alter(billing, SET, name, tooLow)).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(billing, SET, name, least)).isEqualTo(ErrorCode.NONE);
        assertThat(alter(billing, SET, name, most)).isEqualTo(ErrorCode.NONE);
        assertThat(alter(billing, SET, name, tooHigh)).isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void refusesWhatIsNotKnownOrNotValid() {
        assertThat(alter(ORDERS, SET, "no.such.config", "1")).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(ORDERS, SET, "retention.ms", "x")).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(ORDERS, APPEND, "retention.ms", "1")).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(alter(ConfigResource.topic("nope"), SET, "retention.ms", "1"))
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(alter(ConfigResource.broker(9), SET, "log.retention.ms", "1"))
                .isEqualTo(ErrorCode.BROKER_ID_NOT_REGISTERED);
        assertThat(alter(new ConfigResource((byte) 99, "x"), SET, "a", "1")).isEqualTo(ErrorCode.INVALID_REQUEST);
    }

    @Test
    void refusesToChangeWhatBrokersReadAtTheirStart() {
        for (String name : List.of("log.dirs", "node.id", "num.partitions", "advertised.listeners")) {
            assertThat(alter(ConfigResource.broker(1), SET, name, "5")).as(name).isEqualTo(ErrorCode.INVALID_REQUEST);
        }
        assertThat(fixture.image().configsOf(ConfigResource.broker(1))).isEmpty();
    }

    @Test
    void refusesAConfigThatIsNamedTwice() {
        AlterConfigsResource asked = new AlterConfigsResource()
                .setResourceType(ConfigResource.TOPIC)
                .setResourceName("orders")
                .setConfigs(List.of(
                        new AlterableConfig().setName("retention.ms").setValue("1"),
                        new AlterableConfig().setName("retention.ms").setValue("2")));

        assertThat(fixture.commit(fixture.controller.alterConfigs(
                                new IncrementalAlterConfigsRequest().setResources(List.of(asked)), true))
                        .responses()
                        .get(0)
                        .errorCode())
                .isEqualTo(ErrorCode.INVALID_REQUEST.code());
    }

    @Test
    void theOldRequestReplacesEverything() {
        AlterConfigsRequest.AlterConfigsResource asked = new AlterConfigsRequest.AlterConfigsResource()
                .setResourceType(ConfigResource.TOPIC)
                .setResourceName("orders");
        asked.configs()
                .add(new AlterConfigsRequest.AlterableConfig()
                        .setName("segment.bytes")
                        .setValue("2097152"));

        fixture.commit(fixture.controller.replaceConfigs(new AlterConfigsRequest().setResources(List.of(asked)), true));

        assertThat(fixture.image().configsOf(ORDERS)).containsOnlyKeys("segment.bytes");
    }

    @Test
    void aTopicsConfigsGoWithTheTopic() {
        fixture.commit(fixture.controller.deleteTopics(
                new io.tidemark.broker.protocol.message.DeleteTopicsRequest().setTopicNames(List.of("orders")),
                MutationQuota.UNLIMITED));

        assertThat(fixture.image().configs()).doesNotContainKey(ORDERS);
    }

    @Test
    void aSmallerLeastIsrEmptiesAnElr() {
        fixture.proposeIsr("orders", 1, List.of(1));
        assertThat(fixture.partition("orders").elr()).isNotEmpty();

        alter(ORDERS, SET, "min.insync.replicas", "1");

        assertThat(fixture.partition("orders").elr()).isEmpty();
    }

    @Test
    void topicsGoByTheClustersDynamicDefaultsBelowTheirOwnConfigs() {
        fixture.create(assigned("plain", List.of(1, 2, 3)));

        alter(ConfigResource.brokerDefault(), SET, "min.insync.replicas", "3");

        EffectiveConfigs configs = new EffectiveConfigs(
                1001, io.tidemark.broker.config.BrokerConfigs.DEFINITION.parse(java.util.Map.of()));
        assertThat(configs.minInsyncReplicas(fixture.image(), "plain")).isEqualTo(3);
        assertThat(configs.minInsyncReplicas(fixture.image(), "orders")).isEqualTo(2);
    }

    @Test
    void theClustersLeastIsrCannotBeRemovedWhileTheElrCountsOnIt() {
        assertThat(alter(ConfigResource.brokerDefault(), DELETE, "min.insync.replicas", null))
                .isEqualTo(ErrorCode.INVALID_CONFIG);
    }

    @Test
    void sameLeastIsrEndsTheElrForTheClusterButNotForATopic() {
        alter(ConfigResource.brokerDefault(), SET, "min.insync.replicas", "2");
        fixture.loseAllBut(2);

        alter(ORDERS, SET, "min.insync.replicas", "2");
        assertThat(fixture.partition("orders").elr()).hasSize(1);
        alter(ConfigResource.brokerDefault(), SET, "min.insync.replicas", "2");
        assertThat(fixture.partition("orders").elr()).isEmpty();
    }

    @Test
    void anotherLeastIsrEndsTheElrThatTheOldOneMade() {
        fixture.loseAllBut(2);
        assertThat(fixture.partition("orders").isr()).containsExactly(2);
        assertThat(fixture.partition("orders").elr()).hasSize(1);

        alter(ORDERS, SET, "min.insync.replicas", "3");

        assertThat(fixture.partition("orders").elr()).isEmpty();
        assertThat(fixture.partition("orders").isr()).containsExactly(2);
    }

    @Test
    void allowedUncleanElectionTakesPlaceAtTheNextInterval() {
        fixture.setConfig(ORDERS, "min.insync.replicas", "1");
        fixture.loseAllBut(2, 3);
        fixture.proposeIsr("orders", 2, List.of(2));
        fixture.loseAllBut(3);
        assertThat(fixture.partition("orders").hasLeader()).isFalse();

        alter(ORDERS, SET, "unclean.leader.election.enable", "true");
        fixture.append(fixture.controller.balanceLeaders(fixture.nowMs));
        assertThat(fixture.partition("orders").hasLeader()).isFalse();
        fixture.append(fixture.controller.balanceLeaders(fixture.nowMs + 300_000));

        assertThat(fixture.partition("orders").leader()).isEqualTo(3);
        assertThat(fixture.partition("orders").leaderRecoveryState()).isEqualTo((byte) 1);
    }

    @Test
    void theRatesOfReplicationAreToldWhereTheyAreSet() {
        ConfigResource broker = ConfigResource.broker(1001);
        assertThat(alter(broker, SET, "leader.replication.throttled.rate", "many"))
                .isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(alter(broker, SET, "leader.replication.throttled.rate", "1024"))
                .isEqualTo(ErrorCode.NONE);

        EffectiveConfigs configs = new EffectiveConfigs(1001, BrokerConfigs.DEFINITION.parse(Map.of()));

        assertThat(configs.node(fixture.image()))
                .filteredOn(entry -> entry.key().name().endsWith(".replication.throttled.rate"))
                .extracting(ConfigEntry::value)
                .containsExactly("1024");
    }

    /** As in Kafka: internal configs are for its own tests and tuning, so users do not see them by default. */
    @Test
    void internalConfigsShowOnlyWhereTheyAreSet() {
        EffectiveConfigs configs = new EffectiveConfigs(
                1001, BrokerConfigs.DEFINITION.parse(Map.of("internal.metadata.delete.delay.millis", "5")));

        assertThat(configs.topic(Map.of(), fixture.image()))
                .extracting(entry -> entry.key().name())
                .contains("segment.bytes")
                .doesNotContain("internal.segment.bytes");
        assertThat(configs.topic(Map.of("internal.segment.bytes", "1000"), fixture.image()))
                .filteredOn(entry -> entry.key().isInternal())
                .extracting(ConfigEntry::value)
                .containsExactly("1000");
        assertThat(configs.node(fixture.image()))
                .filteredOn(entry -> entry.key().isInternal())
                .extracting(ConfigEntry::value)
                .containsExactly("5");
    }

    /** As in Kafka, which hides the values of configs that it does not define: they may be passwords. */
    @Test
    void configsWithoutADefinitionShowWhereTheyAreSet() {
        EffectiveConfigs configs = new EffectiveConfigs(
                1001,
                BrokerConfigs.DEFINITION.parse(Map.of(
                        "super.users", "User:admin",
                        "no.such.config", "5",
                        "listener.name.external.max.connections", "500",
                        "listener.name.external.plain.sasl.jaas.config", "secret")));

        assertThat(configs.node(fixture.image()))
                .filteredOn(entry -> entry.key().name().matches("(super|allow|no|listener\\.name)\\..*"))
                .extracting(entry -> entry.key().name() + " " + entry.key().type())
                .containsExactly(
                        "listener.name.external.max.connections INT",
                        "listener.name.external.plain.sasl.jaas.config PASSWORD",
                        "no.such.config UNKNOWN",
                        "super.users UNKNOWN");
    }

    @Test
    void topicConfigHasTheDefaultThatTheBrokersValueReplaces() {
        alter(ConfigResource.brokerDefault(), SET, "log.retention.ms", "5");

        EffectiveConfigs configs = new EffectiveConfigs(1001, BrokerConfigs.DEFINITION.parse(Map.of()));

        assertThat(configs.topic(Map.of(), fixture.image()))
                .filteredOn(entry -> entry.key().name().equals("retention.ms"))
                .flatExtracting(ConfigEntry::synonyms)
                .extracting(synonym -> synonym.name() + "=" + synonym.value())
                .containsExactly("log.retention.ms=5", "log.retention.hours=168");
    }
}
