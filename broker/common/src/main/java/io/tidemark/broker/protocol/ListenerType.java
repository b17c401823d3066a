package io.tidemark.broker.protocol;

import java.util.List;

/** The two kinds of listeners, which serve different APIs. */
@org.jetbrains.annotations.ApiStatus.Internal
public enum ListenerType {
    /** Serves clients and other brokers. */
    BROKER,
    /** Serves the nodes of the cluster, for the metadata quorum. */
    CONTROLLER;

    /** Returns the types whose ordinals are the set bits of a mask. */
    static List<ListenerType> ofMask(int mask) {
        return switch (mask) {
            case 0 -> List.of();
            case 1 -> List.of(BROKER);
            case 2 -> List.of(CONTROLLER);
            default -> List.of(BROKER, CONTROLLER);
        };
    }
}
