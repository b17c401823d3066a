package io.tidemark.chaos.exactlyonce;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.kills.KillPoint;
import io.tidemark.chaos.kills.Request;
import io.tidemark.requests.ClientFault;
import io.tidemark.spi.TestRepeater.Settings;
import io.tidemark.spi.TestRun;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;

/**
 * The runs of one test: first without a fault, and if that passes, with a fault at each request that makes a difference.
 * Used by one thread at a time.
 */
final class KillSequence implements Iterator<TestRun> {
    private final Settings settings;
    private final Deque<TestRun> runs = new ArrayDeque<>();
    private long deadlineNanos;
    private boolean isTimed;
    private int returned;

    /** @throws IllegalArgumentException if the faults need a client id and there is none */
    KillSequence(Settings settings) {
        if (settings.clientId().isEmpty() && !settings.faults().equals(Set.of(ClientFault.KILL))) {
            throw new IllegalArgumentException("Faults " + settings.faults()
                    + " need the client.id of the application's clients, or its beginning: set client = \"billing\"");
        }
        this.settings = settings;
        runs.add(new RunWithoutKill(settings, this::begin));
    }

    private void begin(ExpectedResult expected) {
        isTimed = true;
        deadlineNanos = System.nanoTime() + settings.timeLimit().toNanos();
        if (settings.faults().contains(ClientFault.KILL)) {
            for (KillPoint point : KillPoint.of(expected.sent(), expected.isProcess())) {
                runs.add(new KillRun(point, expected));
            }
        }
        for (ClientFault fault : ClientFault.values()) {
            if (fault != ClientFault.KILL && settings.faults().contains(fault)) {
                addFaults(fault, expected);
            }
        }
    }

    private void addFaults(ClientFault fault, ExpectedResult expected) {
        for (Request request : expected.sent()) {
            ApiKey apiKey = request.kind().apiKey();
            // The broker counts the requests for a fault, and cannot tell which fetches carry acknowledgements.
            if (apiKey != null && apiKey != ApiKey.SHARE_FETCH) {
                runs.add(new FaultRun(fault, apiKey, request.number(), expected));
            }
        }
    }

    @Override
    public boolean hasNext() {
        return !runs.isEmpty();
    }

    /** Returns the number of runs that were returned so far. */
    int returned() {
        return returned;
    }

    @Override
    public TestRun next() {
        if (runs.isEmpty()) {
            throw new NoSuchElementException("All runs were returned");
        }
        returned++;
        if (isTimed && System.nanoTime() - deadlineNanos > 0) {
            List<String> names = runs.stream().map(TestRun::name).toList();
            runs.clear();
            return new LeftOut(names, settings.timeLimit().toSeconds());
        }
        return runs.remove();
    }

    /** Reports the runs for which there was no time. */
    private record LeftOut(List<String> names, long limitSeconds) implements TestRun {
        @Override
        public String name() {
            return names.size() + " runs left out";
        }

        @Override
        public String reasonToSkip() {
            return "The time limit of " + limitSeconds + " s was reached. Not tried: " + String.join(", ", names);
        }

        @Override
        public String play(List<?> arguments, Body test) {
            return reasonToSkip();
        }
    }
}
