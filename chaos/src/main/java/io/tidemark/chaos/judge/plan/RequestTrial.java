package io.tidemark.chaos.judge.plan;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.judge.inject.Faults;
import io.tidemark.chaos.judge.inject.StepFault;
import io.tidemark.chaos.judge.observe.Request;
import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One fault at one request of a repeated test. */
public record RequestTrial(StepFault fault, Request request, String name) {
    /** A poller repeats its statements without end. */
    private static final int MOST_OF_A_STATEMENT = 3;

    /**
     * Returns the trials for the requests of a run without a fault, kills first.
     *
     * @param possible the faults that are possible at each request, in the order of the requests
     */
    public static List<RequestTrial> of(
            Map<Request, List<StepFault>> possible, Set<ClientFault> kinds, boolean isProcess) {
        List<RequestTrial> trials = new ArrayList<>();
        for (ClientFault kind : kinds.stream().sorted().toList()) {
            if (kind == ClientFault.KILL) {
                KillPoint.of(List.copyOf(possible.keySet()), isProcess)
                        .forEach(point -> trials.add(new RequestTrial(
                                Faults.kill(point.isAfterwards()), point.request(), kind + " " + point)));
                continue;
            }
            possible.forEach((request, faults) -> faults.stream()
                    .filter(fault -> fault.kind() == kind && isTried(kind, request))
                    .findFirst()
                    .ifPresent(fault -> trials.add(new RequestTrial(fault, request, kind + " at " + request.name()))));
        }
        return trials;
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
