import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javassist.CtMethod;
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ByteArray;
import javassist.bytecode.ClassFile;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;

/**
 * Compares the API of a release, and all types that its signatures reach, with new jars. {@code .ci/api} runs it.
 *
 * <p>Arguments: the release's pom, its classes as one jar, a file for the list of compared types, and the new jars.
 */
final class ApiComparison {
    private static final Pattern LISTED = Pattern.compile("<include>(io\\.tidemark.*)</include>");
    private static final Pattern TYPE = Pattern.compile("L(io/tidemark/[\\w/$]+)");

    public static void main(String[] arguments) throws IOException {
        List<String> oldJars = List.of(arguments[1]);
        List<String> newJars = List.of(arguments).subList(3, arguments.length);
        Map<String, ClassFile> oldClasses = classesIn(oldJars);
        Map<String, ClassFile> newClasses = classesIn(newJars);
        Map<String, String> api = reached(oldClasses, all(LISTED, Files.readString(Path.of(arguments[0]))));
        Path list = Path.of(arguments[2]);
        Files.createDirectories(list.getParent());
        Files.write(
                list,
                api.keySet().stream().map(type -> type + ": " + api.get(type)).toList());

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
            if (newClasses.containsKey(name) && !keepsComponents(oldClasses.get(name), newClasses.get(name))) {
                breaks.add("the type: RECORD_COMPONENTS_CHANGED");
            }
            if (!breaks.isEmpty()) {
                broken++;
                System.out.println(name + " (" + api.get(name) + ")");
                breaks.forEach(line -> System.out.println("  " + line));
            }
        }
        System.out.println(broken + " of " + compared.size() + " types are incompatible; " + list + " lists the types");
        System.exit(broken > 0 || compared.isEmpty() ? 1 : 0);
    }

    /** Returns the names of the types that a program can use, each with the reason. */
    private static Map<String, String> reached(Map<String, ClassFile> classes, List<String> listed) {
        Map<String, String> reached = new TreeMap<>();
        for (String name : classes.keySet()) {
            boolean isListed =
                    listed.contains(name.split("\\$")[0]) || listed.contains(name.substring(0, name.lastIndexOf('.')));
            if (isListed && canBeNamed(name, classes)) {
                reached.put(name, "listed as API");
            }
        }
        Deque<String> open = new ArrayDeque<>(reached.keySet());
        while (!open.isEmpty()) {
            String from = open.remove();
            for (String name : namedBy(classes.get(from))) {
                if (classes.containsKey(name) && reached.putIfAbsent(name, "reached from " + from) == null) {
                    open.add(name);
                }
            }
        }
        return reached;
    }

    private static boolean canBeNamed(String name, Map<String, ClassFile> classes) {
        return isVisible(classes.get(name).getAccessFlags())
                && (!name.contains("$") || canBeNamed(name.substring(0, name.lastIndexOf('$')), classes));
    }

    /** Returns the supertypes, the permitted subtypes, and the types in the signatures of visible members. */
    private static List<String> namedBy(ClassFile type) {
        List<String> names = new ArrayList<>(List.of(type.getInterfaces()));
        names.add(type.getSuperclass());
        names.addAll(namedBy("", type.getAttributes()));
        for (FieldInfo field : type.getFields()) {
            if (isVisible(field.getAccessFlags())) {
                names.addAll(namedBy(field.getDescriptor(), field.getAttributes()));
            }
        }
        for (MethodInfo method : type.getMethods()) {
            if (isVisible(method.getAccessFlags())) {
                names.addAll(namedBy(method.getDescriptor(), method.getAttributes()));
            }
        }
        return names;
    }

    private static List<String> namedBy(String descriptor, List<AttributeInfo> attributes) {
        List<String> names = new ArrayList<>(all(TYPE, descriptor));
        for (AttributeInfo attribute : attributes) {
            if (attribute instanceof SignatureAttribute generic) {
                names.addAll(all(TYPE, generic.getSignature()));
            } else if (Set.of("Exceptions", "PermittedSubclasses").contains(attribute.getName())) {
                // Both are a count and indexes into the constant pool, of two bytes each.
                for (int position = 2; position < attribute.get().length; position += 2) {
                    names.add(attribute.getConstPool().getClassInfo(ByteArray.readU16bit(attribute.get(), position)));
                }
            }
        }
        return names.stream().map(name -> name.replace('/', '.')).toList();
    }

    private static boolean isVisible(int flags) {
        return (flags & (AccessFlag.PUBLIC | AccessFlag.PROTECTED)) != 0;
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
        return before.getAttribute("Record") == null || instanceFields(before).equals(instanceFields(after));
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

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
