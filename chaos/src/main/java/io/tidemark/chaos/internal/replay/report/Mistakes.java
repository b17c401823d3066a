package io.tidemark.chaos.internal.replay.report;

import io.tidemark.chaos.internal.engine.result.Moment;
import io.tidemark.chaos.internal.replay.comparison.Difference;
import io.tidemark.chaos.internal.replay.comparison.Guarantee;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Guarantees.Finding;
import io.tidemark.chaos.internal.replay.comparison.Target;
import io.tidemark.internal.support.html.Html;
import io.tidemark.requests.FaultKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Gathers the findings of a burst into one entry for each mistake. Findings belong together if they have the same kind of harm, and share
 * a fault or a place. A loss after a failed request to a service stays apart from other losses, because it arises in the error handling.
 */
final class Mistakes {
    private static final int LONGEST_TEXT = 1_500;

    /** The remedy of what is not seen stands at the end of its text. */
    private static final int LONGEST_REMEDY = 400;

    private static final int MOST_NAMES = 2;

    private final BurstReport burst;
    private final UnaryOperator<String> shown;
    private final List<Finding> findings;

    /** @param shown hides the secrets in a text */
    Mistakes(BurstReport burst, UnaryOperator<String> shown) {
        this.burst = burst;
        this.shown = shown;
        this.findings = ReplayJudgement.findingsOf(burst.seen()).values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing(this::turnOf))
                .toList();
    }

    private int turnOf(Finding finding) {
        return burst.faultOf(finding).map(burst.faults()::indexOf).orElse(-1);
    }

    List<ResultEntry> all() {
        List<List<Finding>> groups = new ArrayList<>();
        for (Finding finding : findings) {
            Object harm = harmOf(finding);
            List<List<Finding>> linked = groups.stream()
                    .filter(group -> harmOf(group.get(0)).equals(harm)
                            && group.stream().anyMatch(other -> areLinked(finding, other)))
                    .toList();
            if (linked.isEmpty()) {
                groups.add(new ArrayList<>(List.of(finding)));
            } else {
                List<List<Finding>> others = linked.subList(1, linked.size());
                groups.removeAll(others);
                others.forEach(linked.get(0)::addAll);
                linked.get(0).add(finding);
            }
        }
        return groups.stream().map(this::entryOf).toList();
    }

    private Object harmOf(Finding finding) {
        // A total that falls short belongs to the loss of its trial.
        boolean isLoss = finding.guarantee() == Guarantee.LOST
                || (finding.difference().mayHeal()
                        && finding.difference().form() == Difference.Form.OTHER_VALUE
                        && findings.stream()
                                .anyMatch(other -> other.guarantee() == Guarantee.LOST
                                        && other.trial().equals(finding.trial())));
        return List.of(
                isLoss ? Guarantee.LOST : finding.guarantee(),
                isLoss
                        && burst.faultOf(finding)
                                .filter(TriedFault::failsService)
                                .isPresent(),
                finding.difference().form() == Difference.Form.OTHER_ORDER,
                finding.onlyReports(),
                finding.trial().isEmpty() ? finding.difference().text() : "");
    }

    private static boolean areLinked(Finding one, Finding other) {
        return one.trial().equals(other.trial())
                || one.difference().target().equals(other.difference().target());
    }

    private ResultEntry entryOf(List<Finding> group) {
        List<Target> harmed =
                group.stream().map(one -> one.difference().target()).toList();
        // A fault with a cure shows the mistake best, and then one of the first kind at a step that writes a harmed
        // place.
        Finding leading = group.stream()
                .min(Comparator.comparing((Finding one) -> cureOf(one).isEmpty())
                        .thenComparing(
                                one -> burst.faultOf(one).map(TriedFault::kind).orElse(FaultKind.CRASH))
                        .thenComparing(one -> burst.faultOf(one)
                                .filter(fault -> writesAny(fault, harmed))
                                .isEmpty())
                        .thenComparing(this::turnOf))
                .orElseThrow();
        List<Finding> ordered = group.stream()
                .sorted(Comparator.comparing((Finding one) -> !one.trial().equals(leading.trial()))
                        .thenComparing(this::turnOf))
                .toList();
        List<TriedFault> faults = ordered.stream()
                .flatMap(one -> burst.faultOf(one).stream())
                .distinct()
                .toList();
        Optional<TriedFault> first = faults.stream().findFirst();
        List<Finding> ofFirst = ordered.stream()
                .filter(one -> one.trial().equals(leading.trial()))
                .toList();
        return new ResultEntry(
                shown.apply(effectOf(ofFirst, leading.onlyReports())
                        + first.map(fault -> " if " + fault.names().clause()).orElse("") + "."),
                leading.onlyReports(),
                ResultEntry.joinedHarm(ordered.stream().map(this::inPlace)),
                faults.stream().map(fault -> shown.apply(fault.names().brief())).toList(),
                Stream.concat(faults.stream(), faults.isEmpty() ? Stream.empty() : burst.faults().stream())
                        .filter(fault -> !fault.code().isEmpty() && writesAny(fault, harmed))
                        .findFirst()
                        .map(fault -> shown.apply("The " + fault.names().step() + " comes from " + fault.code() + "."))
                        .orElse(""),
                cureOf(leading),
                first.stream()
                        .flatMap(fault -> fault.timeline().stream())
                        .map(at -> new Moment(at.afterMs(), at.instance(), at.kind(), shown.apply(at.text())))
                        .toList());
    }

    /** Returns true if the step of a fault writes one of these places. The line of another step may belong to another listener. */
    private static boolean writesAny(TriedFault fault, List<Target> places) {
        String step = " " + fault.names().step().replaceFirst(" #\\d+$", "").toLowerCase(Locale.ROOT);
        return !step.startsWith(" select ")
                && places.stream()
                        .anyMatch(place -> step.endsWith(" " + place.name().toLowerCase(Locale.ROOT)));
    }

    private String cureOf(Finding finding) {
        return Optional.ofNullable(burst.seen().explained().get(finding))
                .map(violation -> violation.cause().cure())
                .orElse("");
    }

    private ResultEntry.Harm inPlace(Finding finding) {
        Target place = finding.difference().target();
        return new ResultEntry.Harm(
                new Target(place.kind(), shown.apply(place.name())),
                finding.guarantee(),
                shortened(shown.apply(finding.difference().text()), finding.guarantee(), LONGEST_TEXT),
                Stream.of(FaultKind.values())
                        .filter(kind -> burst.isOf(kind, finding))
                        .toList());
    }

    /** Cuts a text whose secrets are hidden already, since half a secret would not be recognized. */
    static String shortened(String text, Guarantee guarantee, int length) {
        int kept =
                guarantee == Guarantee.NOT_SEEN ? Math.min(LONGEST_REMEDY, text.codePointCount(0, text.length())) : 0;
        int end = text.offsetByCodePoints(text.length(), -kept);
        return Html.shortened(text.substring(0, end), length) + text.substring(end);
    }

    /** Returns the beginning of a sentence about the findings of one fault. */
    private static String effectOf(List<Finding> same, boolean isDoubt) {
        Guarantee worst = same.stream()
                .map(Finding::guarantee)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<Target> places = same.stream()
                .map(one -> one.difference().target())
                .distinct()
                .sorted()
                .toList();
        String names = places.size() > MOST_NAMES
                ? places.size() + " places"
                : String.join(" and ", places.stream().map(Target::toString).toList());
        String writes = (places.size() > 1 ? "Writes to " + names : oneWrite(places.get(0)))
                + (isDoubt ? " may be" : places.size() > 1 ? " are" : " is");
        return switch (worst) {
            case LOST -> writes + " lost";
            case AT_LEAST_ONCE -> writes + " repeated";
            case CHANGED ->
                same.stream().allMatch(one -> one.difference().form() == Difference.Form.REPEATED)
                        ? writes + " repeated with other values"
                        : (same.get(0).difference().form() == Difference.Form.OTHER_ORDER
                                        ? "The order in "
                                        : "The result in ")
                                + names + " changes";
            case DEAD_LETTER -> "The input goes to a dead letter topic";
            case NOT_SEEN, EXACTLY_ONCE ->
                "Tidemark cannot tell what happens to "
                        + (places.equals(List.of(Guarantees.APPLICATION)) ? "the input" : names);
        };
    }

    private static String oneWrite(Target place) {
        return switch (place.kind()) {
            case TOPIC -> "A record to " + place.name();
            case REQUESTS -> "A request " + place.name();
            case TABLE, OTHER -> "A write to " + place;
        };
    }
}
