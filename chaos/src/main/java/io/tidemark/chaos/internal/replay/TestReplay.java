package io.tidemark.chaos.internal.replay;

import io.tidemark.Cluster;
import io.tidemark.ClusterAccount;
import io.tidemark.ClusterRecording;
import io.tidemark.TestMistakes;
import io.tidemark.broker.disk.TemporaryFolder;
import io.tidemark.chaos.internal.engine.instances.ScheduledTasks;
import io.tidemark.chaos.internal.engine.instances.SupervisedWaits;
import io.tidemark.chaos.internal.engine.instances.WatchedInstance;
import io.tidemark.chaos.internal.engine.report.ReportFiles;
import io.tidemark.chaos.internal.engine.report.RunOutput;
import io.tidemark.chaos.internal.engine.result.Target;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.engine.topics.CommittedRecords;
import io.tidemark.chaos.internal.engine.traffic.Timing;
import io.tidemark.chaos.internal.replay.OriginalRecords.Sent;
import io.tidemark.chaos.internal.replay.OriginalRun.Moment;
import io.tidemark.chaos.internal.replay.comparison.Expectation;
import io.tidemark.chaos.internal.replay.comparison.Guarantees;
import io.tidemark.chaos.internal.replay.comparison.Outcome;
import io.tidemark.chaos.internal.replay.comparison.ReplayHistory;
import io.tidemark.chaos.internal.replay.comparison.UnseenCauses;
import io.tidemark.chaos.internal.replay.loop.CannotReplay;
import io.tidemark.chaos.internal.replay.loop.Noise;
import io.tidemark.chaos.internal.replay.loop.ReplaySequence;
import io.tidemark.chaos.internal.replay.report.BurstResult;
import io.tidemark.chaos.internal.replay.report.TestResult;
import io.tidemark.chaos.internal.replay.request.ReplayRequest;
import io.tidemark.chaos.internal.replay.request.ReplayRequest.Demands;
import io.tidemark.chaos.internal.stores.LastRestore;
import io.tidemark.chaos.internal.stores.SavedStores;
import io.tidemark.chaos.internal.stores.StoreGuard;
import io.tidemark.internal.content.secrets.Secrets;
import io.tidemark.internal.support.failures.Mistake;
import io.tidemark.state.GroupState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Pauses the application of a test that has passed, runs the loop for each burst of its input, and leaves all as it was. */
final class TestReplay {
    /** The wait for work that the test has not waited for. An offset that a timer commits may take longer. */
    private static final Duration LATE_WORK = Duration.ofSeconds(2);

    /** Each repetition knows more tables than the one before, so only generated names of tables lead this far. */
    private static final int MOST_REPETITIONS = 50;

    private final String name;
    private final ReplayRequest test;
    private final Cluster cluster;
    private final OriginalRun own;
    private final List<ReplayedApplication> applications;
    private final Map<Object, String> firstTests;
    private final RunOutput output;
    private final TestTerms terms;
    private final SuiteLimits limits;
    private final Set<String> ignored;
    private final StoreChanges storeChanges;
    private final SupervisedWaits waits;
    private final List<BurstResult> results = new ArrayList<>();
    private final IneffectiveInput ineffective = new IneffectiveInput();
    private final Noise noise = new Noise();
    private boolean hasSentInput;

    /** @param firstTests the first test of the run that has caused each set of steps */
    TestReplay(
            ReplayRequest test,
            OriginalRun own,
            List<ReplayedApplication> applications,
            Map<Object, String> firstTests,
            TestTerms terms,
            RunOutput output) {
        this.name = ReportFiles.withoutPackage(test.name());
        this.test = test;
        this.cluster = test.clusters().getFirst();
        this.own = own;
        this.applications = applications;
        this.firstTests = firstTests;
        this.output = output;
        this.terms = terms;
        this.limits = terms.limits();
        this.ignored = new HashSet<>(limits.ignored);
        test.demands().map(Demands::ignoring).ifPresent(ignored::addAll);
        this.storeChanges = new StoreChanges(own.stores, own.beforeTest);
        this.waits = new SupervisedWaits(() -> {
            cluster.requireNoHalt();
            limits.requireTime();
        });
    }

    TestResult play() {
        String obstacle = "";
        try {
            limits.requireTime();
            awaitOwnWork();
            CommittedRecords.noteSecrets(cluster, partition -> 0);
            Set<String> reading = readingGroups();
            Set<String> paused = new HashSet<>();
            DatabaseLogins logins = new DatabaseLogins(test.databases());
            StoreGuard guard = new StoreGuard(own.stores, logins);
            try (RunScope scope = new RunScope(cluster, true, limits);
                    TemporaryFolder folder = TemporaryFolder.create(Path.of(System.getProperty("java.io.tmpdir")));
                    LastRestore _ = new LastRestore(own.stores, guard, terms.progress()::note)) {
                List<WatchedInstance> started = StartedApplications.of(cluster).instances();
                applications.forEach(application -> application.pause(scope));
                own.sockets.onEndOfTest(started);
                paused.addAll(reading);
                paused.removeAll(readingGroups());
                // The limit may have ended the wait for a task that still runs.
                limits.requireTime();
                prepareAndPlay(scope, folder.path(), logins, guard);
            } finally {
                // Only the last restore finds what is not undone.
                results.forEach(result -> result.guarantees().reliedOn().addAll(own.stores.reliedOn()));
                // A later test may send at once to a consumer that begins at the latest offset.
                if (applications.stream().allMatch(ReplayedApplication::resumes)) {
                    new SupervisedWaits(cluster::requireNoHalt)
                            .until(Timing.REBALANCE, () -> readingGroups().containsAll(paused));
                }
            }
        } catch (IOException | RuntimeException | LinkageError e) {
            obstacle = Stream.concat(
                            limits.whyOver().stream(),
                            Stream.concat(Stream.of(e), Stream.of(e.getSuppressed()))
                                    .map(RecordedTest::reasonOf))
                    .distinct()
                    .collect(Collectors.joining(". Also, "));
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            LoggerFactory.getLogger(TestReplay.class)
                    .debug("{} is not replayed to its end: {}", name, Secrets.KNOWN.hide(trace.toString()));
        }
        if (obstacle.isEmpty() && results.isEmpty()) {
            obstacle = "its application reads none of the records that it sends";
        }
        return new TestResult(name, results, obstacle, hasSentInput, "");
    }

    private interface Finish extends AutoCloseable {
        @Override
        void close();
    }

    private void awaitOwnWork() {
        waits.until(
                LATE_WORK,
                () -> own.isSilentFor(Timing.MOMENT)
                        && ClusterAccount.workInProgress(cluster).isEmpty());
    }

    private Set<String> readingGroups() {
        return cluster.groupIds().stream()
                .flatMap(id -> cluster.group(id).snapshotIfPresent().stream())
                .filter(group -> group.state().equals(GroupState.STABLE)
                        && !group.assigned().isEmpty())
                .map(GroupState::groupId)
                .collect(Collectors.toSet());
    }

    private void prepareAndPlay(RunScope scope, Path folder, DatabaseLogins logins, StoreGuard guard) {
        List<Moment> moments = own.end();
        if (!own.obstacle().isEmpty()) {
            throw new CannotReplay(own.obstacle());
        }
        OriginalRecords records = new OriginalRecords(cluster, moments, own.atCommits());
        ClusterRecording recording = ClusterRecording.save(cluster, folder.resolve("own.zip"));
        Set<String> waived = new HashSet<>(ignored);
        test.demands().map(Demands::notSeen).ifPresent(waived::addAll);
        ScheduledTasks.of(scope).switchOn();
        own.stores.beginReplays(
                moments.stream()
                        .flatMap(moment -> Stream.concat(Stream.of(moment.stores()), moment.atDelivery().stream()))
                        .toList(),
                new SavedStores.Terms(waived, terms.progress()::note));
        ReplayEnvironment environment = new ReplayEnvironment(
                cluster,
                applications.stream()
                        .flatMap(one -> one.factories(scope, logins).stream())
                        .toList(),
                own.stores,
                guard,
                output,
                test.patience(),
                ScheduledTasks.of(scope),
                terms);
        Burst.Timeline timeline = new Burst.Timeline(
                records.all,
                moments.getLast(),
                new HashSet<>(),
                new HashSet<>(),
                (one, other) ->
                        !own.stores.changes(one, other).stream().map(Target::of).allMatch(noise::includes));
        UnproxiedWrites unproxied = new UnproxiedWrites(scope, own.sockets, waived, this::onChangePastProxy);
        try (Finish _ = unproxied::requireNone) {
            playBursts(records, timeline, recording, folder, environment, unproxied);
        } finally {
            hasSentInput = unproxied.hasSentInput();
            unproxied.addTo(results, ignored, storeChanges.writtenAtStart());
        }
        ineffective.removeFrom(results);
    }

    /** A test with {@code @Replay} fails for each obstacle. Any other must fail for this one too. */
    private void onChangePastProxy(String change) {
        if (test.demands().isEmpty()) {
            TestMistakes.of(cluster).report(new Mistake("The replays have ended:", change));
        }
    }

    private void playBursts(
            OriginalRecords records,
            Burst.Timeline timeline,
            ClusterRecording recording,
            Path folder,
            ReplayEnvironment environment,
            UnproxiedWrites unproxied) {
        Predicate<Sent> mayBeInput = any -> true;
        int next = 0;
        int repetitions = 0;
        BurstSearch search = new BurstSearch(test.stores().isEmpty());
        while (next < records.all.size()) {
            Sent first = records.all.get(next);
            if (!mayBeInput.test(first) || timeline.mistaken().contains(first) || !records.mayBeDelivered(first)) {
                next++;
                search = new BurstSearch(test.stores().isEmpty());
                continue;
            }
            Burst burst = search.burstAt(timeline, next);
            Set<String> writtenAtStart = Set.copyOf(storeChanges.writtenAtStart());
            try (ClusterCopies copies = new ClusterCopies(
                    recording, burst.start().time(), records.firstOffsets(), folder.resolve("copy.zip"))) {
                play(burst, search, copies, environment, unproxied);
                timeline.ofApplication().addAll(burst.authorship().repeated());
                if (search.endsWith(burst)) {
                    mayBeInput = burst::mayBeInput;
                    next += burst.input().isEmpty() ? 1 : burst.length();
                    search = new BurstSearch(test.stores().isEmpty());
                }
            } catch (Noise.Found e) {
                // A later replay may have fewer turns of a circle than the test had.
                burst.authorship().repeated().stream()
                        .filter(sent -> noise.includesTopic(sent.topic()))
                        .forEach(timeline.ofApplication()::add);
            } catch (OtherInput e) {
                timeline.mistaken().addAll(burst.authorship().mistaken());
                storeChanges.writtenAtStart().retainAll(writtenAtStart);
            } catch (ClusterReplayDriver.NotPrepared e) {
                if (++repetitions > MOST_REPETITIONS) {
                    throw new CannotReplay(
                            "its application holds locks or snapshots while it reaches new tables in each of "
                                    + MOST_REPETITIONS + " replays, so they cannot be undone. Use ExactlyOnce");
                }
            }
        }
    }

    private void play(
            Burst burst,
            BurstSearch search,
            ClusterCopies copies,
            ReplayEnvironment environment,
            UnproxiedWrites unproxied) {
        SharedSteps shared = new SharedSteps(
                firstTests,
                applications.stream().map(ReplayedApplication::identity).toList(),
                test.demands().isEmpty());
        ClusterReplayDriver driver =
                new ClusterReplayDriver(environment, burst, copies, storeChanges, ignored, shared, unproxied, noise);
        ReplaySequence loop = new ReplaySequence(driver, waits, test.patience().toMillis(), ignored);
        try (Finish _ = driver::abandon) {
            if (!hasEffect(burst, search, driver, loop)) {
                return;
            }
            driver.lead(loop);
        } catch (ClusterReplayDriver.NoInput e) {
            return;
        } catch (OtherInput | Noise.Found | ClusterReplayDriver.NotPrepared e) {
            throw e;
        } catch (RuntimeException e) {
            if (!limits.isOver()) {
                driver.faults.kinds.onFailure();
            }
            conclude(burst, driver, loop, "not all faults were tried. The last line of this test says why");
            throw e;
        }
        driver.faults.kinds.onEnd();
        boolean wasTried =
                loop.history().filter(runs -> !runs.trials().isEmpty()).isPresent();
        conclude(burst, driver, loop, limits.whyUnfinished(wasTried))
                .filter(report -> wasTried && limits.prunes)
                .ifPresent(report -> shared.onReplayed(
                        name, report.settledKinds(), loop.history().orElseThrow(), report.guarantees()));
    }

    /** Adds the report of a burst, if the runs that each comparison needs have ended. */
    private Optional<BurstResult> conclude(
            Burst burst, ClusterReplayDriver driver, ReplaySequence loop, String whyUnfinished) {
        return loop.history().map(history -> {
            Guarantees guarantees = loop.complete(guaranteesOf(history, driver));
            guarantees.reliedOn().addAll(driver.reliedOn());
            BurstResults.addUncountedRepeats(
                    guarantees, loop.compacted(), driver.faults.names().steps());
            BurstResult result =
                    BurstResults.of(burst, history, guarantees, loop.droppingFaults(), driver.faults, whyUnfinished);
            results.add(result);
            return result;
        });
    }

    /** Runs the replays without a fault. Ends after the first if that shows that the burst is another, or is no input at all. */
    private boolean hasEffect(Burst burst, BurstSearch search, ClusterReplayDriver driver, ReplaySequence loop) {
        driver.lead(() -> driver.firstOutcome().isPresent() ? Optional.empty() : loop.next());
        Outcome first = driver.firstOutcome().orElseThrow();
        Guarantees ofFirst = guaranteesOf(new ReplayHistory(first, List.of(first), List.of()), driver);
        ofFirst.findings().keySet().removeIf(noise::includes);
        if (!burst.hasInputOfTest()) {
            // The application may need both records to write anything.
            return ofFirst.findings().keySet().stream().anyMatch(place -> !place.equals(Guarantees.APPLICATION));
        }
        if (driver.neverFinishes() && burst.hasLaterInput()) {
            search.joinWithNext(burst);
            throw new Noise.Found();
        }
        ReplayHistory history = new ReplayHistory(driver.original(), List.of(first), List.of());
        Expectation expected = Expectation.of(history.original(), history.undisturbed(), ignored);
        if (burst.authorship().explains(expected.unrepeatable().keySet(), expected.compacted())) {
            throw new OtherInput();
        }
        boolean hasEffect = !IneffectiveInput.includes(burst, ofFirst);
        if (hasEffect) {
            driver.lead(() -> loop.history().isPresent() ? Optional.empty() : loop.next());
            history = loop.history().orElseThrow();
        }
        Set<Target> differing = Expectation.differing(history.original(), history.undisturbed(), ignored);
        if (!search.accepts(differing, burst.endsInDoubt(), burst.canBeDivided())) {
            throw new OtherInput();
        }
        if (!hasEffect) {
            driver.faults.kinds.onEnd();
            BurstResult report = BurstResults.of(
                    burst,
                    history,
                    guaranteesOf(history, driver),
                    Set.of(),
                    driver.faults,
                    limits.whyUnfinished(false));
            results.add(report);
            ineffective.add(report, burst.topics(), differing.isEmpty() || burst.wasCommittedWithoutEffect());
        }
        return hasEffect;
    }

    /** A place that only earlier work writes has a row only if it shows a difference. */
    private Guarantees guaranteesOf(ReplayHistory history, ClusterReplayDriver driver) {
        Guarantees all = Guarantees.of(history, ignored);
        driver.onlyOfEarlierWork().forEach(all::excuseUnreached);
        if (all.findings().isEmpty()) {
            all.addUnseen(Guarantees.APPLICATION, UnseenCauses.NO_OUTPUT, "");
        }
        return all;
    }

    /** The test's own run differs from the replays of a burst, and other input may explain that. */
    private static final class OtherInput extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
