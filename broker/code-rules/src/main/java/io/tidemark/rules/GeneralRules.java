package io.tidemark.rules;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The rules for every module. A test of each module applies them to its main code:
 *
 * <pre>{@code
 * GeneralRules.check(
 *         ModuleCode.ofThisModule(),
 *         Map.of(GeneralRules.NO_REFLECTION, Map.of("Codec", "looks up the codecs that a user has added")));
 * }</pre>
 */
public final class GeneralRules {
    public static final CodeRule NULL_MARKED = new CodeRule(
            "packages are @NullMarked",
            "The build checks for null only in marked packages. Add a package-info.java with @NullMarked and a short"
                    + " description of the package",
            (code, exceptions) -> code.classes().stream()
                    .map(javaClass -> javaClass.getPackage())
                    .filter(javaPackage -> !javaPackage.isAnnotatedWith(NullMarked.class))
                    .map(javaPackage -> javaPackage.getName())
                    .filter(name -> !exceptions.contains(name))
                    .distinct()
                    .sorted()
                    .map(name -> "package " + name + " has no @NullMarked package-info")
                    .toList());

    public static final CodeRule NO_STATIC_STATE = StaticState.rule();

    /** Bans what finds and calls code by name. Handling a {@code Method} that JUnit passes on is no harm. */
    private static final Ban REFLECTION = Ban.ofTypes(
                    "reflection and class-path scans",
                    "reflection slows down the start of a cluster and hides which code calls which",
                    "a constructor call where the objects are wired",
                    "java.util.ServiceLoader",
                    "java.lang.reflect.Array",
                    "java.lang.reflect.Proxy")
            .andMembers(
                    "java.lang.Class.forName",
                    "java.lang.Class.getConstructor",
                    "java.lang.Class.getConstructors",
                    "java.lang.Class.getDeclaredConstructor",
                    "java.lang.Class.getDeclaredConstructors",
                    "java.lang.Class.getDeclaredField",
                    "java.lang.Class.getDeclaredFields",
                    "java.lang.Class.getDeclaredMethod",
                    "java.lang.Class.getDeclaredMethods",
                    "java.lang.Class.getField",
                    "java.lang.Class.getFields",
                    "java.lang.Class.getMethod",
                    "java.lang.Class.getMethods",
                    "java.lang.ClassLoader.loadClass",
                    "java.lang.invoke.MethodHandles$Lookup.findClass",
                    "java.lang.invoke.MethodHandles$Lookup.findConstructor",
                    "java.lang.invoke.MethodHandles$Lookup.findStatic",
                    "java.lang.invoke.MethodHandles$Lookup.findVirtual",
                    "java.lang.reflect.Constructor.newInstance",
                    "java.lang.reflect.Field.get",
                    "java.lang.reflect.Field.set",
                    "java.lang.reflect.Method.invoke");

    public static final CodeRule NO_REFLECTION = CodeRule.ofClasses(
            "no code uses " + REFLECTION.name(),
            "Use " + REFLECTION.instead() + " instead: " + REFLECTION.reason(),
            REFLECTION::violationsIn);

    private static final Ban HTTP_SERVERS = Ban.ofTypes(
            "the JDK's HTTP server",
            "it refuses the requests of foreign web pages",
            "io.tidemark.internal.support.http.GuardedServer",
            "com.sun.net.httpserver.HttpServer",
            "com.sun.net.httpserver.HttpsServer");

    public static final CodeRule GUARDED_HTTP = CodeRule.ofClasses(
            "only one class uses " + HTTP_SERVERS.name(),
            "Use " + HTTP_SERVERS.instead() + " instead: " + HTTP_SERVERS.reason(),
            type -> type.getName().equals(HTTP_SERVERS.instead()) ? List.of() : HTTP_SERVERS.violationsIn(type));

    public static final CodeRule CONSTRUCTOR_PARAMETERS = Sizes.constructors(8);
    public static final CodeRule NO_PACKAGE_CYCLES = PackageCycles.rule();
    public static final CodeRule OFFERED_PACKAGES = Exports.rule();

    static final List<CodeRule> ALL = List.of(
            NULL_MARKED,
            NO_STATIC_STATE,
            NO_REFLECTION,
            GUARDED_HTTP,
            CONSTRUCTOR_PARAMETERS,
            NO_PACKAGE_CYCLES,
            OFFERED_PACKAGES);

    private GeneralRules() {}

    /**
     * Checks all rules.
     *
     * @param exceptions by rule: what may break it, each with the reason; see {@link CodeRule#check}
     * @throws AssertionError with all violations of all rules
     */
    public static void check(ModuleCode code, Map<CodeRule, Map<String, String>> exceptions) {
        String report = ALL.stream()
                .map(rule -> rule.report(code, exceptions.getOrDefault(rule, Map.of())))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
        if (!report.isEmpty()) {
            throw new AssertionError(report);
        }
    }
}
