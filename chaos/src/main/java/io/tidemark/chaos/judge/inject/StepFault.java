package io.tidemark.chaos.judge.inject;

import io.tidemark.chaos.gateway.Exchange;
import io.tidemark.chaos.judge.observe.Hit;
import io.tidemark.chaos.judge.observe.Step;
import io.tidemark.chaos.judge.observe.Step.Role;
import io.tidemark.chaos.judge.report.Damage;
import io.tidemark.chaos.judge.report.Violation;
import io.tidemark.requests.ClientFault;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One thing that a real cluster, network or machine does to an application at one of its steps. It has no state. */
public abstract class StepFault {
    private final ClientFault kind;
    private final String words;
    private final String needs;
    private final Predicate<Step> isPossibleAt;
    private final Set<Trait> traits;

    /** What a run has to know of a fault. */
    public enum Trait {
        /** It begins when the request was handled, before the response is delivered. */
        AT_RESPONSE,
        /** It begins at the second record of a batch, so that work is done before it and left after it. */
        IN_MID_BATCH,
        /** It does nothing unless the workload sends further records meanwhile. */
        NEEDS_FURTHER_INPUT,
        /** Records after the fault would cover what it has done. */
        COVERED_BY_LATER_INPUT,
        /** It breaks connections to a service. */
        BREAKS_CONNECTIONS,
        /** It makes the groups rebalance, or lets all instances fail. */
        REBALANCES
    }

    /**
     * @param words what comes before the step in the name of a trial, for example {@code a kill after}
     * @param needs what an application lacks if the fault applies to none of its steps
     */
    StepFault(ClientFault kind, String words, String needs, Predicate<Step> isPossibleAt, Trait... traits) {
        this.kind = kind;
        this.words = words;
        this.needs = needs;
        this.isPossibleAt = isPossibleAt;
        this.traits = Set.of(traits);
    }

    public final boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public final ClientFault kind() {
        return kind;
    }

    final String words() {
        return words;
    }

    public final String nameAt(Step step) {
        return words + " " + step.nameInChain();
    }

    public final String needs() {
        return needs;
    }

    /** Returns true if the fault is possible at a step. */
    public final boolean appliesTo(Step step) {
        return isPossibleAt.test(step);
    }

    /** Returns the steps at which the fault is worth a trial, the most telling ones first. */
    public Stream<Step> steps(Profile profile) {
        return profile.cycle().steps().stream().filter(this::appliesTo);
    }

    /** Returns true if the fault is possible at this request of its step. */
    public boolean canBeginAt(Exchange exchange) {
        return true;
    }

    /** Runs before the records of the trial are sent. */
    public void prepare(Profile profile, Nemesis nemesis) {}

    /** Begins the fault; by default, it holds the request. It runs on the loop of the gateways, and must not wait. */
    public void begin(Hit hit, Nemesis nemesis) {
        hit.exchange().hold();
    }

    /**
     * Returns when the fault has lasted long enough. The nemesis then removes toxics, delivers what was held, and heals
     * the cluster.
     *
     * @return what has happened to the instance, for example {@code lost the answer to END_TXN}
     * @throws CannotInject if the cluster does not allow it
     */
    abstract String end(Hit hit, Nemesis nemesis);

    /** Returns what usually mends an application to which this fault does such damage. */
    public final String cure(Symptoms seen) {
        Cure cure = isHalfSetAside(seen) ? Cure.FINISH_WHAT_IS_BEGUN : choose(read(seen));
        return cure.text(seen.topic(), Cure.Framework.of(seen.cycle()));
    }

    /**
     * Returns a name that is equal for all damage that one change of the application mends. Many faults deliver a record again, many
     * interrupt its work, and many make a request fail. Of each group, the plainest fault comes first and has the most general cure.
     */
    public final String mistake(Symptoms symptoms) {
        if (isHalfSetAside(symptoms)) {
            return Cure.FINISH_WHAT_IS_BEGUN.name();
        }
        Symptoms seen = read(symptoms);
        if (this instanceof InputFault || seen.damage() == Damage.ABORTED_VISIBLE) {
            return choose(seen).name();
        }
        if (seen.damage() == Damage.REORDERED) {
            return "order";
        }
        if (!seen.isLoss()) {
            return "repeat: " + seen.cureOfRepeat();
        }
        return switch (kind) {
            case SERVICE_ERROR, BROKEN_CONNECTION, SERVICE_OUTAGE, LOSE_SERVICE_ANSWER -> Cure.RETRY_AFTER_ERROR.name();
            case KILL, ORDERLY_STOP, NEW_MEMBER, REBALANCE, SLOW_REQUEST ->
                Faults.kill(true).choose(seen).name();
            default -> choose(seen).name();
        };
    }

    private boolean refuses() {
        return (this instanceof ServiceFault && !has(Trait.AT_RESPONSE)) || kind == ClientFault.FAILED_SEND;
    }

    /** Returns true if the application has noticed an error, and has set aside an input that had some of its effects. */
    private boolean isHalfSetAside(Symptoms seen) {
        return seen.traits().contains(Violation.Trait.SET_ASIDE)
                && (seen.isLoss() || (refuses() && seen.damage() == Damage.UNEXPECTED));
    }

    /** A total that falls short is a loss. So is a row that keeps another value after its update was refused. */
    private Symptoms read(Symptoms seen) {
        return seen.traits().contains(Violation.Trait.UNFINISHED) && (refuses() || seen.damage() == Damage.WRONG_VALUE)
                ? new Symptoms(Damage.LOST, seen.topic(), seen.cycle(), seen.traits())
                : seen;
    }

    Cure choose(Symptoms seen) {
        return switch (seen.damage()) {
            case LOST, UNPROCESSED -> seen.commitsBesideTransaction() ? Cure.NO_AUTO_COMMIT : cureOfLoss(seen);
            case DUPLICATED -> seen.cureOfRepeat();
            case REORDERED -> Cure.ONE_AT_A_TIME;
            case WRONG_VALUE -> seen.cureOfWrongValue();
            case ABORTED_VISIBLE -> Cure.READ_COMMITTED;
            case UNEXPECTED, FAILED_TEST -> seen.isOfRequest() ? Cure.IDEMPOTENCY_HEADER : Cure.SAME_RESULT;
        };
    }

    Cure cureOfLoss(Symptoms seen) {
        if (!seen.topic().isEmpty()
                && seen.cycle().has(Role.END)
                && seen.cycle().has(Role.SERVICE)) {
            return Cure.SEND_DESPITE_ROW;
        }
        return seen.cycle().isAtomic() ? Cure.SEEK_AFTER_ABORT : Cure.COMMIT_LAST;
    }
}
