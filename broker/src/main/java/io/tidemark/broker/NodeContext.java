package io.tidemark.broker;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.doors.NodeDoors;
import io.tidemark.broker.quorum.QuorumSettings;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.transport.Peers;
import java.util.random.RandomGenerator;

/**
 * The objects that both roles of a node use.
 *
 * @param config the node's configuration
 * @param quorum the settings for the metadata quorum
 * @param environment the node's clock and disk
 * @param host the node's loop and network
 * @param peers opens links to other nodes
 * @param random the node's source of randomness
 * @param directories the node's formatted folders
 * @param plugins the node's policies and assignors
 */
record NodeContext(
        BrokerConfig config,
        QuorumSettings quorum,
        BrokerEnvironment environment,
        NodeHost host,
        NodePeers peers,
        RandomGenerator random,
        NodeDirectories directories,
        NodePlugins plugins) {
    Clock clock() {
        return environment.clock();
    }

    /** Returns the milliseconds since some fixed moment, without the time in which this node was stalled. */
    long runningTimeMs() {
        return environment.stalls().runningTimeMs(clock(), config.nodeId());
    }

    Loop loop() {
        return host.loop();
    }

    /** Returns the node's doors, with links to brokers. */
    NodeDoors towardsBrokers() {
        return doors(peers.brokers());
    }

    /** Returns the node's doors, with links to controllers. */
    NodeDoors towardsControllers() {
        return doors(peers.controllers());
    }

    private NodeDoors doors(Peers links) {
        return new NodeDoors(clock(), environment.stalls(), loop(), links, disk());
    }

    Disk disk() {
        return environment.disk(config.nodeId());
    }

    ConfigValues values() {
        return config.values();
    }
}
