package io.tidemark.internal.nodes.journal;

import io.tidemark.internal.support.names.KnownNames;
import io.tidemark.state.ClientConnections;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Counts the connections of clients by their {@code client.id}. Thread-safe. */
public final class ConnectionBook {
    static final int MOST_CLIENTS = 10_000;

    /** The open connections by node, each with the client's id. */
    private final Map<Integer, List<String>> open = new TreeMap<>();

    private final Map<String, Long> opened = new TreeMap<>();
    private boolean lacksClients;

    synchronized void onOpen(int nodeId, String clientId) {
        open.computeIfAbsent(nodeId, id -> new ArrayList<>()).add(clientId);
        count(clientId);
    }

    private void count(String clientId) {
        if (opened.size() < MOST_CLIENTS || opened.containsKey(clientId)) {
            opened.merge(clientId, 1L, Long::sum);
        } else {
            lacksClients = true;
        }
    }

    synchronized void onClose(int nodeId, String clientId) {
        List<String> ofNode = open.get(nodeId);
        if (ofNode != null) {
            ofNode.remove(clientId);
        }
    }

    synchronized void closeAll(int nodeId) {
        open.remove(nodeId);
    }

    synchronized void forgetClosed() {
        opened.clear();
        lacksClients = false;
        open.values().forEach(clientIds -> clientIds.forEach(this::count));
    }

    synchronized SortedSet<String> connectedClients() {
        SortedSet<String> connected = new TreeSet<>();
        open.values().forEach(connected::addAll);
        return connected;
    }

    public synchronized int openAt(int nodeId) {
        return open.getOrDefault(nodeId, List.of()).size();
    }

    /**
     * Returns the connections of a client, or of all clients with the same beginning if the id ends with {@code *}.
     *
     * @param livingNodeIds the nodes that can have open connections; one that is killed does not report their end
     */
    public synchronized ClientConnections of(String clientId, Collection<Integer> livingNodeIds) {
        Predicate<String> matches = clientId.endsWith("*")
                ? id -> id.regionMatches(0, clientId, 0, clientId.length() - 1)
                : clientId::equals;
        if (lacksClients && !opened.containsKey(clientId)) {
            throw new IllegalStateException(
                    "The connections of [" + clientId + "] were not all counted: more than " + MOST_CLIENTS
                            + " client ids have connected. Give the clients one client.id, or reset the cluster");
        }
        long all = opened.entrySet().stream()
                .filter(entry -> matches.test(entry.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        if (all == 0) {
            throw new IllegalArgumentException("No client with the id [" + clientId + "] has connected. "
                    + new KnownNames("clients", List.copyOf(opened.keySet())).insteadOf(clientId));
        }
        return new ClientConnections(
                livingNodeIds.stream()
                        .flatMap(id -> open.getOrDefault(id, List.of()).stream())
                        .filter(matches)
                        .count(),
                all);
    }
}
