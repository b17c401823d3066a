package io.tidemark.chaos.internal.killtests;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.injection.StepFault;
import io.tidemark.chaos.internal.engine.injection.StepFaults;
import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.chaos.internal.engine.traffic.Request;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Chooses the trials of a repeated test from the requests of its run without a fault. Thread-safe. */
public final class RequestPlan implements Trigger.Match {
    /** A poller repeats its statements without end. */
    private static final int MOST_OF_A_STATEMENT = 3;

    private final List<StepFault> faults = StepFaults.all();
    private final Map<Request, Step> steps = new LinkedHashMap<>();
    private final List<Trial> possible = new ArrayList<>();
    private final Set<String> writers = new TreeSet<>();

    /** Records a request, and never matches. */
    @Override
    public synchronized boolean test(Exchange exchange, Step step, @Nullable Request request) {
        if (request != null && exchange.apiKey() != null) {
            writers.add(exchange.clientId());
        }
        if (request != null && request.number() > 0 && steps.putIfAbsent(request, step) == null) {
            Set<ClientFault> kinds = EnumSet.of(ClientFault.KILL);
            faults.stream()
                    .filter(fault ->
                            fault.appliesTo(step) && fault.canBeginAt(exchange) && isTried(fault.kind(), request))
                    .filter(fault -> kinds.add(fault.kind()))
                    .forEach(fault ->
                            possible.add(new Trial(fault, step, request, fault.kind() + " at " + request.name())));
        }
        return false;
    }

    public synchronized List<Request> requests() {
        return List.copyOf(steps.keySet());
    }

    /** Returns the {@code client.id}s of all clients that have changed something in Kafka. */
    public synchronized List<String> writers() {
        return List.copyOf(writers);
    }

    /** Returns the trials of a kind. */
    public synchronized List<Trial> trials(ClientFault kind, boolean isProcess) {
        return kind != ClientFault.KILL
                ? possible.stream()
                        .filter(trial -> trial.fault().kind() == kind)
                        .toList()
                : KillPoint.of(requests(), isProcess).stream()
                        .map(point -> new Trial(
                                StepFaults.kill(point.isAfterwards()),
                                Objects.requireNonNull(steps.get(point.request())),
                                point.request(),
                                kind + " " + point))
                        .toList();
    }

    private static boolean isTried(ClientFault kind, Request request) {
        if (!request.kind().statement().isEmpty() && request.number() > MOST_OF_A_STATEMENT) {
            return false;
        }
        ApiKey api = request.kind().apiKey();
        if (api != null) {
            // Which fetches carry acknowledgements differs from run to run.
            return api != ApiKey.SHARE_FETCH;
        }
        // These two are faults of requests to Kafka.
        return kind != ClientFault.REBALANCE && kind != ClientFault.FAILED_SEND;
    }
}
