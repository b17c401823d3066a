package io.tidemark.requests;

import io.tidemark.broker.faults.request.RequestFaultSpec;
import io.tidemark.broker.faults.request.RequestScope;
import io.tidemark.broker.faults.request.Trigger;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.internal.nodes.faults.FaultSentences;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Describes a request fault in sentences.
 *
 * @param effect what the fault does, with {@code %s} in place of the requests
 */
record RequestFaultText(String effect, RequestFaultSpec spec) {
    String beginning() {
        return FaultSentences.beginning(on(requests()) + limits());
    }

    String trigger(AffectedRequest request) {
        return "The fault "
                + on("the " + request.api() + " request of [" + request.clientId() + "] to node " + request.nodeId()
                        + (request.about().isEmpty() ? "" : " about " + request.about()))
                + ".";
    }

    String release(int count) {
        return "The fault that " + on(requests()) + " lets " + count + " of them pass.";
    }

    String end(long triggerCount) {
        return FaultSentences.end(on(requests()), triggerCount);
    }

    private String on(String requests) {
        return effect.replace("%s", requests);
    }

    private String requests() {
        RequestScope scope = spec.scope();
        String apis = scope.apis().stream().map(ApiKey::name).sorted().collect(Collectors.joining(" and "));
        List<String> about = new ArrayList<>();
        if (!scope.topic().isEmpty()) {
            about.add(scope.partition() < 0 ? "topic " + scope.topic() : scope.topic() + "-" + scope.partition());
        }
        if (!scope.group().isEmpty()) {
            about.add("group " + scope.group());
        }
        if (!scope.transactionalId().isEmpty()) {
            about.add("transactional id " + scope.transactionalId());
        }
        return (apis.isEmpty() ? "" : apis + " ") + "requests" + senders(scope)
                + (scope.receivers().isEmpty() ? "" : " to " + FaultSentences.numbered("node", scope.receivers()))
                + (about.isEmpty() ? "" : " about " + String.join(" and ", about));
    }

    private static String senders(RequestScope scope) {
        return switch (scope.kind()) {
            case ANYONE -> " from clients and nodes";
            case NODES ->
                " from " + (scope.senders().isEmpty() ? "nodes" : FaultSentences.numbered("node", scope.senders()));
            case CLIENTS -> " from " + (scope.clientIds().isEmpty() ? "clients" : new TreeSet<>(scope.clientIds()));
        };
    }

    private String limits() {
        Trigger trigger = spec.trigger();
        String skipped = trigger.skip() == 1 ? "the first" : "the first " + trigger.skip();
        return (trigger.most() < Long.MAX_VALUE ? ", " + FaultSentences.times(trigger.most()) : "")
                + (trigger.mostOfEachClient() > 0
                        ? ", " + FaultSentences.times(trigger.mostOfEachClient()) + " for each client"
                        : "")
                + (trigger.skip() > 0 ? ", after it has let " + skipped + " pass" : "")
                + (trigger.probability() < 1
                        ? ", with a probability of " + trigger.probability() + " (seed " + trigger.seed() + ")"
                        : "")
                + (trigger.isConditional() ? ", while a condition holds" : "");
    }
}
