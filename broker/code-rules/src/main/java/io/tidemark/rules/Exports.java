package io.tidemark.rules;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule that a module uses only those internal packages of another one that are offered to it.
 *
 * <p>A module lists its offers in the file {@code exports.txt} of its folder, in lines such as {@code io.tidemark.internal.audit to
 * chaos}. An internal type in a package with API has a line of its own. The broker offers all its packages.
 */
final class Exports {
    private static final String FILE = "exports.txt";
    private static final String TO = " to ";

    private Exports() {}

    /** Returns the rule for the module whose tests are running. Offers name it by its folder. */
    static CodeRule rule() {
        return new CodeRule(
                "a module uses only the internal packages that are offered to it",
                "Use the API or an offered package instead, or move the code to the module that needs it. Else change the file "
                        + FILE + " of the module that has the package",
                (code, _) -> violations(code, offersToThisModule()));
    }

    private static Set<String> offersToThisModule() {
        Path module = Path.of("").toAbsolutePath();
        Path root = module;
        while (!Files.isDirectory(root.resolve(".mvn"))) {
            root = Objects.requireNonNull(root.getParent(), "The module is in no checkout with a folder .mvn");
        }
        return offersTo(String.valueOf(module.getFileName()), linesBelow(root));
    }

    static List<String> violations(ModuleCode code, Set<String> offered) {
        Set<String> own =
                code.files().stream().map(ModuleCode.SourceFile::packageName).collect(Collectors.toSet());
        Map<String, String> used = new TreeMap<>();
        for (JavaClass type : code.classes()) {
            for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
                JavaClass target = outermost(dependency.getTargetClass().getBaseComponentType());
                if (!own.contains(target.getPackageName()) && isInternal(target)) {
                    used.putIfAbsent(
                            isInInternalPackage(target) ? target.getPackageName() : target.getName(),
                            ModuleCode.fileNameOf(type));
                }
            }
        }
        List<String> violations = new ArrayList<>();
        used.forEach((name, user) -> {
            if (!offered.contains(name)) {
                violations.add(user + " uses " + name + ", which is not offered to this module");
            }
        });
        offered.stream()
                .filter(name -> !used.containsKey(name))
                .forEachOrdered(name -> violations.add(name + " is offered to this module, which does not use it"));
        return violations;
    }

    static Set<String> offersTo(String module, List<String> lines) {
        Set<String> offered = new TreeSet<>();
        for (String line : lines) {
            String[] sides = line.split(TO, 2);
            if (!line.startsWith("#")
                    && sides.length == 2
                    && List.of(sides[1].split(", ")).contains(module)) {
                offered.add(sides[0]);
            }
        }
        return offered;
    }

    private static List<String> linesBelow(Path root) {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> folders = Files.list(root)) {
            for (Path file : folders.map(folder -> folder.resolve(FILE))
                    .filter(Files::exists)
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the files " + FILE + " below " + root, e);
        }
        return lines;
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(Exports::outermost).orElse(type);
    }

    private static boolean isInternal(JavaClass type) {
        String name = type.getName();
        return name.startsWith("io.tidemark.")
                && !name.startsWith("io.tidemark.broker.")
                && (isInInternalPackage(type) || type.isAnnotatedWith("io.tidemark.broker.types.ApiStatus$Internal"));
    }

    private static boolean isInInternalPackage(JavaClass type) {
        return (type.getPackageName() + ".").contains(".internal.");
    }
}
