package io.tidemark.chaos.internal.killtests;

import io.tidemark.Cluster;
import io.tidemark.ClusterSecrets;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.run.TestBody;
import io.tidemark.chaos.internal.engine.traffic.Step;
import io.tidemark.chaos.internal.engine.traffic.Traffic;
import io.tidemark.chaos.internal.engine.traffic.Trigger;
import io.tidemark.chaos.internal.engine.waiting.ApplicationWait;
import io.tidemark.chaos.internal.killtests.KillSequence.Settings;
import io.tidemark.chaos.internal.proxy.Gateways;
import io.tidemark.chaos.internal.time.SystemTime;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.modules.ExactClaims;
import io.tidemark.internal.support.names.KnownNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** The first run of a test. It records the requests of the application, and the state to which the other runs are compared. */
final class RunWithoutKill implements TestRun {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    final Settings settings;
    final RequestPlan plan = new RequestPlan();
    /** Why no fault can meet the output; empty if one can. */
    volatile String notShown = "";

    /** True if the application has written nothing that a gateway sees, which is right for a view in memory. */
    volatile boolean mayBeView;

    boolean isProcess;
    PassedClaims.Terms claims = PassedClaims.Terms.NONE;
    private final KillSequence sequence;
    private SameRecords records = new SameRecords(Map.of());
    /** That of the application's groups at the end, without the groups of the test. */
    private List<GroupProgress> progress = List.of();

    private Duration duration = Duration.ZERO;

    RunWithoutKill(Settings settings, KillSequence sequence) {
        this.settings = settings;
        this.sequence = sequence;
    }

    @Override
    public String name() {
        return "without a kill";
    }

    @Override
    public String play(List<?> arguments, TestBody test) throws Throwable {
        Deployment application = sequence.application.apply(arguments);
        Cluster cluster = application.cluster;
        Traffic traffic = application.connect(settings.clientId());
        Instances instances = application.instances();
        Gateways gateways = traffic.gateways();
        PassedClaims passed = new PassedClaims();
        OpenClaims open = new OpenClaims(cluster, instances, traffic, plan);

        try (gateways;
                application) {
            traffic.arm(new Trigger(recording(passed), false, Trigger.Needs.NOTHING, never -> {}));
            long startNanos = SystemTime.nanos();
            ExactClaims.of(cluster).listen((topic, checkAgain) -> {
                open.onClaimOn(topic);
                if (checkAgain.isPresent()) {
                    open.add(passed.add(checkAgain.get()), topic, checkAgain.get());
                }
            });
            try {
                test.run();
            } finally {
                ExactClaims.of(cluster).listen(null);
            }
            duration = SystemTime.since(startNanos);
            if (!passed.isEmpty()) {
                open.onEndOfTest();
                untilAtRest(cluster, traffic, () -> true, () -> false).await();
                passed.requireStill(open.notOutdated());
            }
            isProcess = IntStream.range(0, instances.stages()).anyMatch(instances::isProcess);
            // The test may end before the application has committed, which it then does while it stops.
            application.close();
            gateways.requireAlive();
            requireRequests(instances, gateways);
            notShown = isProcess ? "" : notShown(cluster, traffic);
        }
        requireComparedTopics(cluster.topics());
        records = recordsIn(cluster);
        claims = passed.terms();
        progress = GroupProgress.of(cluster, traffic.groups()::commitsFor);
        sequence.begin(this, ClusterSecrets.of(cluster));
        return "";
    }

    /** Returns a match that passes each step on to the plan and the claims, and never matches. */
    private Trigger.Match recording(PassedClaims passed) {
        return (exchange, step, request) -> {
            if (step.role() == Step.Role.FETCH) {
                passed.onInput();
            } else if (step.isOutput()) {
                passed.onOutput();
            }
            return plan.test(exchange, step, request);
        };
    }

    /** An application in this JVM goes on writing after its kill, wherever it does not write through its gateway. */
    private String notShown(Cluster cluster, Traffic traffic) {
        if (!traffic.topics().written().isEmpty()) {
            return "";
        }
        boolean comparesItsRecords = cluster.topics().stream()
                .anyMatch(topic -> settings.sameRecords().contains(topic)
                        && !traffic.topics().isRead(topic)
                        && !cluster.topic(topic).readCommittedRecords().isEmpty());
        mayBeView = !traffic.changesServices() && !comparesItsRecords;
        return traffic.changesServices() && !comparesItsRecords
                ? ""
                : "The output of the application does not pass the proxy, so a killed instance"
                        + " could go on writing it. Connect its producers to the address of"
                        + " start(...) and its database to instance.jdbcUrl(...), or run it as a process";
    }

    /** A topic may be missing beside others, as a dead letter topic is, unless its name looks like a typo. */
    private void requireComparedTopics(List<String> topics) {
        List<String> others = topics.stream()
                .filter(topic -> !settings.sameRecords().contains(topic))
                .toList();
        for (String compared : new TreeSet<>(settings.sameRecords())) {
            if (!topics.contains(compared)
                    && (others.size() == topics.size() || KnownNames.nearest(others, compared) != null)) {
                throw new IllegalStateException("The records of topic [" + compared
                        + "] cannot be compared, because it does not exist after the run without a kill. "
                        + new KnownNames("topics", others).insteadOf(compared)
                        + " If the topic is to stay empty, declare it.");
            }
        }
    }

    private void requireRequests(Instances instances, Gateways gateways) {
        if (instances.stages() == 0) {
            throw new IllegalStateException("The test has not started the application, so it cannot be killed. Start it"
                    + " with start(servers -> new Application(servers)) of the parameter TestedApplication");
        }
        if (!gateways.isUsed()) {
            throw new IllegalStateException("No client of the application has connected to the address that start(...)"
                    + " passes on, so it cannot be killed. Set it as bootstrap.servers of all its clients");
        }
        List<String> clientIds = plan.writers();
        // An application that keeps its offsets in a database changes nothing in Kafka.
        if (clientIds.isEmpty()
                ? plan.requests().isEmpty()
                : clientIds.stream().noneMatch(id -> id.startsWith(settings.clientId()))) {
            throw new IllegalStateException("No client with a client.id that begins with [" + settings.clientId()
                    + "] has written or committed anything, so there is no request to kill the application at. "
                    + (clientIds.isEmpty()
                            ? "No other client of the application has either; let the test wait for its output"
                            : "Clients of the application that have: " + clientIds));
        }
    }

    /** Returns true if the application keeps state outside of Kafka, from which it may write long after its commit. */
    boolean usesServices() {
        return plan.requests().stream().anyMatch(request -> request.kind().apiKey() == null);
    }

    /** Returns a wait until the application of a later run has finished. It ends at once unless it is needed and a topic is compared. */
    ApplicationWait untilDone(Cluster cluster, Traffic later, boolean isNeeded) {
        boolean waits = isNeeded && !settings.sameRecords().isEmpty();
        return new RepeatedTestWait(
                new SupervisedWaits(cluster::requireNoHalt),
                PATIENCE,
                duration,
                () -> !waits || isCommitted(cluster, later),
                () -> waits ? records.lackingIn(recordsIn(cluster)) : Set.of());
    }

    ApplicationWait untilAtRest(
            Cluster cluster, Traffic traffic, BooleanSupplier isReading, BooleanSupplier hasCommittedAll) {
        return new RestWait(
                new SupervisedWaits(cluster::requireNoHalt),
                PATIENCE.plus(duration.multipliedBy(3)),
                duration,
                isReading,
                hasCommittedAll,
                traffic::fetches);
    }

    /**
     * Returns true if commits prove that the application of a later run has finished its input so far. They prove nothing if it has a
     * store from which it could write after them.
     */
    boolean hasCommittedItsInput(Cluster cluster, Traffic later) {
        if (usesServices() || progress.stream().allMatch(group -> group.offsets() == 0)) {
            return false;
        }
        List<GroupProgress> now = GroupProgress.of(cluster, later.groups()::commitsFor);
        return (now.size() >= progress.size() && now.stream().allMatch(group -> group.lag() == 0))
                || isCommitted(cluster, later);
    }

    /** Returns true if the application of a later run has committed as much as in this run. It may do so only when it is stopped. */
    boolean isCommitted(Cluster cluster, Traffic later) {
        return GroupProgress.backlog(progress, cluster, later.groups()::commitsFor)
                .isEmpty();
    }

    /** Returns true if records are missing in the compared topics. */
    boolean isLacking(Cluster cluster) {
        return !records.lackingIn(recordsIn(cluster)).isEmpty();
    }

    /** Checks the records of the compared topics after the application was stopped. */
    void requireSameRecords(String name, Cluster cluster) {
        String difference = records.differenceOf(recordsIn(cluster));
        if (!difference.isEmpty()) {
            throw new AssertionError(name + ": " + Secrets.UNKNOWN.hide(difference));
        }
    }

    private SameRecords recordsIn(Cluster cluster) {
        return SameRecords.committedIn(cluster, settings.sameRecords());
    }
}
