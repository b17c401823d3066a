package io.tidemark.broker.group;

import io.tidemark.broker.config.ConfigValues;
import io.tidemark.broker.config.PluginConfigs;
import io.tidemark.broker.group.assignment.PartitionAssignor;
import io.tidemark.broker.group.assignment.RangeAssignor;
import io.tidemark.broker.group.assignment.UniformAssignor;
import io.tidemark.broker.group.share.SimpleAssignor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The assignors of a broker's group coordinator.
 *
 * @param consumer those from which members of consumer groups choose, the default first
 * @param share the one of all share groups
 */
public record Assignors(List<PartitionAssignor> consumer, PartitionAssignor share) {
    public Assignors {
        consumer = List.copyOf(consumer);
    }

    /**
     * Returns the assignors that the configs name.
     *
     * @param custom the assignors that were loaded, by the names of their classes
     */
    public static Assignors of(ConfigValues values, Map<String, PartitionAssignor> custom) {
        List<PartitionAssignor> consumer = new ArrayList<>();
        for (String name : values.listValue(PluginConfigs.CONSUMER_ASSIGNORS)) {
            consumer.add(named(name, custom));
        }
        return new Assignors(
                consumer, named(values.listValue(PluginConfigs.SHARE_ASSIGNORS).getFirst(), custom));
    }

    private static PartitionAssignor named(String name, Map<String, PartitionAssignor> custom) {
        return switch (PluginConfigs.shortName(name)) {
            case "uniform" -> new UniformAssignor();
            case "range" -> new RangeAssignor();
            case "simple" -> new SimpleAssignor();
            default -> Objects.requireNonNull(custom.get(name), name);
        };
    }
}
