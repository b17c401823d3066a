package io.tidemark.chaos.exactlyonce;

import io.tidemark.Cluster;
import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One instance of the application from its start to its end, with the gateway through which it reaches the cluster. */
record Life(int instance, Pipeline pipeline, Gateway gateway, Gateways gateways) {
    private static final Logger LOG = LoggerFactory.getLogger(Life.class);

    /** The topics and the group for {@link Pipeline.Instance}. */
    record Work(String input, String output, String group) {
        static final Work UNKNOWN = new Work("", "", "");
    }

    /** Creates an instance, not started yet, with a new gateway. */
    static Life open(Cluster cluster, Gateways gateways, int instance, Work work, Pipeline.Factory factory) {
        Gateway gateway = gateways.open(instance);
        Pipeline pipeline = gateway.threads()
                .call(() -> factory.create(
                        instance(cluster, gateway.bootstrapServers(), instance, work, gateway::addressOf)));
        if (!pipeline.isProcess()) {
            gateway.failRequestsAtCut();
        }
        return new Life(instance, pipeline, gateway, gateways);
    }

    static Pipeline.Instance instance(
            Cluster cluster, String bootstrapServers, int number, Work work, RoutedConfig.Routes routes) {
        Map<String, String> clientConfig = new TreeMap<>(cluster.clientConfig());
        clientConfig.put("bootstrap.servers", bootstrapServers);
        return new Pipeline.Instance(
                number,
                bootstrapServers,
                work.input(),
                work.output(),
                work.group(),
                new RoutedConfig(clientConfig, routes));
    }

    void start() {
        gateway.threads().call(() -> {
            pipeline.start();
            return "";
        });
    }

    /** Cuts the connections of the instance, if this has not happened yet. */
    void cut() {
        gateways.call(() -> {
            gateway.cut();
            return "";
        });
    }

    void expireClosedMembers() {
        gateways.call(() -> {
            gateway.expireClosedMembers();
            return "";
        });
    }

    boolean isCut() {
        return gateways.call(gateway::isCut);
    }

    /**
     * Ends an instance as a crash does: nothing that it does from now on reaches the cluster.
     *
     * @param kill ends the process, or closes the application in this JVM
     * @param onDead called when the instance can do nothing more, before its sessions end
     */
    void finishKill(Runnable kill, Duration patience, Runnable onDead) {
        cut();
        if (pipeline.isProcess()) {
            end("kill", kill, patience);
        }
        onDead.run();
        gateways.call(gateway::endSessions);
        if (!pipeline.isProcess()) {
            end("kill", kill, patience);
        }
    }

    /** Calls a method that ends the application, and fails if it does not return in time. */
    void end(String how, Runnable call, Duration patience) {
        Ending ending = new Ending(how, instance, () -> {
            try {
                call.run();
            } catch (RuntimeException e) {
                // A killed application may rethrow the errors with which its gateway answers.
                if (pipeline.isProcess() || !isCut()) {
                    throw e;
                }
                LOG.debug("The killed instance {} failed to close", instance, e);
            }
        });
        if (!ending.isOverWithin(patience)) {
            throw ending.timeout(patience);
        }
    }
}
