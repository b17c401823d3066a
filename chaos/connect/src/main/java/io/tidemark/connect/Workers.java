package io.tidemark.connect;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.internal.content.secrets.JsonStrings;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The processes of one group of workers, and the requests to whichever of them is available. Thread-safe. */
final class Workers {
    private static final Duration EVIDENCE_TIMEOUT = Duration.ofSeconds(5);

    private final WorkerSetup setup;
    private final Map<Integer, WorkerProcess> processes = new ConcurrentSkipListMap<>();

    /** A standalone worker forgets its connectors. In production, its command line has them at each start. */
    private final Map<String, String> standaloneConfigs = new ConcurrentSkipListMap<>();

    Workers(WorkerSetup setup) {
        this.setup = setup;
    }

    Cluster cluster() {
        return setup.cluster();
    }

    /** Starts a worker without waiting for it. */
    void launch(int number, Map<String, String> clientConfig, Map<String, String> addresses) {
        if (number > 0 && !setup.isDistributed()) {
            throw new IllegalArgumentException("Cannot start a second standalone worker; use distributed workers");
        }
        processes.put(number, setup.launch(number, clientConfig, addresses));
    }

    void awaitStart(int number) {
        get(number).awaitStart(Polling.TIMEOUT);
        standaloneConfigs.forEach((name, config) -> call("PUT", Rest.pathOf(name) + "/config", config));
    }

    WorkerProcess get(int number) {
        WorkerProcess process = processes.get(number);
        if (process == null) {
            throw new IllegalArgumentException(
                    "There is no Connect worker [" + number + "]; expected one of " + processes.keySet());
        }
        return process;
    }

    /** Kills a worker, if it was started. */
    void kill(int number) {
        Optional.ofNullable(processes.get(number)).ifPresent(WorkerProcess::kill);
    }

    /** Returns the number of the running worker with an id; -1 if there is none. */
    int numberOf(String workerId) {
        return processes.keySet().stream()
                .filter(number -> get(number).hasId(workerId))
                .findFirst()
                .orElse(-1);
    }

    private Optional<URI> availableUrl() {
        return processes.values().stream()
                .filter(WorkerProcess::isAvailable)
                .map(WorkerProcess::url)
                .findFirst();
    }

    URI url() {
        return availableUrl()
                .orElseThrow(() -> new IllegalStateException(
                        "No worker of Kafka Connect can answer. Heal its faults first.\n" + describeProcesses()));
    }

    RestResponse send(String method, String path, String body) {
        Map<String, String> settings = new HashMap<>();
        JsonStrings.forEach(body, settings::put);
        JsonStrings.forEach(body, setup::noteSecrets);
        notePasswords(settings);
        return Rest.send(url(), method, path, body, Polling.TIMEOUT);
    }

    /** Asks a worker which settings the connector declares as passwords (KIP-769), since their names need not tell. */
    private void notePasswords(Map<String, String> settings) {
        String plugin = settings.get("connector.class");
        if (plugin == null) {
            return;
        }
        RestResponse definitions = Rest.send(url(), "GET", Rest.pathOfPlugin(plugin) + "/config", "", Polling.TIMEOUT);
        // The request that follows reports an unknown class, or a worker that does not answer.
        if (definitions.isSuccess()) {
            definitions.json().elements().stream()
                    .filter(definition -> definition.path("type").text().equals("PASSWORD"))
                    .map(definition -> definition.path("name").text())
                    .forEach(name ->
                            ClusterSecrets.notePassword(setup.cluster(), name, settings.getOrDefault(name, "")));
        }
    }

    /** Sends a request, again after a retriable error, and throws {@link ConnectRequestException} after any other. */
    JsonValue call(String method, String path, String body) {
        RestResponse response = until(Polling.TIMEOUT, () -> send(method, path, body), last -> !last.isRetriable());
        if (!response.isSuccess()) {
            throw new ConnectRequestException(method + " " + path, response);
        }
        return response.json();
    }

    /** Polls like {@link Polling#until}, but fails at once if a node of the cluster has halted. */
    <T> T until(Duration timeout, Supplier<T> read, Predicate<T> isFinal) {
        return Polling.until(timeout, read, value -> {
            if (isFinal.test(value)) {
                return true;
            }
            setup.cluster().requireNoHalt();
            return false;
        });
    }

    List<String> connectors() {
        return call("GET", "/connectors", "").elements().stream()
                .map(JsonValue::text)
                .sorted()
                .toList();
    }

    void put(String connector, Map<String, String> config) {
        String json = Rest.toJson(config);
        call("PUT", Rest.pathOf(connector) + "/config", json);
        if (!setup.isDistributed()) {
            standaloneConfigs.put(connector, json);
        }
    }

    void delete(String connector) {
        call("DELETE", Rest.pathOf(connector), "");
        standaloneConfigs.remove(connector);
    }

    /** Returns the state of connectors and workers. */
    String describe() {
        return states().map(state -> state + "\n").collect(Collectors.joining()) + describeProcesses();
    }

    /** Returns the states of the connectors. A worker answers this from its memory, also without brokers. */
    Stream<ConnectorState> states() {
        return availableUrl()
                .map(url -> Rest.send(url, "GET", "/connectors?expand=status", "", EVIDENCE_TIMEOUT))
                .filter(RestResponse::isSuccess)
                .stream()
                .flatMap(response -> response.json().elements().stream())
                .map(connector -> ConnectorState.of(connector.path("status"), this::numberOf));
    }

    /** Returns the last lines that the workers have logged. */
    Stream<String> lastLines() {
        return processes.values().stream().flatMap(process -> process.lastLines().stream());
    }

    private String describeProcesses() {
        return processes.values().stream().map(WorkerProcess::describe).collect(Collectors.joining("\n"));
    }
}
