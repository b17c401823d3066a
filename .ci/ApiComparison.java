import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javassist.CtMethod;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.ClassFile;
import javassist.bytecode.FieldInfo;

/**
 * Compares the stored signatures of the last release with new jars. It accepts a break if the changelog's newest upgrade steps name it
 * in backticks: as {@code Type.member}, as {@code new Type} for a constructor or the components of a record, or as {@code Type} before
 * the words "is removed". {@code .ci/api} runs it.
 *
 * <p>Arguments: the file of {@code ApiSignatures}, the changelog, and the new jars.
 */
final class ApiComparison {
    private static final String OTHER_COMPONENTS = "RECORD_COMPONENTS_CHANGED";
    private static final Pattern UPGRADE_STEPS = Pattern.compile("(?ms)^### Upgrade steps$(.*?)^##");

    public static void main(String[] arguments) throws IOException {
        String steps = UPGRADE_STEPS
                .matcher(Files.readString(Path.of(arguments[1])))
                .results()
                .map(section -> section.group(1))
                .findFirst()
                .orElse("");
        System.exit(isKept(arguments[0], List.of(arguments).subList(2, arguments.length), steps) ? 0 : 1);
    }

    private static boolean isKept(String release, List<String> newJars, String steps) throws IOException {
        List<String> oldJars = List.of(release);
        Map<String, ClassFile> oldClasses = classesIn(oldJars);
        Map<String, ClassFile> newClasses = classesIn(newJars);
        Properties api = new Properties();
        Properties artifacts = new Properties();
        try (JarFile stored = new JarFile(release)) {
            api.load(stored.getInputStream(stored.getEntry("types.txt")));
            artifacts.load(stored.getInputStream(stored.getEntry("artifacts.txt")));
        }

        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        List<JApiClass> compared = new JarArchiveComparator(options)
                .compare(archives(oldJars), archives(newJars)).stream()
                        .filter(type -> api.containsKey(type.getFullyQualifiedName()))
                        .toList();
        int broken = 0;
        for (JApiClass type : compared) {
            String name = type.getFullyQualifiedName();
            Set<String> breaks = breaksOf(type);
            Set<String> lost = librarySupertypes(name, oldClasses);
            lost.removeAll(librarySupertypes(name, newClasses));
            lost.forEach(supertype -> breaks.add(supertype + ": SUPERTYPE_REMOVED"));
            if (newClasses.containsKey(name) && newClasses.get(name).isAbstract()) {
                Set<String> gained = librarySupertypes(name, newClasses);
                gained.removeAll(librarySupertypes(name, oldClasses));
                gained.forEach(supertype -> breaks.add(supertype + ": SUPERTYPE_MAY_ADD_ABSTRACT_METHODS"));
            }
            if (artifacts.containsKey(name) && !isIn(artifacts.getProperty(name), name, newJars)) {
                breaks.add("the type: NO_LONGER_IN " + artifacts.getProperty(name));
            }
            if (newClasses.containsKey(name) && !keepsComponents(oldClasses.get(name), newClasses.get(name))) {
                breaks.add("the type: " + OTHER_COMPONENTS);
                // A record that becomes a class also loses java.lang.Record, which is the same break.
                breaks.remove("the superclass: SUPERCLASS_REMOVED");
            }
            breaks.removeIf(line -> isNamedIn(steps, name, line));
            if (!breaks.isEmpty()) {
                broken++;
                System.out.println(name + " (" + api.get(name) + ")");
                breaks.forEach(line -> System.out.println("  " + line));
            }
        }
        System.out.println(
                release + ": " + (compared.size() - broken) + " of " + compared.size() + " types are compatible");
        return broken == 0 && !compared.isEmpty();
    }

    /** Returns true if the steps name the member with which the description of a break begins, or the removal of its whole type. */
    private static boolean isNamedIn(String steps, String type, String description) {
        String simpleName = type.substring(type.lastIndexOf('.') + 1).replace('$', '.');
        String member = description.replaceFirst("^the result of ", "").split("[(:]")[0];
        String named = type.endsWith("." + member) || description.endsWith(OTHER_COMPONENTS)
                ? "new " + simpleName
                : simpleName + "." + member;
        return steps.contains("`" + simpleName + "` is removed")
                || Pattern.compile("`" + Pattern.quote(named) + "[`(]")
                        .matcher(steps)
                        .find();
    }

    /** A build names artifacts, so a type that moves to another one may be missing there. */
    private static boolean isIn(String artifact, String type, List<String> jars) throws IOException {
        for (String file : jars) {
            if (new File(file).getName().matches(artifact + "-\\d.*")) {
                try (JarFile jar = new JarFile(file)) {
                    return jar.getEntry(type.replace('.', '/') + ".class") != null;
                }
            }
        }
        return false;
    }

    /** Returns the nearest supertypes from other libraries, which japicmp ignores because it does not have their jars. */
    private static Set<String> librarySupertypes(String name, Map<String, ClassFile> classes) {
        ClassFile type = classes.get(name);
        if (type == null) {
            return new TreeSet<>(name.startsWith("java.") ? Set.of() : Set.of(name));
        }
        Set<String> found = librarySupertypes(type.getSuperclass(), classes);
        for (String each : type.getInterfaces()) {
            found.addAll(librarySupertypes(each, classes));
        }
        return found;
    }

    /** A record pattern names all components in their order, even if a constructor with the former ones is kept. */
    private static boolean keepsComponents(ClassFile before, ClassFile after) {
        return before.getAttribute("Record") == null
                || (after.getAttribute("Record") != null
                        && instanceFields(before).equals(instanceFields(after)));
    }

    private static List<String> instanceFields(ClassFile type) {
        return type.getFields().stream()
                .filter(field -> (field.getAccessFlags() & AccessFlag.STATIC) == 0)
                .map(FieldInfo::getName)
                .toList();
    }

    private static Set<String> breaksOf(JApiClass type) {
        Set<String> breaks = new TreeSet<>();
        add(breaks, "the type", type);
        add(breaks, "the superclass", type.getSuperclass());
        type.getInterfaces().forEach(each -> add(breaks, each.getFullyQualifiedName(), each));
        type.getFields().forEach(each -> add(breaks, each.getName(), each));
        type.getConstructors().forEach(each -> addWithParameters(breaks, each));
        for (JApiMethod method : type.getMethods()) {
            // japicmp takes the elements of an annotation for abstract methods, whether or not they have a default.
            boolean hasDefault = method.getNewMethod().isPresent()
                    && hasDefault(method.getNewMethod().get());
            if (method.getOldMethod().isPresent()
                    && hasDefault(method.getOldMethod().get())
                    && !hasDefault) {
                breaks.add(method.getName() + "(): DEFAULT_VALUE_REMOVED");
            }
            if (method.getOldMethod().isPresent() || !hasDefault) {
                addWithParameters(breaks, method);
                add(breaks, "the result of " + method.getName(), method.getReturnType());
            }
        }
        return breaks;
    }

    private static boolean hasDefault(CtMethod element) {
        return element.getAttribute("AnnotationDefault") != null;
    }

    private static void addWithParameters(Set<String> breaks, JApiBehavior member) {
        String name = member.getParameters().stream()
                .map(JApiParameter::getType)
                .collect(Collectors.joining(", ", member.getName() + "(", ")"));
        add(breaks, name, member);
        member.getParameters().forEach(parameter -> add(breaks, name, parameter));
        if (member.getChangeStatus() != JApiChangeStatus.NEW) {
            // Without the jar of its library, japicmp takes an exception for unchecked.
            member.getExceptions().stream()
                    .filter(thrown -> thrown.getChangeStatus() != JApiChangeStatus.UNCHANGED)
                    .filter(thrown -> !thrown.getName().matches("(java|io\\.tidemark)\\..*"))
                    .forEach(thrown -> breaks.add(name + ": THROWS_CHANGED " + thrown.getName()));
        }
    }

    private static void add(Set<String> breaks, String name, JApiCompatibility element) {
        element.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .forEach(change -> breaks.add(name + ": " + change.getType()));
    }

    private static Map<String, ClassFile> classesIn(List<String> files) throws IOException {
        Map<String, ClassFile> classes = new TreeMap<>();
        for (String file : files) {
            try (JarFile jar = new JarFile(file)) {
                for (JarEntry entry : Collections.list(jar.entries())) {
                    if (entry.getName().endsWith(".class")) {
                        ClassFile type =
                                new ClassFile(new DataInputStream(new BufferedInputStream(jar.getInputStream(entry))));
                        classes.put(type.getName(), type);
                    }
                }
            }
        }
        return classes;
    }

    private static List<JApiCmpArchive> archives(List<String> files) {
        return files.stream()
                .map(file -> new JApiCmpArchive(new File(file), "n.a."))
                .toList();
    }
}
