package io.tidemark.broker;

import io.tidemark.broker.config.ListenerSecurity;
import io.tidemark.broker.config.SecurityConfigs;
import io.tidemark.broker.network.LoginNetwork;
import io.tidemark.broker.network.PeerClients;
import io.tidemark.broker.security.sasl.PeerLogin;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.transport.Network;
import io.tidemark.broker.transport.NodeHost;
import io.tidemark.broker.transport.Peers;
import java.util.random.RandomGenerator;

/** Opens links from one node to the other nodes, on the listener that each role has for them and with its login. */
record NodePeers(BrokerConfig config, NodeHost host, Clock clock, RandomGenerator random) {
    /** Returns the access to brokers, for a node with the broker role. */
    Peers brokers() {
        return on(config.interBrokerListenerName(), SecurityConfigs.SASL_MECHANISM_INTER_BROKER_PROTOCOL);
    }

    Peers controllers() {
        return on(config.controllerListenerNames().getFirst(), SecurityConfigs.SASL_MECHANISM_CONTROLLER_PROTOCOL);
    }

    private Peers on(String listener, String mechanismConfig) {
        ListenerSecurity security = config.securityOf(listener);
        Network network = host.network();
        if (security.protocol().hasLogin()) {
            PeerLogin login = PeerLogin.of(
                    security,
                    config.values().stringValue(mechanismConfig),
                    mechanismConfig,
                    () -> clock.wallTimeMs() - clock.pushedMs(),
                    random);
            network = new LoginNetwork(config.nodeId(), network, login, clock);
        }
        return new PeerClients(config.nodeId(), listener, security.protocol(), network, host.loop(), clock);
    }
}
