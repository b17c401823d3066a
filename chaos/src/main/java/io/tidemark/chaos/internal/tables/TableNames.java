package io.tidemark.chaos.internal.tables;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Names the tables of one database in lower case. A table has its schema in its name only if another one has taken the name. */
public final class TableNames {
    private final Map<ObjectName, String> names = new HashMap<>();
    private final Set<String> taken = new HashSet<>();

    public String of(ObjectName id) {
        return names.computeIfAbsent(id, first -> {
            String name = Stream.of(id.name(), id.owner() + "." + id.name())
                    .map(TableQuery::lowerCase)
                    .filter(free -> !taken.contains(free))
                    .findFirst()
                    .orElse("\"" + id.owner() + "\".\"" + id.name() + "\"");
            taken.add(name);
            return name;
        });
    }

    /** Frees the names of all other tables. */
    void retain(Collection<ObjectName> ids) {
        names.keySet().retainAll(ids);
        taken.retainAll(Set.copyOf(names.values()));
    }
}
