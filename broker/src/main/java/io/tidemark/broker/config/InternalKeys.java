package io.tidemark.broker.config;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The names of the configs that are described only if they are set. */
final class InternalKeys {
    /** The configs that Kafka's broker does not define: its authorizer or its tools read them. */
    static final SortedSet<String> UNDEFINED_IN_KAFKA = Collections.unmodifiableSortedSet(
            new TreeSet<>(List.of("allow.everyone.if.no.acl.found", "cluster.features", "cluster.id", "super.users")));

    /** The configs that Kafka marks as internal, and those that only this broker has. */
    static final SortedSet<String> NAMES = Collections.unmodifiableSortedSet(new TreeSet<>(List.of(
            "consumer.assignor.offload.enable",
            "controller.performance.always.log.threshold.ms",
            "controller.performance.sample.period.ms",
            "group.consumer.assignor.offload.enable",
            "group.consumer.regex.refresh.interval.ms",
            "group.share.assignor.offload.enable",
            "group.share.initialize.retry.interval.ms",
            "group.share.dlq.manager.class.name",
            "group.share.persister.class.name",
            "group.streams.acceptable.recovery.lag",
            "group.streams.assignor.offload.enable",
            "group.streams.max.warmup.replicas",
            "group.streams.min.task.offset.interval.ms",
            "group.streams.num.warmup.replicas",
            "group.streams.task.offset.interval.ms",
            "internal.metadata.delete.delay.millis",
            "internal.metadata.log.segment.bytes",
            "internal.metadata.max.batch.size.in.bytes",
            "internal.segment.bytes",
            "log.initial.task.delay.ms",
            "producer.id.expiration.check.interval.ms",
            "remote.log.index.file.cache.ttl.ms",
            "remote.log.manager.task.retry.backoff.max.ms",
            "remote.log.manager.task.retry.backoff.ms",
            "remote.log.manager.task.retry.jitter",
            "server.max.startup.time.ms",
            "share.assignor.offload.enable",
            "share.coordinator.cold.partition.snapshot.interval.ms",
            "share.coordinator.state.topic.prune.interval.ms",
            "streams.acceptable.recovery.lag",
            "streams.assignor.offload.enable",
            "streams.num.warmup.replicas",
            "streams.task.offset.interval.ms",
            "tidemark.controller.quorum.early.election.enable",
            "tidemark.crash.notice.enable",
            "tidemark.fetch.early.response.enable",
            "tidemark.group.disconnect.timeout.ms",
            "tidemark.isr.early.join.enable",
            "tidemark.kafka.release",
            "tidemark.kafka3.topic.configs.enable",
            "tidemark.log.eager.files.max.partitions",
            "tidemark.log.segment.bytes",
            "tidemark.share.auto.offset.reset",
            "unclean.leader.election.interval.ms",
            "unstable.api.versions.enable",
            "unstable.feature.versions.enable")));

    private InternalKeys() {}
}
