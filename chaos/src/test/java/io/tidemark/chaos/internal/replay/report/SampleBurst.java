package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Coverage;
import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the report of a burst that has had all kinds of faults. */
final class SampleBurst {
    static final Target BILLS = new Target(Target.Kind.TOPIC, "bills");
    static final Target PAYMENT = new Target(Target.Kind.TABLE, "payment");

    final Guarantees guarantees = new Guarantees(new TreeMap<>(), new TreeSet<>());
    private final Map<FaultKind, Extent> extents = new EnumMap<>(FaultKind.class);
    private final List<TriedFault> faults = new ArrayList<>();
    private String sameStepsAs = "";

    SampleBurst(Target... places) {
        Stream.of(places).forEach(place -> guarantees.findings().put(place, new ArrayList<>()));
        with(Extent.FINISHED, FaultKind.values());
    }

    SampleBurst with(Extent extent, FaultKind... kinds) {
        Stream.of(kinds).forEach(kind -> extents.put(kind, extent));
        return this;
    }

    SampleBurst leftTo(String test) {
        sameStepsAs = test;
        return with(Extent.LEFT_TO_OTHERS, FaultKind.values());
    }

    /** Adds a fault, to which the next findings belong. An error or an outage is one of a service, unless its step is a send. */
    SampleBurst fault(FaultKind kind, String step, String code) {
        String name = kind.text() + " at " + step;
        faults.add(new TriedFault(
                new TriedFault.Names(
                        "a " + name, name, kind.text() + " at", step, "its " + step + " meets one " + kind.text()),
                kind,
                (kind == FaultKind.ERROR || kind == FaultKind.OUTAGE) && !step.startsWith("send"),
                code,
                List.of(new Moment(0, 0, Moment.Kind.FAULT, "the fault: " + name))));
        return this;
    }

    SampleBurst fault(FaultKind kind, String step) {
        return fault(kind, step, "");
    }

    SampleBurst harms(Guarantee guarantee, Target... places) {
        Difference.Form form = guarantee == Guarantee.LOST ? Difference.Form.MISSING : Difference.Form.REPEATED;
        String fault = faults.get(faults.size() - 1).names().full();
        Stream.of(places)
                .forEach(place ->
                        guarantees.add(new Finding(new Difference(place, guarantee, form, "it differs"), fault)));
        return this;
    }

    SampleBurst unseen(Target place, String why) {
        guarantees.addUnseen(place, why, "");
        return this;
    }

    TestReport of(String test) {
        BurstResult result = new BurstResult(
                "1 record to orders",
                guarantees,
                new Coverage().report("", 0, 0, List.of()),
                Map.of(),
                List.of(),
                sameStepsAs);
        return new TestReport(
                test, List.of(new BurstReport(result, extents, "the time is over", faults, Map.of())), "", true, "");
    }
}
