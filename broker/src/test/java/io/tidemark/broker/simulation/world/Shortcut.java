package io.tidemark.broker.simulation.world;

import io.tidemark.broker.config.BrokerConfigs;
import java.util.Map;

/** Something that happens sooner with the defaults of the fixture than in Apache Kafka. A run reports those it has seen. */
public enum Shortcut {
    /** A new quorum of several voters has a leader before the first election timeout. */
    EARLY_ELECTION(BrokerConfigs.CONTROLLER_QUORUM_EARLY_ELECTION_ENABLE, "false"),

    /** A crashed broker is fenced before its session ends. */
    BROKER_FENCED(BrokerConfigs.CRASH_NOTICE_ENABLE, "false"),

    /** A crashed active controller is replaced before the fetch timeout. */
    CONTROLLER_REPLACED(BrokerConfigs.CRASH_NOTICE_ENABLE, "false"),

    /** A crashed member is removed from its group before its session ends. */
    MEMBER_REMOVED(BrokerConfigs.GROUP_DISCONNECT_TIMEOUT_MS, "0"),

    /** The next request on a link ends the wait of a Fetch. */
    FETCH_ANSWERED(BrokerConfigs.FETCH_EARLY_RESPONSE_ENABLE, "false"),

    /** The next request on a link ends the wait of a ShareFetch. */
    SHARE_FETCH_ANSWERED(BrokerConfigs.FETCH_EARLY_RESPONSE_ENABLE, "false");

    private final String config;
    private final String off;

    Shortcut(String config, String off) {
        this.config = config;
        this.off = off;
    }

    /** Returns the config that turns this shortcut off. */
    public Map<String, String> turnedOff() {
        return Map.of(config, off);
    }
}
