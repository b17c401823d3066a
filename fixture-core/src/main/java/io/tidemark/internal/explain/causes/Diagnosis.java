package io.tidemark.internal.explain.causes;

import io.tidemark.internal.content.logged.LoggedError;
import io.tidemark.internal.explain.causes.Links.Closeness;
import io.tidemark.internal.explain.causes.Symptom.Kind;
import io.tidemark.internal.nodes.account.When;
import io.tidemark.internal.observe.inspection.SubscribedGroup;
import io.tidemark.internal.support.text.RecordText;
import io.tidemark.state.ReplicaRecord;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Puts all causes into the order in which they explain a failure. */
final class Diagnosis {
    /** Bounds the searches whose cost grows with the square of the account. */
    static final int MOST_EXAMINED = 100;

    private static final int MOST_OF_A_KIND = 2;

    private final Failure failure;
    /** If records have reached their consumers in this test, then nothing that an earlier test did holds them up. */
    private final boolean isIdle;

    private final List<Cause> found = new ArrayList<>();
    private final Map<Cause, Closeness> closeness = new IdentityHashMap<>();

    /** The texts of the causes that were found, before they were reworded. */
    private final Set<String> shown = new HashSet<>();

    /** How many of the first causes are logged errors. */
    private int loggedCount;

    private Diagnosis(Failure failure) {
        this.failure = failure;
        this.isIdle = failure.deliveries().findAny().isEmpty();
    }

    /**
     * Returns the causes that are linked to a failure, the closest first and then by weight. Otherwise, a cause comes before its usual
     * consequences. Records that were truncated in this test come last if they are no cause.
     *
     * @param errors those that the applications have logged
     */
    static List<Cause> of(
            Facts facts,
            Failure failure,
            List<SubscribedGroup> groupStates,
            List<LoggedError> errors,
            List<ServiceErrors.Report> ofServices) {
        Diagnosis all = new Diagnosis(failure);
        ProducerCauses producers = new ProducerCauses(facts);
        if (failure.symptom.kind() == Kind.UNRELATED) {
            return all.withLosses(producers.truncatedWrites(failure).toList());
        }
        LoggedCauses logged = new LoggedCauses(facts, failure, errors);
        ConsumerCauses consumers = new ConsumerCauses(facts, failure, logged);
        SurplusCauses surplus = new SurplusCauses(facts, failure);
        GroupCauses groups = new GroupCauses(facts, groupStates, failure.connected);
        TopicCauses topics = new TopicCauses(facts, failure);
        OutputCauses outputs = new OutputCauses(facts, failure);
        ShareCauses shares = new ShareCauses(facts, failure);

        all.addErrors(facts, logged, ofServices);

        all.add(Kind.EXCESS, surplus::uncommitted);
        all.add(Kind.LACK, producers::lostWrites);
        all.add(Kind.OTHER, groups::slowPolls);
        all.add(Kind.OTHER, surplus::leftovers);
        all.add(Kind.OTHER, logged::afterRecords);
        all.add(Kind.OTHER, () -> surplus.redelivered(logged));
        all.add(Kind.OTHER, () -> ClientCauses.errors(facts));
        all.add(Kind.LACK, () -> ClientCauses.throttled(facts.account));
        all.add(Kind.LACK, topics::unknown);
        all.add(Kind.OTHER, logged::ofKafka);
        all.add(Kind.LACK, groups::deadMembers);
        if (!all.hasHarm()) {
            all.add(Kind.LACK, outputs::tooLate);
        }
        all.add(Kind.LACK, groups::rebalances);
        all.add(Kind.LACK, consumers::skipped);
        all.add(Kind.LACK, shares::skipped);
        all.add(Kind.LACK, shares::givenUp);
        all.add(Kind.EXCESS, shares::redelivered);
        all.add(Kind.EXCESS, () -> producers.duplicates(failure.symptom));
        all.add(Kind.VALUE, producers::overtakenRetries);
        all.add(Kind.OTHER, () -> topics.deadLetters(new Progress(facts, failure)));
        all.add(Kind.LACK, () -> topics.retries(new Progress(facts, failure)));
        all.add(Kind.VALUE, outputs::staleState);
        all.add(Kind.VALUE, () -> producers.spreadRecords(failure.symptom));
        // After a harm, these would only describe its results.
        if (!all.hasHarm()) {
            all.add(Kind.LACK, () -> topics.neverStarted(logged));
            all.add(Kind.LACK, () -> producers.failedInClient(failure));
            all.add(Kind.LACK, () -> producers.cutOff(failure));
            all.add(Kind.LACK, () -> producers.neverSent(failure));
            all.add(Kind.LACK, () -> groups.rivalListeners(failure));
            all.add(Kind.LACK, () -> groups.idleMembers(logged, failure));
            all.add(Kind.LACK, consumers::unreadPartitions);
            all.add(Kind.LACK, consumers::neverFetched);
            all.add(Kind.LACK, topics::unnoticed);
            all.add(Kind.LACK, topics::empty);
            if (!logged.namesTheEnd()) {
                all.add(Kind.LACK, consumers::behind);
                all.add(Kind.LACK, shares::unfinished);
                all.add(Kind.LACK, shares::behind);
                if (topics.unreadInputOfTest().isEmpty()) {
                    all.add(Kind.LACK, outputs::neverCame);
                }
                all.add(Kind.LACK, new MissingCommits(facts, failure, groupStates)::find);
            }
        }
        all.add(Kind.LACK, () -> groups.sharedRecords(failure));
        all.add(Kind.EXCESS, surplus::severalGroups);
        all.add(Kind.OTHER, () -> producers.tombstones(failure));
        all.add(Kind.OTHER, producers::splitKeys);
        all.add(Kind.OTHER, surplus::markers);
        all.add(Kind.LACK, topics::withoutConsumer);

        return all.withLosses(producers.truncatedWrites(failure).toList());
    }

    /** Returns the causes in their order, and then the losses, unless one of them is among the causes. */
    private List<Cause> withLosses(List<Cause> losses) {
        Stream<Cause> context = losses.stream().map(Cause::text).anyMatch(shown::contains)
                ? Stream.empty()
                : firstOf(
                        losses.stream().map(loss -> new Cause(Cause.Weight.CONTEXT, failure.testStart, loss.text())),
                        failure.testStart);
        return Stream.concat(found.stream().sorted(order()), context).toList();
    }

    /** Returns only what the applications and the services have told themselves. That needs no account of clients. */
    static List<Cause> ofErrors(
            Facts facts, Failure failure, List<LoggedError> errors, List<ServiceErrors.Report> ofServices) {
        Diagnosis all = new Diagnosis(failure);
        if (failure.symptom.kind() != Kind.UNRELATED) {
            all.addErrors(facts, new LoggedCauses(facts, failure, errors), ofServices);
        }
        return all.found;
    }

    private void addErrors(Facts facts, LoggedCauses logged, List<ServiceErrors.Report> ofServices) {
        add(Kind.OTHER, logged::ofProcessing);
        add(Kind.LACK, logged::skippedRecords);
        add(Kind.OTHER, logged::earlier);
        loggedCount = found.size();
        add(
                Kind.LACK,
                () -> ofServices.stream()
                        .map(report -> new Cause(report.weight(), facts.account.now(), report.text()).logged()));
    }

    /** Logged errors do not count, because the test may have provoked them. */
    private boolean hasHarm() {
        return found.stream().skip(loggedCount).anyMatch(cause -> cause.weight() == Cause.Weight.HARM);
    }

    /**
     * Adds the causes of one kind, unless they cannot explain the failure. A hint must fit it exactly. A cause that changes no value
     * explains a wrong value only if the failure shows one of its records. A list that should be empty may have the missing records.
     *
     * @param effect what they cause; {@code OTHER} for too few or too many records, {@code VALUE} if also for a wrong value
     */
    private void add(Kind effect, Supplier<Stream<Cause>> causes) {
        Kind seen = failure.symptom.kind();
        boolean fits = effect == Kind.VALUE || effect == seen || (effect == Kind.OTHER && seen != Kind.VALUE);
        if (fits || seen == Kind.OTHER || seen == Kind.VALUE || failure.symptom.mayListMissing()) {
            When start = failure.testStart;
            firstOf(
                            causes.get()
                                    .filter(cause -> isIdle || !cause.when().isBefore(start))
                                    .filter(cause -> fits || seen == Kind.OTHER || isQuoted(cause))
                                    .filter(cause -> closenessOf(cause) != Closeness.NONE),
                            start)
                    .filter(cause -> cause.weight() != Cause.Weight.HINT || fits)
                    .forEach(found::add);
        }
    }

    private boolean isQuoted(Cause cause) {
        List<ReplicaRecord> records = cause.concern().records();
        return failure.links().isIdentified(records)
                || (failure.symptom.kind() == Kind.VALUE
                        && records.stream().limit(MOST_EXAMINED).anyMatch(failure.symptom::quotes));
    }

    private Closeness closenessOf(Cause cause) {
        return closeness.computeIfAbsent(cause, failure.links()::of);
    }

    /** Hints and errors that the application has passed come last, however close they are. */
    private Comparator<Cause> order() {
        return Comparator.comparing(
                        (Cause cause) -> cause.weight() == Cause.Weight.UNUSUAL ? Cause.Weight.HARM : cause.weight())
                .thenComparing(this::closenessOf)
                .thenComparing(Cause::weight)
                .thenComparing(cause -> !cause.concern().topics().contains(failure.symptom.topic()))
                .thenComparing(cause -> cause.when().isBefore(failure.testStart));
    }

    private Stream<Cause> firstOf(Stream<Cause> kind, When testStart) {
        Set<String> told = new HashSet<>();
        List<Cause> all = kind.filter(cause ->
                        cause.weight() == Cause.Weight.HARM || !cause.when().isBefore(testStart))
                .map(cause -> cause.when().isBefore(testStart)
                        ? cause.reworded(Cause.Weight.HINT, "Before this test: " + cause.text())
                        : cause)
                .sorted(order())
                .filter(cause -> told.add(cause.text()))
                .toList();
        return IntStream.range(0, Math.min(all.size(), MOST_OF_A_KIND)).mapToObj(i -> {
            Cause cause = all.get(i);
            shown.add(cause.text());
            long more = i + 1 < MOST_OF_A_KIND
                    ? 0
                    : all.stream()
                            .skip(MOST_OF_A_KIND)
                            .filter(other -> other.weight() == cause.weight())
                            .count();
            return cause.reworded(
                    cause.weight(),
                    RecordText.legible(cause.text()).replaceAll("[\\t\\r\\n]+", " ")
                            + (more == 0 ? "" : " (and " + more + " more of this kind)"));
        });
    }
}
