package io.tidemark.chaos.model;

import io.tidemark.chaos.model.Design.Commits;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.Design.Role;
import java.util.List;
import java.util.stream.Stream;

/** Starts, steps and stops applications. */
final class ApplicationCalls {
    private ApplicationCalls() {}

    static void createTopics(Trial trial) {
        int partitions = trial.shape.partitions();
        int replicas = trial.shape.has(Shape.Option.ONE_REPLICA) ? 1 : trial.shape.brokers();
        trial.applications = new Applications(trial.get(
                "Topics topics = new Topics(cluster, " + partitions + ", " + replicas + ")",
                () -> new Topics(trial.cluster, partitions, replicas)));
        InputCalls.write(trial, Topics.UNRELATED, 0);
    }

    /** Starts an application between the input and the output. */
    static void startMain(Trial trial) {
        if (trial.applications.all().isEmpty() && trial.below(3) == 0) {
            start(trial, Role.FIRST_STAGE);
            start(trial, Role.SECOND_STAGE);
        } else if (!trial.applications.byRole.containsKey(Role.DIRECT)) {
            start(trial, Role.DIRECT);
        }
    }

    static void startAnother(Trial trial) {
        trial.withOne(
                Stream.of(Role.values())
                        .filter(role -> !trial.applications.byRole.containsKey(role))
                        .toList(),
                role -> start(trial, role));
    }

    private static void start(Trial trial, Role role) {
        Design design = Design.draw(trial, role);
        Application application = trial.get(
                "var %s = new Application(topics, %s)".formatted(variable(role), design.java()),
                () -> new Application(trial.applications.topics, design));
        trial.applications.byRole.put(role, application);
        startInstance(trial, application);
    }

    static Instance startInstance(Trial trial, Application application) {
        String name = trial.newName("app");
        return trial.get(
                "var %s = %s.start('%s')".formatted(name, variable(application.design.role()), name),
                () -> application.start(name));
    }

    private static String variable(Role role) {
        return role.groupId().replace("-", "");
    }

    /** Lets one instance take some steps, and checks the assertions between them. */
    static void step(Trial trial) {
        trial.withOne(trial.applications.instances(), instance -> {
            step(trial, instance);
            for (int more = trial.below(4);
                    more > 0 && trial.applications.instances().contains(instance);
                    more--) {
                trial.check();
                step(trial, instance);
            }
        });
    }

    private static void step(Trial trial, Instance instance) {
        if (!instance.inHand.isEmpty()) {
            call(trial, instance, "work", instance::work);
        } else if (instance.isInTransaction() && trial.below(4) == 0) {
            call(trial, instance, "abort", instance::abort);
        } else if (instance.holdsRecords() && (!instance.owesCommit || trial.below(3) == 0)) {
            call(trial, instance, "flush", instance::flush);
        } else if (instance.owesCommit) {
            call(trial, instance, "commit", instance::commit);
        } else if (instance.application.former.contains(instance)) {
            call(trial, instance, "stop", instance::stop);
        } else {
            call(trial, instance, "poll", instance::poll);
        }
    }

    /** Lets the applications between the input and the output do all their work. */
    static void catchUp(Trial trial) {
        for (Application application : trial.applications.all()) {
            if (!application.design.role().sink.isEmpty() || trial.below(3) == 0) {
                catchUp(trial, application);
            }
        }
    }

    private static void catchUp(Trial trial, Application application) {
        for (Instance former : List.copyOf(application.former)) {
            finishRecords(trial, former);
            if (application.former.contains(former)) {
                call(trial, former, "stop", former::stop);
            }
        }
        if (application.current != null) {
            finishRecords(trial, application.current);
        }
        // One poll of a share consumer returns the records of one broker.
        int rounds = application.design.reading() == Reading.SHARE ? 3 : 1;
        for (; rounds > 0 && !(application.isSteady && application.hasShownThatItIsDone()); rounds--) {
            if (application.current == null) {
                startInstance(trial, application);
            } else {
                call(trial, application.current, "poll", application.current::poll);
            }
            trial.check();
            finishRecords(trial, application.current);
        }
    }

    /** Works on the records in hand, commits, and only then flushes. */
    static void finishRecords(Trial trial, Instance instance) {
        if (!instance.inHand.isEmpty()) {
            call(trial, instance, "work", instance::work);
        }
        if (instance.owesCommit) {
            call(trial, instance, "commit", instance::commit);
        }
        if (instance.holdsRecords()) {
            trial.check();
            call(trial, instance, "flush", instance::flush);
        }
    }

    /** Commits the positions once more, as an automatic commit does. */
    static void commitAgain(Trial trial) {
        for (Instance instance : trial.applications.instances()) {
            if (instance.inHand.isEmpty() && instance.application.design.commits() != Commits.NEVER) {
                call(trial, instance, "commit", instance::commit);
            }
        }
    }

    static void stop(Trial trial) {
        trial.withOne(trial.applications.instances(), instance -> call(trial, instance, "stop", instance::stop));
    }

    /** Begins a test on a cluster whose applications have finished the work of earlier tests, and keep polling. */
    static void beginTest(Trial trial) {
        Applications applications = trial.applications;
        if (applications.beforeTest != null) {
            return;
        }
        applications.all().forEach(each -> catchUp(trial, each));
        if (applications.all().stream().allMatch(each -> each.current != null && each.hasShownThatItIsDone())) {
            trial.call("RunningTests.of(cluster).begin('generated')", applications::beginTest);
            applications.instances().forEach(instance -> call(trial, instance, "poll", instance::poll));
        }
    }

    private static void call(Trial trial, Instance instance, String method, Runnable step) {
        trial.call(instance.name + "." + method + "()", step);
    }
}
