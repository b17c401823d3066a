package io.tidemark.broker.config;

import io.tidemark.broker.config.ConfigEffect.None;
import io.tidemark.broker.config.ConfigEffect.Refused;

/**
 * The reasons why configs have no effect or are refused. Configs with the same reason share a row in the tables of
 * {@code samples/docs/settings.md}.
 */
final class MissingFeatures {
    static final None THREAD_POOLS = new None("a node runs on one event loop instead of thread pools");
    static final None METRICS = new None("Cluster.metrics() returns current values, and no reporter is loaded");
    static final None KERBEROS = new None("GSSAPI is not supported, and a listener that enables it is refused");
    static final None TOKEN_CLIENTS = new None("nodes request no OAuth tokens");
    static final None SECURITY_PROVIDERS = new None("the JDK's default security providers are used");
    static final None REMOTE_CALLS =
            new None("a broker makes one call to remote storage at a time, without a cache or a quota");
    static final None REMOTE_RETRIES =
            new None("a failed copy or deletion is repeated after remote.log.manager.task.interval.ms");
    static final None REMOTE_WAIT = new None("a fetch waits for remote records as long as for local ones");
    static final None REMOTE_METADATA =
            new None("brokers themselves use __remote_log_metadata, on the listener between brokers");
    static final None DEAD_LETTER_CLASSES =
            new None("records always go to the topic in the group's errors.deadletterqueue.topic.name");
    static final None SHARE_PERSISTERS = new None("the state of share groups is always in __share_group_state");
    static final None WARMUP_TASKS = new None("streams groups assign no warm-up tasks, like those of Apache Kafka 4.4");
    static final None COORDINATOR_BATCHES =
            new None("coordinators and controllers write each change immediately and uncompressed");
    static final None PURGATORIES = new None("completed requests are removed immediately, so no purge is needed");
    static final None FETCHER_BUFFERS = new None("links between brokers use the system's default receive buffer");

    static final Refused SECURITY_CLASSES = new Refused(
            "custom classes are not loaded", "remove it; logins and certificates are checked as by default");
    static final Refused TASK_ASSIGNORS =
            new Refused("custom classes are not loaded", "remove it; streams groups use the assignor sticky");
    static final Refused TOPOLOGY_PLUGIN = new Refused(
            "custom classes are not loaded", "remove it; Admin.describeStreamsGroups returns the topology without it");
    static final Refused QUOTA_CALLBACK =
            new Refused("custom classes are not loaded", "remove it, and set quotas with Admin.alterClientQuotas");
    static final Refused REMOTE_METADATA_CLASS =
            new Refused("custom classes are not loaded", "remove it; the metadata is in __remote_log_metadata");
    static final Refused CONFIG_PROVIDERS =
            new Refused("values are taken as they are written", "write the values themselves in place of ${...}");

    private MissingFeatures() {}
}
