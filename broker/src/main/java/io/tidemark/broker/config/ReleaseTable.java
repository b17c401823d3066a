package io.tidemark.broker.config;

import java.util.List;
import java.util.stream.Stream;

/** How the configs of older releases differ from those of Kafka 4.4. {@code .ci/releases} compares this with their jars. */
final class ReleaseTable {
    /** Each row has a kind of resource, releases, facts, a colon and names. {@link ReleaseConfigs} reads the facts. */
    private static final String TEXT = """
            # Configs of later releases
            broker 3.3 absent: metadata.log.max.snapshot.interval.ms producer.id.*
            broker 3.3-3.4 absent: group.consumer.* group.coordinator.threads server.max.startup.time.ms
                unstable.api.versions.enable
            broker 3.3-3.5 absent: log.local.* log.message.timestamp.after.max.ms log.message.timestamp.before.max.ms
                remote.log.metadata.custom.metadata.max.bytes transaction.partition.verification.enable
            broker 3.3-3.6 absent: group.coordinator.rebalance.protocols ssl.allow.* telemetry.max.bytes
            broker 3.3-3.7 absent: compression.gzip.level compression.lz4.level compression.zstd.level
                controller.quorum.bootstrap.servers group.consumer.migration.policy group.coordinator.append.linger.ms
                log.dir.failure.timeout.ms log.initial.task.delay.ms max.request.partition.size.limit
                remote.fetch.max.wait.ms remote.log.manager.copier.thread.pool.size remote.log.manager.copy.*
                remote.log.manager.expiration.thread.pool.size remote.log.manager.fetch.*
                unstable.feature.versions.enable
            broker 3.3-3.8 absent: group.share.* unclean.leader.election.interval.ms
            broker 3.3-3.9 absent: add.* controller.performance.* group.share.persister.class.name
                remote.list.offsets.request.timeout.ms share.*
            broker 3.3-4.0 absent: group.consumer.regex.refresh.interval.ms group.share.assignors
                group.share.max.share.sessions group.streams.* internal.* sasl.oauthbearer.assertion.*
                sasl.oauthbearer.client.* sasl.oauthbearer.jwt.* sasl.oauthbearer.scope
                share.coordinator.cold.partition.snapshot.interval.ms transaction.two.phase.commit.enable
            broker 3.3-4.1 absent: config.providers controller.quorum.auto.join.enable
                group.share.initialize.retry.interval.ms group.streams.initial.rebalance.delay.ms
                remote.log.manager.follower.thread.pool.size
            broker 3.3-4.2 absent: controller.quorum.fetch.max.bytes controller.quorum.fetch.snapshot.max.bytes
                cordoned.log.dirs follower.fetch.last.tiered.offset.enable group.consumer.assignment.interval.ms
                group.consumer.max.assignment.interval.ms group.consumer.min.assignment.interval.ms
                group.coordinator.background.threads group.coordinator.cached.buffer.max.bytes
                group.share.assignment.interval.ms group.share.max.assignment.interval.ms
                group.share.max.delivery.count.limit group.share.max.partition.max.record.locks
                group.share.min.assignment.interval.ms group.share.min.delivery.count.limit
                group.share.min.partition.max.record.locks group.streams.assignment.interval.ms
                group.streams.max.assignment.interval.ms group.streams.min.assignment.interval.ms
                remote.log.index.file.cache.ttl.ms share.coordinator.cached.buffer.max.bytes
            broker 3.3-4.3 absent: errors.* group.consumer.assignor.offload.enable group.share.assignor.offload.enable
                group.share.dlq.manager.class.name group.streams.acceptable.recovery.lag
                group.streams.assignor.offload.enable group.streams.assignors group.streams.max.warmup.replicas
                group.streams.min.task.offset.interval.ms group.streams.num.warmup.replicas
                group.streams.rack.aware.assignment.tags group.streams.task.offset.interval.ms
                group.streams.topology.description.plugin.class log.remote.* max.decompressed.message.bytes
                sasl.oauthbearer.allow.*
            group 3.3-3.9 absent: *
            group 3.3-4.0 absent: share.isolation.level streams.*
            group 3.3-4.1 absent: streams.initial.rebalance.delay.ms
            group 3.3-4.2 absent: consumer.assignment.interval.ms share.assignment.interval.ms
                share.delivery.count.limit share.partition.max.record.locks share.renew.acknowledge.enable
                streams.assignment.interval.ms
            group 3.3-4.3 absent: consumer.assignor.offload.enable errors.* share.assignor.offload.enable
                streams.acceptable.recovery.lag streams.assignor.* streams.num.warmup.replicas
                streams.rack.aware.assignment.tags streams.task.offset.interval.ms
            topic 3.3-3.5 absent: message.timestamp.after.max.ms message.timestamp.before.max.ms
            topic 3.3-3.7 absent: compression.gzip.level compression.lz4.level compression.zstd.level
            topic 3.3-3.8 absent: remote.log.*
            topic 3.3-4.3 absent: errors.deadletterqueue.group.enable max.decompressed.message.bytes remote.copy.*
            # Configs that were described only if they were set
            broker 3.3-3.5 internal: remote.log.*
            broker 3.3-3.6 internal: remote.log.index.file.cache.total.size.bytes
            broker 3.5-3.6 internal: group.consumer.* group.coordinator.threads
            broker 3.8 internal: controller.quorum.bootstrap.servers remote.log.manager.copier.thread.pool.size
                remote.log.manager.expiration.thread.pool.size
            broker 3.9 internal: group.consumer.migration.policy
            topic 3.3-3.5 internal: local.retention.bytes local.retention.ms remote.storage.enable
            # Other defaults and bounds. The default of an absent config is how the release behaves
            broker 3.3 default=-1: metadata.max.retention.bytes
            broker 3.3-3.9 default=: metric.reporters
            broker 3.3-3.9 default=1: num.recovery.threads.per.data.dir
            broker 3.3-3.9 default=9223372036854775807: log.message.timestamp.after.max.ms
            broker 3.3-3.9 range=14..: log.segment.bytes
            broker 3.3-4.1 no-default: sasl.oauthbearer.expected.audience
            broker 3.3-4.2 default=0: group.consumer.assignment.interval.ms group.share.assignment.interval.ms
                group.streams.assignment.interval.ms
            broker 3.3-4.3 default=true: sasl.oauthbearer.allow.unverified.*
            broker 3.6-3.9 default=10: remote.log.manager.thread.pool.size
            broker 3.7 protocols=consumer,classic: group.coordinator.rebalance.protocols
            broker 3.7-3.9 default=1: group.coordinator.threads
            broker 3.7-3.9 default=classic: group.coordinator.rebalance.protocols
            broker 3.7-3.9
                default=org.apache.kafka.coordinator.group.assignor.UniformAssignor,org.apache.kafka.coordinator.group.assignor.RangeAssignor:
                group.consumer.assignors
            broker 3.8 protocols=consumer,classic,unknown: group.coordinator.rebalance.protocols
            broker 3.8-3.9 default=10: group.coordinator.append.linger.ms
            broker 3.8-3.9 default=disabled: group.consumer.migration.policy
            broker 3.8-4.1 range=0..: group.coordinator.append.linger.ms
            broker 3.9 default=-1: remote.log.manager.copier.thread.pool.size
                remote.log.manager.expiration.thread.pool.size
            broker 3.9 count-or-none: remote.log.manager.copier.thread.pool.size
                remote.log.manager.expiration.thread.pool.size
            broker 3.9 range=10..1000: group.share.max.size
            broker 3.9 range=1000..60000: group.share.record.lock.duration.ms
            broker 3.9 protocols=consumer,classic,share,unknown: group.coordinator.rebalance.protocols
            broker 3.9-4.0 default=200: group.share.partition.max.record.locks
            broker 4.0 default=10: share.coordinator.append.linger.ms
            broker 4.0 default=classic,consumer: group.coordinator.rebalance.protocols
            broker 4.0 protocols=consumer,classic,share: group.coordinator.rebalance.protocols
            broker 4.0-4.1 default=5: group.coordinator.append.linger.ms
            broker 4.0-4.1 range=0..: share.coordinator.append.linger.ms
            broker 4.0-4.2 range=0..: share.coordinator.snapshot.update.records.per.snapshot
            broker 4.1 default=5: share.coordinator.append.linger.ms
            topic 3.3-3.9 default=9223372036854775807: message.timestamp.after.max.ms
            topic 3.3-4.0 range=14..: segment.bytes
            # Configs that Kafka has dropped
            broker 3.3 type=STRING version default=3.3-IV3: inter.broker.protocol.version
            broker 3.3-3.9 type=BOOLEAN default=false: zookeeper.set.acl zookeeper.ssl.client.enable
                zookeeper.ssl.crl.enable zookeeper.ssl.ocsp.enable
            broker 3.3-3.9 type=BOOLEAN default=true: broker.id.generation.enable log.message.downconversion.enable
            broker 3.3-3.9 type=INT: zookeeper.connection.timeout.ms
            broker 3.3-3.9 type=INT default=10: leader.imbalance.per.broker.percentage
            broker 3.3-3.9 type=INT default=18000: zookeeper.session.timeout.ms
            broker 3.3-3.9 type=INT default=3: controlled.shutdown.max.retries
            broker 3.3-3.9 type=INT range=0.. default=1000: reserved.broker.max.id
            broker 3.3-3.9 type=INT range=1.. default=10: zookeeper.max.in.flight.requests
            broker 3.3-3.9 type=INT range=1024.. default=4096: password.encoder.iterations
            broker 3.3-3.9 type=INT range=8.. default=128: password.encoder.key.length
            broker 3.3-3.9 type=LIST: zookeeper.ssl.cipher.suites zookeeper.ssl.enabled.protocols
            broker 3.3-3.9 type=LONG default=5000: controlled.shutdown.retry.backoff.ms
            broker 3.3-3.9 type=LONG range=0.. default=9223372036854775807: log.message.timestamp.difference.max.ms
            broker 3.3-3.9 type=PASSWORD: delegation.token.master.key password.encoder.old.secret
                password.encoder.secret zookeeper.ssl.keystore.password zookeeper.ssl.truststore.password
            broker 3.3-3.9 type=SHORT default=-1: offsets.commit.required.acks
            broker 3.3-3.9 type=STRING: control.plane.listener.name password.encoder.keyfactory.algorithm
                zookeeper.clientCnxnSocket zookeeper.connect zookeeper.ssl.keystore.location zookeeper.ssl.keystore.type
                zookeeper.ssl.truststore.location zookeeper.ssl.truststore.type
            broker 3.3-3.9 type=STRING default=AES/CBC/PKCS5Padding: password.encoder.cipher.algorithm
            broker 3.3-3.9 type=STRING default=HTTPS: zookeeper.ssl.endpoint.identification.algorithm
            broker 3.3-3.9 type=STRING default=TLSv1.2: zookeeper.ssl.protocol
            broker 3.3-3.9 type=STRING version default=3.0-IV1: log.message.format.version
            broker 3.3-4.0 type=INT range=12.. default=8388608 internal: metadata.log.segment.min.bytes
            broker 3.4 type=STRING version default=3.4-IV0: inter.broker.protocol.version
            broker 3.4-3.9 type=BOOLEAN default=false: zookeeper.metadata.migration.enable
            broker 3.4-3.9 type=BOOLEAN default=true: auto.include.jmx.reporter
            broker 3.5 type=STRING version default=3.5-IV2: inter.broker.protocol.version
            broker 3.5-3.9 type=BOOLEAN default=false internal: group.coordinator.new.enable
            broker 3.6 type=STRING version default=3.6-IV2: inter.broker.protocol.version
            broker 3.6-3.9 type=INT range=1.. default=200 internal: zookeeper.metadata.migration.min.batch.size
            broker 3.7 type=BOOLEAN default=false internal: unstable.metadata.versions.enable
            broker 3.7 type=STRING version default=3.7-IV4: inter.broker.protocol.version
            broker 3.7-3.9 type=BOOLEAN default=false: eligible.leader.replicas.enable
            broker 3.8 type=STRING version default=3.8-IV0: inter.broker.protocol.version
            broker 3.9 type=BOOLEAN default=false: alter.config.policy.kraft.compatibility.enable
            broker 3.9 type=STRING version default=3.9-IV0: inter.broker.protocol.version
            broker 3.9-4.0 type=SHORT range=1..100 default=10: group.share.max.groups
            broker 3.9-4.2 type=BOOLEAN default=false internal: group.share.enable
            broker 4.0 type=BOOLEAN default=true internal: group.coordinator.new.enable
            broker 4.0 type=INT default=2147483647 internal: share.fetch.max.fetch.records
            broker 4.1-4.2 type=INT default=8388608 internal: internal.metadata.max.fetch.size.in.bytes
            topic 3.3-3.9 type=BOOLEAN default=true: message.downconversion.enable
            topic 3.3-3.9 type=LONG range=0.. default=9223372036854775807: message.timestamp.difference.max.ms
            topic 3.3-3.9 type=STRING version default=3.0-IV1: message.format.version
            """;

    private static final List<Row> ROWS = Stream.of(TEXT.split("\n(?! )", -1))
            .filter(text -> !text.isEmpty() && !text.startsWith("#"))
            .map(Row::parse)
            .toList();

    private ReleaseTable() {}

    static List<Row> rows(String kind, String release) {
        return ROWS.stream()
                .filter(row ->
                        row.kind.equals(kind) && row.first.compareTo(release) <= 0 && row.last.compareTo(release) >= 0)
                .toList();
    }

    /** @param names names of configs, or prefixes that end with {@code *} */
    record Row(String kind, String first, String last, List<String> facts, List<String> names) {
        private static Row parse(String text) {
            String[] halves = text.split(":\\s+", 2);
            List<String> head = List.of(halves[0].split("\\s+", -1));
            String[] releases = head.get(1).split("-", -1);
            return new Row(
                    head.get(0),
                    releases[0],
                    releases[releases.length - 1],
                    head.subList(2, head.size()),
                    List.of(halves[1].split("\\s+", -1)));
        }
    }
}
