package io.tidemark.chaos.model;

import io.tidemark.RunningTests;
import io.tidemark.chaos.model.Design.Role;
import io.tidemark.chaos.model.Topics.Entry;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The applications of a sequence and their topics. */
final class Applications {
    final Topics topics;
    final Map<Role, Application> byRole = new EnumMap<>(Role.class);
    /** The records from before the running test; null if no test has begun. */
    @Nullable
    Set<Entry> beforeTest;
    /** The partitions that the paused or killed broker has led, as in {@code bills-0}. */
    final Set<String> ledByLostBroker = new TreeSet<>();

    /** How the input topic has last lost records. */
    @Nullable
    Trap lastLoss;

    Applications(Topics topics) {
        this.topics = topics;
    }

    Collection<Application> all() {
        return byRole.values();
    }

    List<Instance> instances() {
        return all().stream().flatMap(each -> each.instances().stream()).toList();
    }

    /** The test ends with the cluster. */
    void beginTest() {
        var _ = RunningTests.of(topics.cluster).begin("generated");
        beforeTest = topics.everWritten();
    }

    void close() {
        instances().forEach(Instance::close);
    }
}
