package io.tidemark.chaos;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static java.util.Map.entry;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The table of the parts of this module in ARCHITECTURE.md as data, and its rule. Change both together. */
final class Parts {
    private enum Part {
        CLOCK,
        TABLES(CLOCK),
        FAULTS(CLOCK),
        PROXY(CLOCK, TABLES),
        ENGINE(CLOCK, FAULTS, PROXY),
        STORES(CLOCK, TABLES, PROXY, ENGINE),
        REPLAY(CLOCK, FAULTS, PROXY, ENGINE, STORES),
        NUMBERED_VERDICT(CLOCK, TABLES, FAULTS, PROXY, ENGINE),
        KILL_TESTS(CLOCK, FAULTS, PROXY, ENGINE),
        SUITE(CLOCK, TABLES, FAULTS, ENGINE),
        ENTRY_POINTS(CLOCK, FAULTS, PROXY, ENGINE, STORES, REPLAY, NUMBERED_VERDICT, KILL_TESTS);

        @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
        private final Set<Part> mayUse;

        Part(Part... mayUse) {
            this.mayUse = Set.of(mayUse);
        }
    }

    /** The part of each package. A subpackage belongs to its parent, except those of the root. */
    private static final Map<String, Part> TABLE = Map.ofEntries(
            entry("internal.time", Part.CLOCK),
            entry("internal.tables", Part.TABLES),
            entry("", Part.FAULTS),
            entry("schedule", Part.FAULTS),
            entry("history", Part.FAULTS),
            entry("internal.strikes", Part.FAULTS),
            entry("internal.members", Part.FAULTS),
            entry("internal.proxy", Part.PROXY),
            entry("internal.engine", Part.ENGINE),
            entry("internal.stores", Part.STORES),
            entry("internal.replay", Part.REPLAY),
            entry("internal.numbered", Part.NUMBERED_VERDICT),
            entry("internal.killtests", Part.KILL_TESTS),
            entry("internal.suite", Part.SUITE),
            entry("exactlyonce", Part.ENTRY_POINTS),
            entry("internal.frameworks", Part.ENTRY_POINTS));

    private final String root;

    /** @param root the package to which the names of the table are relative */
    Parts(String root) {
        this.root = root;
    }

    ArchRule rule() {
        return classes()
                .should(new ArchCondition<JavaClass>("use only the parts that the table allows") {
                    @Override
                    public void check(JavaClass type, ConditionEvents events) {
                        checkClass(type, events);
                    }
                })
                .because(
                        "whoever changes one product must not have to read another; move what both need to the engine instead");
    }

    private void checkClass(JavaClass type, ConditionEvents events) {
        Optional<Part> from = partOf(type);
        if (from.isEmpty()) {
            events.add(SimpleConditionEvent.violated(
                    type,
                    type.getName()
                            + " is in a package that the table does not have: add it here and in ARCHITECTURE.md"));
            return;
        }
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
            partOf(dependency.getTargetClass().getBaseComponentType())
                    .filter(to -> to != from.get() && !from.get().mayUse.contains(to))
                    .ifPresent(to -> events.add(SimpleConditionEvent.violated(
                            dependency, from.get() + " uses " + to + ": " + dependency.getDescription())));
        }
    }

    private Optional<Part> partOf(JavaClass type) {
        String name = type.getPackageName() + ".";
        return TABLE.entrySet().stream()
                .filter(row -> row.getKey().isEmpty()
                        ? name.equals(root + ".")
                        : name.startsWith(root + "." + row.getKey() + "."))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
