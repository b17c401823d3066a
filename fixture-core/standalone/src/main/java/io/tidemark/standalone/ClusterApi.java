package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterNode;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonObject;
import io.tidemark.chaos.Chaos;
import io.tidemark.internal.explain.livepage.FaultList;
import io.tidemark.state.ClientConnections;
import io.tidemark.state.PartitionState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Executes requests to the cluster. They return when their effect is complete, as the methods of {@link Cluster} do.
 * Thread-safe.
 */
final class ClusterApi {
    private static final String GET = "GET";
    private static final String POST = "POST";
    private static final String REQUESTS = "GET /, GET /brokers/{id}, POST /brokers/{id}/{action},"
            + " GET /clients/{user}, GET /controllers/{id}, POST /controllers/{id}/{action}, GET /partitions/{topic}/{partition},"
            + " GET /groups, GET /groups/{id}, GET /transactions, GET /transactions/{id}, GET /connections/{clientId},"
            + " POST /clock/advance?ms={ms}, POST /heal, POST /reset,"
            + " GET /bootstrap, GET /faults, POST /faults, GET /faults/{id}, POST /faults/{id}/heal";

    private final Cluster cluster;
    private final String clientListener;
    private final InjectedFaults faults;

    /** @param clientListener the listener of brokers whose addresses are returned; empty for the default one */
    ClusterApi(Cluster cluster, String clientListener) {
        this.cluster = cluster;
        this.clientListener = clientListener;
        this.faults = new InjectedFaults(cluster);
    }

    /**
     * Returns the answer, in a form that {@link JsonValue#of} converts.
     *
     * @throws RequestException if there is no such request, or if it is invalid
     * @throws IllegalStateException if the cluster is in the wrong state for it, for example if a node to kill is down
     */
    Object execute(Request request) {
        return switch (request.path().isEmpty() ? "" : request.path().getFirst()) {
            case "" -> {
                request.requireMethod(GET);
                yield state();
            }
            case "brokers" -> onNodes(request, "broker", cluster.brokers(), this::clientAddress);
            case "controllers" -> onNodes(request, "controller", cluster.controllers(), ClusterNode::address);
            case "partitions" -> onPartitions(request);
            case "groups" -> onGroups(request);
            case "transactions" -> onTransactions(request);
            case "connections" -> onConnections(request);
            case "clients" -> {
                request.requireMethod(GET);
                yield clientConfig(request);
            }
            case "bootstrap" -> {
                request.requireMethod(GET);
                if (request.path().size() > 1) {
                    throw unknown(request);
                }
                // Asking for the address is no fault, so there is nothing to close.
                yield Map.of("address", Chaos.on(cluster).bootstrapAddress());
            }
            case "faults" -> onFaults(request);
            case "clock", "heal", "reset" -> onCluster(request);
            default -> throw unknown(request);
        };
    }

    private Object onNodes(
            Request request, String role, List<ClusterNode> nodes, Function<ClusterNode, String> addresses) {
        int parts = request.path().size();
        if (parts > 3) {
            throw unknown(request);
        }
        request.requireMethod(parts == 3 ? POST : GET);
        if (parts == 1) {
            return ClusterJson.nodes(nodes, addresses);
        }
        int id = request.number(1, role + " id");
        ClusterNode node = nodes.stream()
                .filter(each -> each.id() == id)
                .findFirst()
                .orElseThrow(() -> RequestException.notFound("There is no " + role + " [" + id + "], only "
                        + nodes.stream().map(ClusterNode::id).toList()));
        if (parts == 3) {
            FaultList.of(cluster).track(() -> act(node, request));
        }
        return ClusterJson.node(node, addresses.apply(node));
    }

    private static void act(ClusterNode node, Request request) {
        String action = request.path().get(2);
        switch (action) {
            case "kill" -> node.kill();
            case "stop" -> node.stop();
            case "start" -> node.restart();
            case "pause" -> node.pause();
            case "resume" -> node.resume();
            default ->
                throw RequestException.notFound("The action in " + request.pathText() + " is [" + action
                        + "]; expected kill, stop, start, pause or resume. For other faults, POST their text to /faults,"
                        + " for example [isolate " + node.id() + "]");
        }
    }

    private Object onFaults(Request request) {
        int parts = request.path().size();
        if (parts == 1 && request.method().equals(POST)) {
            return faults.inject(request.text());
        }
        if (parts == 3 && request.path().get(2).equals("heal")) {
            request.requireMethod(POST);
            return faults.heal(request.number(1, "fault id"));
        }
        if (parts > 2) {
            throw unknown(request);
        }
        request.requireMethod(GET);
        return parts == 1 ? faults.list() : faults.get(request.number(1, "fault id"));
    }

    private Object onPartitions(Request request) {
        request.requireMethod(GET);
        int parts = request.path().size();
        if (parts == 1) {
            return partitions(cluster.snapshot().partitions());
        }
        if (parts > 3) {
            throw unknown(request);
        }
        String topic = request.path().get(1);
        int partition = parts == 3 ? request.number(2, "partition") : 0;
        try {
            return parts == 2
                    ? partitions(cluster.topic(topic).snapshot())
                    : ClusterJson.partition(cluster.partition(topic, partition).snapshot());
        } catch (IllegalArgumentException e) {
            throw RequestException.notFound(String.valueOf(e.getMessage()));
        }
    }

    private Object onTransactions(Request request) {
        request.requireMethod(GET);
        if (request.name().isEmpty()) {
            return cluster.transactionalIds();
        }
        return cluster.transaction(request.name())
                .snapshotIfPresent()
                .map(state -> ClusterJson.transaction(cluster, state))
                .orElseThrow(() -> RequestException.notFound("No running broker knows the transactional id ["
                        + request.name() + "], only " + cluster.transactionalIds()
                        + ". It needs a producer that has initialized it, and a coordinator that runs"));
    }

    private Object onGroups(Request request) {
        request.requireMethod(GET);
        try {
            return request.name().isEmpty() ? cluster.groupIds() : ClusterJson.group(cluster.group(request.name()));
        } catch (IllegalArgumentException e) {
            throw RequestException.notFound("No running broker knows the group [" + request.name() + "], only "
                    + cluster.groupIds() + ". A group needs a member or an offset, and a coordinator that runs");
        }
    }

    private Object onConnections(Request request) {
        request.requireMethod(GET);
        try {
            ClientConnections connections = cluster.connectionsOf(request.name());
            return JsonObject.EMPTY.with("open", connections.open()).with("opened", connections.opened());
        } catch (IllegalArgumentException e) {
            throw RequestException.notFound(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the settings of a client by Kafka's names, for the user in the request or for the first one. */
    private Object clientConfig(Request request) {
        if (request.path().size() > 2) {
            throw unknown(request);
        }
        try {
            return request.path().size() == 1
                    ? cluster.clientConfig()
                    : cluster.clientConfig(request.path().get(1));
        } catch (IllegalArgumentException e) {
            throw RequestException.notFound(String.valueOf(e.getMessage()));
        }
    }

    private static List<JsonValue> partitions(List<PartitionState> states) {
        return states.stream().map(ClusterJson::partition).toList();
    }

    private Object onCluster(Request request) {
        switch (String.join("/", request.path())) {
            case "heal" -> {
                request.requireMethod(POST);
                faults.healAll();
            }
            case "reset" -> {
                request.requireMethod(POST);
                faults.reset();
            }
            case "clock/advance" -> {
                request.requireMethod(POST);
                advanceClock(milliseconds(request));
                return Map.of("now", cluster.clock().now().toString());
            }
            default -> throw unknown(request);
        }
        return state();
    }

    private void advanceClock(long ms) {
        try {
            cluster.clock().advance(Duration.ofMillis(ms));
        } catch (IllegalArgumentException e) {
            throw RequestException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private JsonValue state() {
        return JsonObject.EMPTY
                .with("bootstrapServers", bootstrapServers())
                .with("clusterId", cluster.clusterId())
                .with("brokers", ClusterJson.nodes(cluster.brokers(), this::clientAddress))
                .with("controllers", ClusterJson.nodes(cluster.controllers(), ClusterNode::address));
    }

    /** Returns the address for clients. */
    String bootstrapServers() {
        return clientListener.isEmpty() ? cluster.bootstrapServers() : cluster.bootstrapServers(clientListener);
    }

    private String clientAddress(ClusterNode broker) {
        return clientListener.isEmpty() ? broker.address() : broker.address(clientListener);
    }

    private static long milliseconds(Request request) {
        String text = request.parameters().getOrDefault("ms", "");
        if (!text.matches("\\d{1,15}")) {
            throw RequestException.invalid("The parameter [ms] of " + request.pathText() + " is [" + text
                    + "]; expected the time in milliseconds, for example " + request.pathText() + "?ms=60000");
        }
        return Long.parseLong(text);
    }

    private static RequestException unknown(Request request) {
        return RequestException.notFound(
                "There is no request " + request.method() + " " + request.pathText() + ". There are: " + REQUESTS);
    }
}
