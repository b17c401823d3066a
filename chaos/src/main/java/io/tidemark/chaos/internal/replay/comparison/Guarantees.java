package io.tidemark.chaos.internal.replay.comparison;

import io.tidemark.chaos.internal.engine.result.Guarantee;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Disturbed;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory.Ending;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a history shows of each table, topic and kind of request.
 *
 * @param findings by place, in the order of the trials, and those that only report last; none for a place that is written exactly once
 * @param reliedOn the rules by which something has counted once or not at all
 */
public record Guarantees(Map<Target, List<Finding>> findings, Set<String> reliedOn) {
    /** The row for an application that does not get past its input, or that writes nothing. */
    public static final Target APPLICATION = new Target(Target.Kind.OTHER, "application");

    /**
     * @param trial the name of the fault; empty if it shows without one
     * @param proof for the harm of a fault, once the loop has judged it
     */
    public record Finding(Difference difference, String trial, Optional<Harm.Proof> proof) {
        public Finding(Difference difference, String trial) {
            this(difference, trial, Optional.empty());
        }

        /** Returns true for a doubt, which does not fail a test with {@code strict = false}. */
        public boolean onlyReports() {
            return difference.form() == Difference.Form.ONLY_REPORTED || isUnconfirmed();
        }

        /** Returns true for a doubt that {@code notSeen} does not allow, because the harm was seen once. */
        public boolean isUnconfirmed() {
            return difference.form() == Difference.Form.UNCONFIRMED;
        }

        public boolean isHarm() {
            return guarantee() != Guarantee.NOT_SEEN && !onlyReports();
        }

        public Finding asOnlyReported() {
            return isUnconfirmed()
                    ? this
                    : new Finding(difference.as(guarantee(), Difference.Form.ONLY_REPORTED), trial);
        }

        public Guarantee guarantee() {
            return difference.guarantee();
        }
    }

    /** @param ignored the places, and the fields as {@code place.path}, that the test leaves out */
    public static Guarantees of(ReplayHistory history, Set<String> ignored) {
        Guarantees all = new Guarantees(new TreeMap<>(), new TreeSet<>());
        Expectation expected = Expectation.of(history.original(), history.undisturbed(), ignored);
        expected.targets().forEach(target -> all.findings.put(target, new ArrayList<>()));
        // A cause that a run knows says more than how it differs.
        history.undisturbed().stream()
                .flatMap(run -> run.unseen().entrySet().stream())
                .filter(cause -> expected.unrepeatable().containsKey(cause.getKey()))
                .forEach(cause -> all.addUnseen(cause.getKey(), cause.getValue(), ""));
        expected.unrepeatable().forEach((target, why) -> all.addUnseen(target, why + expected.remedyFor(target), ""));
        expected.compacted().stream()
                .filter(expected.targets()::contains)
                .forEach(topic -> all.reliedOn.add("only the last record of each key in " + topic.name()
                        + " counts, because their number varies without a fault"));
        all.addRequests(history.undisturbed().getFirst(), expected, ignored);
        history.trials().forEach(trial -> all.add(trial, expected));
        Set<Target> messages = new TreeSet<>();
        Stream.of(
                        Stream.of(history.original()),
                        history.undisturbed().stream(),
                        history.trials().stream().map(Disturbed::outcome))
                .flatMap(some -> some)
                .forEach(outcome -> {
                    outcome.unseen().forEach((target, why) -> all.addUnseen(target, why, ""));
                    all.reliedOn.addAll(expected.reliedOn(outcome));
                    messages.addAll(outcome.messages().keySet());
                });
        // A failed start is a finding of its fault alone.
        all.findings
                .getOrDefault(APPLICATION, new ArrayList<>())
                .removeIf(one -> one.trial().isEmpty());
        expected.targets().stream()
                .filter(target -> history.trials().stream().noneMatch(trial -> disturbs(trial, target, history)))
                .forEach(all::addUnreached);
        all.findings.keySet().removeIf(target -> ignored.contains(target.name()));
        if (all.findings.isEmpty()) {
            all.addUnseen(APPLICATION, UnseenCauses.NO_OUTPUT, "");
        }
        messages.stream()
                .filter(target -> !ignored.contains(target.name()))
                .forEach(target -> all.addDoubt(target, expected.messages().doubtAbout(target), ""));
        return all;
    }

    /** Returns what some trials show, without what is known of the undisturbed runs. */
    public static List<Finding> findingsOf(List<Disturbed> trials, Expectation expected) {
        Guarantees all = new Guarantees(new TreeMap<>(), new TreeSet<>());
        trials.forEach(trial -> all.add(trial, expected));
        return all.findings.values().stream().flatMap(List::stream).toList();
    }

    /** Only the database knows which tables a statement writes. */
    private static boolean disturbs(Disturbed trial, Target target, ReplayHistory history) {
        String met = trial.fault().target();
        return switch (target.kind()) {
            case TOPIC -> met.equals(target.name());
            case REQUESTS ->
                history.undisturbed().getFirst().requests().stream()
                        .anyMatch(request -> request.target().equals(target) && met.equals(request.service()));
            case TABLE, OTHER -> !met.isEmpty();
        };
    }

    private void addRequests(Outcome undisturbed, Expectation expected, Set<String> ignored) {
        // A shared key makes the fields vary that tell its requests apart, so those count here.
        HttpEntries entries = new Entries(ignored, Set.of()).requestsOf(undisturbed);
        entries.refused().forEach((target, status) -> {
            if (!expected.targets().contains(target)) {
                addUnseen(target, UnseenCauses.refused(status), "");
            }
        });
        entries.withSharedKey()
                .forEach(target -> add(
                        new Difference(
                                target,
                                Guarantee.LOST,
                                Difference.Form.MISSING,
                                "different requests have the same Idempotency-Key, so the service carries out only the first"),
                        ""));
    }

    private void add(Disturbed trial, Expectation expected) {
        String name = trial.fault().name();
        List<Difference> differences = trial.differencesFrom(expected);
        if (trial.ending() == Ending.UNDECIDED || trial.ending() == Ending.STALLED) {
            String why = trial.ending() == Ending.STALLED ? UnseenCauses.STALLED : UnseenCauses.UNDECIDED;
            differences.stream()
                    .filter(Difference::mayHeal)
                    .forEach(one -> addDoubt(one.target(), one.text() + why, name));
            return;
        }
        if (trial.fault().mayOvertake()) {
            expected.differences(trial.outcome(), false, trial.ofOtherInput()).stream()
                    .filter(one -> !differences.contains(one))
                    .forEach(one -> reliedOn.add("after a failed send, a record of "
                            + one.target().name() + " may come early, because it is repeated in its turn"));
        }
        for (Difference one : differences) {
            String whyUnseen = switch (one.mayHeal() ? trial.ending() : Ending.FINISHED) {
                case UNFINISHED ->
                    "the application has not finished its input, and " + one.text() + UnseenCauses.MORE_PATIENCE;
                case NOT_STARTED -> "the application is down, and " + one.text();
                case WAITING -> one.text() + UnseenCauses.waiting(one, differences);
                default -> mayBeCarriedOut(one, trial.outcome()) ? UnseenCauses.CONFLICT : "";
            };
            if (!whyUnseen.isEmpty()) {
                addUnseen(one.target(), whyUnseen, name);
            } else {
                add(one, name);
            }
        }
        expected.doubts(trial.outcome(), trial.fault().isKill()).forEach((target, why) -> addDoubt(target, why, name));
        if (trial.ending() == Ending.UNFINISHED || trial.ending() == Ending.NOT_STARTED) {
            addUnseen(APPLICATION, trial.outcome().unseen().getOrDefault(APPLICATION, UnseenCauses.STUCK), name);
        }
    }

    /** A service may answer with 409 because it has carried out an earlier request, whose response was not seen. */
    private static boolean mayBeCarriedOut(Difference one, Outcome run) {
        return one.form() == Difference.Form.MISSING
                && run.unseen().containsKey(one.target())
                && run.requests().stream()
                        .anyMatch(request -> request.target().equals(one.target())
                                && request.status() == HttpURLConnection.HTTP_CONFLICT);
    }

    /** Adds something that only the caller knows to be unseen. */
    public void addUnseen(Target target, String why, String trial) {
        add(new Difference(target, Guarantee.NOT_SEEN, Difference.Form.UNEXPECTED, why), trial);
    }

    /** Adds that no fault has met a write to a place. */
    public void addUnreached(Target target) {
        add(new Difference(target, Guarantee.NOT_SEEN, Difference.Form.UNREACHED, UnseenCauses.NO_FAULT), "");
    }

    /** Takes back that no fault has met a write to a place, and removes the place if it has no other finding. */
    public void excuseUnreached(Target target) {
        List<Finding> own = findings.getOrDefault(target, new ArrayList<>());
        own.removeIf(one -> one.difference().form() == Difference.Form.UNREACHED);
        if (own.isEmpty()) {
            findings.remove(target);
        }
    }

    /** Adds something unseen that {@link Finding#onlyReports() only reports}. It takes the place of no other finding. */
    public void addDoubt(Target target, String why, String trial) {
        add(new Difference(target, Guarantee.NOT_SEEN, Difference.Form.ONLY_REPORTED, why), trial);
    }

    private void add(Difference difference, String trial) {
        add(new Finding(difference, trial));
    }

    /** Removes the doubts that these faults have raised about a place. */
    public void removeDoubts(Target target, Set<String> faults) {
        findings.getOrDefault(target, new ArrayList<>())
                .removeIf(one ->
                        one.onlyReports() && one.guarantee() == Guarantee.NOT_SEEN && faults.contains(one.trial()));
    }

    /** Adds a finding, unless its place has one with the same guarantee, trial and certainty. */
    public void add(Finding finding) {
        List<Finding> known = findings.computeIfAbsent(finding.difference().target(), first -> new ArrayList<>());
        if (known.stream()
                .noneMatch(one -> one.guarantee() == finding.guarantee()
                        && one.trial().equals(finding.trial())
                        && one.proof().equals(finding.proof())
                        && one.onlyReports() == finding.onlyReports()
                        && one.isUnconfirmed() == finding.isUnconfirmed())) {
            known.add(finding);
            // A report shows the first finding of a kind, which must be one that fails the test.
            known.sort(Comparator.comparing(Finding::onlyReports));
        }
    }

    public void replaceAll(UnaryOperator<Finding> change) {
        findings.values().forEach(some -> some.replaceAll(change));
    }

    /** Returns the worst result of a place. */
    public Guarantee of(Target target) {
        return findings.getOrDefault(target, List.of()).stream()
                .map(Finding::guarantee)
                .max(Comparator.naturalOrder())
                .orElse(Guarantee.EXACTLY_ONCE);
    }
}
