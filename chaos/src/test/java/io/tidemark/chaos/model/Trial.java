package io.tidemark.chaos.model;

import io.tidemark.Cluster;
import io.tidemark.PartitionHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.model.Model.Kind;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** One run of a sequence: the real cluster beside its model. */
final class Trial {
    final Transcript transcript = new Transcript();
    final Set<Operation> performed = EnumSet.noneOf(Operation.class);
    final Set<Trap> traps = EnumSet.noneOf(Trap.class);

    /** The faults that took effect during a call, by the operation. */
    final List<Map.Entry<Operation, Overlap.Type>> overlaps = new ArrayList<>();

    final Tally tally;
    final Shape shape;
    final Path folder;
    final Cluster.Builder builder;
    Cluster cluster;
    Model model;
    /** Null unless the model runs applications. */
    Applications applications;

    Map<String, Object> whenNew = Map.of();
    Map<String, String> firstClientConfig = Map.of();
    boolean isFromSavedData;
    boolean hasChangedVoters;
    boolean isEnding;

    private final Sequence sequence;
    private final Deque<Chaos> scopes = new ArrayDeque<>();
    private final Deque<String> scopeNames = new ArrayDeque<>();
    private Random random = new Random(0);
    private int names;
    private Operation operation = Operation.CLOSE_CHAOS;
    private SplittableRandom faultRandom = new SplittableRandom(0);

    Trial(Sequence sequence, int port, Path folder, Tally tally) {
        this.tally = tally;
        this.sequence = sequence;
        this.shape = sequence.shape();
        this.folder = folder;
        this.model = new Model(shape);
        this.builder = shape.builder(sequence.seed(), port);
        transcript.add("Cluster.Builder builder = " + shape.java(sequence.seed(), port));
    }

    void run() {
        cluster = get("Cluster cluster = builder.start()", builder::start);
        try {
            whenNew = ClusterChecks.appearance(cluster, model.hasLongSessions());
            firstClientConfig = cluster.clientConfig();
            if (model.runsApplications()) {
                ApplicationCalls.createTopics(this);
            }
            for (Sequence.Call call : sequence.calls()) {
                if (depth() == 0) {
                    openChaos();
                }
                random = new Random(call.seed());
                faultRandom = new SplittableRandom(call.seed());
                operation = call.operation();
                int before = transcript.size();
                call.operation().runIfAllowed(this);
                if (transcript.size() > before) {
                    performed.add(call.operation());
                    check();
                }
            }
            if (model.runsApplications()) {
                isEnding = true;
                check();
                return;
            }
            if (depth() == 0) {
                openChaos();
            }
            while (depth() > 0) {
                isEnding = depth() == 1;
                HealCalls.close(this);
                check();
            }
            call("cluster.close()", cluster::close);
        } finally {
            try (Cluster closed = cluster) {
                if (applications != null) {
                    applications.close();
                }
            }
        }
    }

    /** Checks the records first, because any other check would give them the time to settle. */
    void check() {
        model.records.allowTimeouts();
        if (!operation.phase().isOfApplications()) {
            RecordChecks.check(this);
            ClusterChecks.check(this);
        }
        if (model.runsApplications()) {
            checkApplications();
        }
    }

    private void checkApplications() {
        ProcessingChecks.check(this);
        // Each claim costs requests, so the others are drawn only now and then.
        if (model.isCalm() && (isEnding || below(3) == 0)) {
            Claims claims = new Claims(this);
            if (below(2) == 0) {
                LogChecks.add(this, claims);
            } else {
                withOne(List.copyOf(applications.all()), each -> GroupChecks.add(this, claims, each));
            }
            claims.check();
        }
        if (model.isCalm()) {
            GroupChecks.checkLocks(this);
        }
    }

    void call(String java, Runnable call) {
        transcript.add(java);
        call.run();
    }

    <T> T get(String java, Supplier<T> call) {
        transcript.add(java);
        return call.get();
    }

    /**
     * Runs one statement of the transcript, most often while a fault arrives.
     *
     * @param mayEnd tells the nodes that the fault may end
     * @return true if the fault may have ended a broker
     */
    boolean underFault(IntPredicate mayEnd, Runnable statement) {
        Overlap fault = Overlaps.draw(this, faultRandom, mayEnd).orElse(null);
        if (fault == null) {
            statement.run();
            return false;
        }
        try {
            if (fault.during(cluster, statement)) {
                overlaps.add(Map.entry(operation, fault.type()));
            }
        } finally {
            transcript.wrapLast(fault::java);
        }
        boolean isOfBroker = model.brokers().contains(fault.nodeId());
        if (isOfBroker) {
            // The heal may have ended before the call created a partition.
            HealCalls.awaitHealthy(this);
        }
        return isOfBroker;
    }

    /** A call of a {@code Chaos}, with its text. */
    record ChaosCall(String java, Consumer<Chaos> call) {}

    /** Calls the innermost {@code Chaos}. */
    void chaos(String java, Consumer<Chaos> call) {
        call(chaosName() + "." + java, () -> call.accept(scope()));
    }

    void oneOf(ChaosCall... calls) {
        ChaosCall chosen = pick(List.of(calls));
        chaos(chosen.java(), chosen.call());
    }

    Chaos scope() {
        return scopes.element();
    }

    String chaosName() {
        return scopeNames.element();
    }

    int depth() {
        return scopes.size();
    }

    void openChaos() {
        scopeNames.push(newName("chaos"));
        scopes.push(get("Chaos " + chaosName() + " = Chaos.on(cluster)", () -> Chaos.on(cluster)));
    }

    void closeChaos() {
        chaos("close()", Chaos::close);
        scopes.pop();
        scopeNames.pop();
    }

    void injected(Kind kind, int nodeId) {
        model.inject(kind, nodeId, depth());
    }

    PartitionHandle orders(int partition) {
        return cluster.partition("orders", partition);
    }

    String newName(String prefix) {
        return prefix + ++names;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    <T> T pick(List<T> choice) {
        return choice.get(below(choice.size()));
    }

    <T> List<T> shuffled(Collection<T> all) {
        List<T> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled;
    }

    /** Acts on one of the candidates, if there is any. */
    <T> void withOne(List<T> candidates, Consumer<T> action) {
        if (!candidates.isEmpty()) {
            action.accept(pick(candidates));
        }
    }
}
