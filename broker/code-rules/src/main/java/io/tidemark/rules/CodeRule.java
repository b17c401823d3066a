package io.tidemark.rules;

import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A rule that is checked on the code of a module.
 *
 * @param name what the rule demands
 * @param advice the reason, and what to do with code that breaks the rule
 * @param search finds the code that breaks the rule
 */
public record CodeRule(String name, String advice, Search search) {
    /** Finds the code that breaks a rule. */
    @FunctionalInterface
    public interface Search {
        /**
         * Describes each violation in one text.
         *
         * @param exceptions what may break the rule: files by their names without {@code .java}, packages by their full
         *     names
         */
        List<String> violations(ModuleCode code, Set<String> exceptions);
    }

    /** Returns a rule that looks at one class at a time. An exception is for all classes of a file. */
    static CodeRule ofClasses(String name, String advice, Function<JavaClass, List<String>> violationsIn) {
        return new CodeRule(
                name,
                advice,
                (code, exceptions) -> code.classes().stream()
                        .filter(javaClass -> !exceptions.contains(ModuleCode.fileNameOf(javaClass)))
                        .flatMap(javaClass -> violationsIn.apply(javaClass).stream())
                        .sorted()
                        .toList());
    }

    /**
     * Checks the rule.
     *
     * @param exceptions what may break the rule, as {@link Search} names it, each with the reason
     * @throws AssertionError if anything else breaks the rule, or if an exception is no longer needed
     */
    public void check(ModuleCode code, Map<String, String> exceptions) {
        String report = report(code, exceptions);
        if (!report.isEmpty()) {
            throw new AssertionError(report);
        }
    }

    /** Describes all violations and all exceptions that are no longer needed; empty if there are none. */
    String report(ModuleCode code, Map<String, String> exceptions) {
        List<String> violations = search.violations(code, exceptions.keySet());
        StringBuilder report = new StringBuilder();
        if (!violations.isEmpty()) {
            report.append("Rule: ").append(name).append(".\n").append(advice).append(".\n");
            violations.forEach(
                    violation -> report.append("  ").append(violation).append('\n'));
        }
        new TreeMap<>(exceptions).forEach((exception, reason) -> {
            Set<String> others = new TreeSet<>(exceptions.keySet());
            others.remove(exception);
            if (search.violations(code, others).equals(violations)) {
                report.append("Delete the exception for [")
                        .append(exception)
                        .append("] from the rule [")
                        .append(name);
                report.append("]: nothing there breaks it any more. The reason was: ")
                        .append(reason)
                        .append('\n');
            }
        });
        return report.toString();
    }

    @Override
    public String toString() {
        return name;
    }
}
