package io.tidemark.chaos.internal.engine.injection;

import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.TriggeredRequest;
import io.tidemark.chaos.internal.engine.traffic.WorkCycle;
import io.tidemark.chaos.internal.proxy.Exchange;
import io.tidemark.requests.ClientFault;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One thing that a real cluster, network or machine does to an application at one of its steps. It is defined once, and has no state. */
public final class StepFault {
    private final ClientFault kind;
    private final FaultName name;
    private final String needs;
    private final Predicate<Step> isPossibleAt;
    private final Set<Trait> traits;
    private BiFunction<ApplicationProfile, Stream<Step>, Stream<Step>> choice = (profile, possible) -> possible;
    private BiConsumer<ApplicationProfile, FaultInjector> preparation = (profile, injector) -> {};
    private BiConsumer<TriggeredRequest, FaultInjector> beginning =
            (hit, injector) -> hit.exchange().hold();
    private BiFunction<TriggeredRequest, FaultInjector, String> ending = (hit, injector) -> {
        throw new IllegalStateException("The fault has no ending. Set one with ending(...)");
    };
    private Supplier<List<StepFault>> shorter = List::of;
    private Function<Symptoms, Cure> cureOfLoss = Symptoms::cureOfLoss;
    private BiFunction<Symptoms, Cure, Cure> cure = (seen, usual) -> usual;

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
        REBALANCES,
        /** A request fails, and its work is not done. */
        REFUSES,
        /** Requests fail for longer than a bounded retry lasts. */
        LASTS,
        /** The gateway responds for a service, so it must know the protocol. */
        RESPONDS_WITH_ERROR,
        /** It changes the input, and disturbs no request. */
        OF_INPUT,
        /** It has several parts, and the first ones may have done harm when a later one cannot be injected. */
        SEQUENCE,
        /** It has only rebalances, as each deployment has, and no error or eviction. */
        OF_DEPLOYMENT
    }

    /** @param needs what an application lacks if the fault applies to none of its steps */
    StepFault(ClientFault kind, FaultName name, String needs, Predicate<Step> isPossibleAt, Trait... traits) {
        this.kind = kind;
        this.name = name;
        this.needs = needs;
        this.isPossibleAt = isPossibleAt;
        this.traits = Set.of(traits);
    }

    /** Chooses the steps that are worth a trial, the most telling ones first. By default, all possible ones are. */
    StepFault at(BiFunction<ApplicationProfile, Stream<Step>, Stream<Step>> chosen) {
        choice = chosen;
        return this;
    }

    /** Sets what runs before the records of the trial are sent. */
    StepFault preparing(BiConsumer<ApplicationProfile, FaultInjector> action) {
        preparation = action;
        return this;
    }

    /** Sets how it begins; by default, it holds the request. That runs on the loop of the gateways, and must not wait. */
    StepFault beginning(BiConsumer<TriggeredRequest, FaultInjector> action) {
        beginning = action;
        return this;
    }

    /**
     * Sets what runs until the fault has lasted long enough. The injector then stops disturbing requests, delivers what was held, and heals the cluster.
     *
     * @param action returns what has happened to the instance, for example {@code lost the answer to offset commit}. It throws
     *     {@link CannotInject} if the cluster does not allow the fault
     */
    StepFault ending(BiFunction<TriggeredRequest, FaultInjector, String> action) {
        ending = action;
        return this;
    }

    /** Sets a course as its preparation, its beginning and its ending. Creating that may throw {@link CannotInject}. */
    StepFault running(BiFunction<ApplicationProfile, FaultInjector, Course> course) {
        return preparing((profile, injector) -> injector.open(course.apply(profile, injector)))
                .beginning((hit, injector) -> injector.course().begin(hit))
                .ending((hit, injector) -> injector.course().end(hit));
    }

    StepFault shortenedTo(Supplier<List<StepFault>> faults) {
        shorter = faults;
        return this;
    }

    /** Returns the faults that have only some of its parts, the shortest first. */
    public List<StepFault> shorter() {
        return shorter.get();
    }

    StepFault curingLoss(Function<Symptoms, Cure> chosen) {
        cureOfLoss = chosen;
        return this;
    }

    /** Lets it replace the usual cure of any damage. */
    StepFault curing(BiFunction<Symptoms, Cure, Cure> chosen) {
        cure = chosen;
        return this;
    }

    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    public ClientFault kind() {
        return kind;
    }

    public FaultName name() {
        return name;
    }

    /** Returns the name of its trial at a step. */
    public String nameAt(Step step) {
        return name.at(step.fullName());
    }

    public String needs() {
        return needs;
    }

    /** Returns true if the fault is possible at a step. */
    public boolean appliesTo(Step step) {
        return isPossibleAt.test(step);
    }

    /** Returns the steps at which the fault is worth a trial, the most telling ones first. */
    public Stream<Step> steps(ApplicationProfile profile) {
        WorkCycle cycle = profile.cycle();
        return choice.apply(
                profile,
                cycle.steps().stream()
                        .filter(this::appliesTo)
                        .filter(step -> !has(Trait.RESPONDS_WITH_ERROR)
                                || !cycle.opaque().contains(step)));
    }

    /** Returns true if the fault is possible at this request of its step. */
    public boolean canBeginAt(Exchange exchange) {
        return !has(Trait.RESPONDS_WITH_ERROR) || exchange.canFail();
    }

    void prepare(ApplicationProfile profile, FaultInjector injector) {
        preparation.accept(profile, injector);
    }

    void begin(TriggeredRequest hit, FaultInjector injector) {
        beginning.accept(hit, injector);
    }

    String end(TriggeredRequest hit, FaultInjector injector) {
        return ending.apply(hit, injector);
    }

    /** Returns what usually mends an application to which this fault does such damage. */
    public String cure(Symptoms seen) {
        Cure chosen = isHalfSetAside(seen) ? Cure.FINISH_WHAT_IS_BEGUN : choose(read(seen));
        return CureText.of(chosen, read(seen));
    }

    /**
     * Returns a name that is equal for all damage that one change of the application mends. Many faults deliver a record again, many
     * interrupt its work, and many make a request fail. Of each group, the plainest fault comes first and has the most general cure.
     */
    public String mistake(Symptoms symptoms) {
        if (isHalfSetAside(symptoms)) {
            return Cure.FINISH_WHAT_IS_BEGUN.name();
        }
        Symptoms seen = read(symptoms);
        if (has(Trait.OF_INPUT) || seen.damage() == Damage.ABORTED_VISIBLE) {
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
                Kills.AFTER.choose(seen).name();
            default -> choose(seen).name();
        };
    }

    /** Returns true if the application has noticed an error, and has set aside an input that had some of its effects. */
    private boolean isHalfSetAside(Symptoms seen) {
        return seen.traits().contains(Violation.Trait.SET_ASIDE)
                && (seen.isLoss() || (has(Trait.REFUSES) && seen.damage() == Damage.UNEXPECTED));
    }

    /** A total that falls short is a loss. So is a row that keeps another value after its update was refused. */
    private Symptoms read(Symptoms seen) {
        return seen.traits().contains(Violation.Trait.UNFINISHED)
                        && (has(Trait.REFUSES) || seen.damage() == Damage.WRONG_VALUE)
                ? new Symptoms(Damage.LOST, seen.topic(), seen.cycle(), seen.traits())
                : seen;
    }

    private Cure choose(Symptoms seen) {
        return cure.apply(seen, seen.usualCure(cureOfLoss.apply(seen)));
    }
}
