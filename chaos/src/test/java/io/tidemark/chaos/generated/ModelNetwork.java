package io.tidemark.chaos.generated;

import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Carries the requests of a model, learns their kinds, and injects a fault at one of them. */
final class ModelNetwork {
    private final Set<Step> steps = new LinkedHashSet<>();
    private Optional<Fault> armed = Optional.empty();
    private int requestsBeforeFault;
    private long requests;
    private int triggered;

    /** A kind of request. */
    record Step(String name, Peer peer) {}

    /** What a request goes to, with the kinds of faults that it can meet beside a kill. */
    enum Peer {
        QUERY(ClientFault.SERVICE_ERROR),
        SERVICE(ClientFault.SERVICE_ERROR, ClientFault.LOSE_SERVICE_ANSWER),
        TOPIC(ClientFault.FAILED_SEND),
        TRANSACTION(ClientFault.ABORTED_TRANSACTION),
        GROUP;

        private final Set<ClientFault> faults;

        Peer(ClientFault... faults) {
            this.faults = Set.of(faults);
        }
    }

    /** @param isAfterwards true if the request takes effect */
    record Fault(ClientFault kind, Step step, boolean isAfterwards) {}

    /** Ends the instance that has sent a request. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Killed() {
            super("killed", null, false, false);
        }
    }

    /** Returns the faults at each step so far. A kill before a step is the kill after the one before it. */
    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>();
        for (ClientFault kind : ClientFault.values()) {
            for (Step step : steps) {
                if (kind == ClientFault.KILL && step.peer() != Peer.QUERY) {
                    faults.add(new Fault(kind, step, step.peer() != Peer.GROUP));
                    if (step.peer() == Peer.GROUP) {
                        faults.add(new Fault(kind, step, true));
                    }
                } else if (step.peer().faults.contains(kind)) {
                    faults.add(new Fault(kind, step, kind == ClientFault.LOSE_SERVICE_ANSWER));
                }
            }
        }
        return faults;
    }

    Set<Step> steps() {
        return steps;
    }

    void arm(Fault fault, int requestsBefore) {
        armed = Optional.of(fault);
        requestsBeforeFault = requestsBefore;
    }

    boolean isArmed() {
        return armed.isPresent();
    }

    void disarm() {
        armed = Optional.empty();
    }

    long requests() {
        return requests;
    }

    /** Returns how many faults have met a request. */
    int triggered() {
        return triggered;
    }

    void request(String name, Peer peer, Runnable work) {
        Step step = new Step(name, peer);
        steps.add(step);
        requests++;
        Optional<Fault> due = armed.filter(fault -> fault.step().equals(step) && requestsBeforeFault-- == 0);
        if (due.isEmpty() || due.get().isAfterwards()) {
            work.run();
        }
        if (due.isPresent()) {
            disarm();
            triggered++;
            throw due.get().kind() == ClientFault.KILL
                    ? new Killed()
                    : new Failure(!due.get().isAfterwards(), due.get());
        }
    }
}
