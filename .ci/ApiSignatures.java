import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attribute;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.MethodParametersAttribute;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Stores what a release promises, as class files without code: its types for users, and the supertypes from which they
 * inherit members. Internal types are left out, and so are the members that name one, and all that is deprecated. The entry {@code types.txt} says
 * why each type is API, and {@code artifacts.txt} which artifact has each listed type. {@code .ci/api store} runs it.
 *
 * <p>Arguments: the release's {@code versions.md}, a folder with the classes of each artifact in a folder of its name, and
 * the zip file to write.
 */
final class ApiSignatures {
    private static final String IS_LISTED = "listed as API";
    private static final String INTERNAL = "Lio/tidemark/broker/types/ApiStatus$Internal;";
    /** The types that change with Kafka's specs. They are not stored, but the members that name them are. */
    private static final String PROTOCOL = "io\\.tidemark\\.broker\\.protocol\\.(ApiMessage|message\\..*)";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?:packages|single types) \\|(.*)");
    private static final Pattern NAME = Pattern.compile("`(.+?)`");
    private static final Pattern TYPE = Pattern.compile("L(io/tidemark/[\\w/$]+)");

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]);
        Map<String, ClassModel> classes = new TreeMap<>();
        Map<String, Path> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                ClassModel type = ClassFile.of().parse(file);
                classes.put(nameOf(type.thisClass()), type);
                sources.put(nameOf(type.thisClass()), file);
            }
        }
        String table = String.join("\n", all(ROW, Files.readString(Path.of(arguments[0]))));
        Map<String, String> api = reached(classes, all(NAME, table));
        if (api.isEmpty()) {
            throw new IllegalArgumentException(arguments[0] + " lists none of the release's classes as API");
        }
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[2])))) {
            StringBuilder list = new StringBuilder();
            StringBuilder artifacts = new StringBuilder();
            for (String type : api.keySet()) {
                String file = type.replace('.', '/') + ".class";
                add(zip, file, withPromisedMembers(classes.get(type), api.keySet()));
                list.append(type).append(": ").append(api.get(type)).append('\n');
                if (api.get(type).equals(IS_LISTED)) {
                    Path artifact = folder.relativize(sources.get(type)).getName(0);
                    artifacts.append(type).append(": ").append(artifact).append('\n');
                }
            }
            add(zip, "artifacts.txt", artifacts.toString().getBytes(StandardCharsets.UTF_8));
            add(zip, "types.txt", list.toString().getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Returns the class file without code, without debug information, and without the members that are not promised. Abstract methods
     * stay, since a subclass has to implement them.
     */
    private static byte[] withPromisedMembers(ClassModel type, Set<String> api) {
        ClassTransform members = ClassTransform.dropping(part -> switch (part) {
            case FieldModel field -> isVisible(field.flags()) && !isPromised(field.fieldType(), field, api);
            case MethodModel method ->
                !method.flags().has(AccessFlag.ABSTRACT) && !isPromised(method.methodType(), method, api);
            default -> part instanceof SourceFileAttribute;
        });
        ClassTransform signatures = ClassTransform.transformingMethods(MethodTransform.dropping(
                part -> part instanceof CodeModel || part instanceof MethodParametersAttribute));
        return ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL)
                .transformClass(type, members.andThen(signatures));
    }

    private static boolean isPromised(Utf8Entry descriptor, AttributedElement member, Set<String> api) {
        return !isDeprecated(member)
                && namedBy(descriptor.stringValue(), member).stream()
                        .allMatch(name ->
                                api.contains(name) || name.matches(PROTOCOL) || !name.startsWith("io.tidemark."));
    }

    /** The time is fixed, so that a release always gives the same file. */
    private static void add(ZipOutputStream zip, String name, byte[] content) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        zip.write(content);
    }

    /** Returns the names of the promised types, each with the reason. */
    private static Map<String, String> reached(Map<String, ClassModel> classes, List<String> listed) {
        Map<String, String> reached = new TreeMap<>();
        for (String name : classes.keySet()) {
            if (!isInternal(name, classes, listed) && canBeNamed(name, classes)) {
                reached.put(name, IS_LISTED);
            }
        }
        Deque<String> open = new ArrayDeque<>(reached.keySet());
        while (!open.isEmpty()) {
            String from = open.remove();
            for (String name : namedBy(classes.get(from))) {
                boolean isPromised = classes.containsKey(name)
                        && (supertypesOf(classes.get(from)).contains(name) || !isInternal(name, classes, listed));
                if (isPromised && reached.putIfAbsent(name, "reached from " + from) == null) {
                    open.add(name);
                }
            }
        }
        return reached;
    }

    /** Returns true for a type that is internal or deprecated. A nested type has the status of its top-level type. */
    private static boolean isInternal(String name, Map<String, ClassModel> classes, List<String> listed) {
        String topLevel = name.split("\\$")[0];
        if (!listed.contains(topLevel) && !listed.contains(name.substring(0, name.lastIndexOf('.')))) {
            return true;
        }
        return isDeprecated(classes.get(name))
                || isDeprecated(classes.get(topLevel))
                || classes.get(topLevel).findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                        .flatMap(all -> all.annotations().stream())
                        .anyMatch(annotation -> annotation.className().equalsString(INTERNAL));
    }

    private static boolean isDeprecated(AttributedElement element) {
        return element.findAttribute(Attributes.deprecated()).isPresent();
    }

    private static List<String> supertypesOf(ClassModel type) {
        return Stream.concat(type.interfaces().stream(), type.superclass().stream())
                .map(ApiSignatures::nameOf)
                .toList();
    }

    private static boolean canBeNamed(String name, Map<String, ClassModel> classes) {
        return isVisible(classes.get(name).flags())
                && (!name.contains("$") || canBeNamed(name.substring(0, name.lastIndexOf('$')), classes));
    }

    /** Returns the supertypes, the permitted subtypes, and the types in the signatures of visible members. */
    private static List<String> namedBy(ClassModel type) {
        List<String> names = new ArrayList<>(supertypesOf(type));
        names.addAll(namedBy("", type));
        for (FieldModel field : type.fields()) {
            if (isVisible(field.flags())) {
                names.addAll(namedBy(field.fieldType().stringValue(), field));
            }
        }
        for (MethodModel method : type.methods()) {
            if (isVisible(method.flags())) {
                names.addAll(namedBy(method.methodType().stringValue(), method));
            }
        }
        return names;
    }

    private static List<String> namedBy(String descriptor, AttributedElement element) {
        List<String> names = new ArrayList<>(all(TYPE, descriptor));
        for (Attribute<?> attribute : element.attributes()) {
            switch (attribute) {
                case SignatureAttribute generic ->
                    names.addAll(all(TYPE, generic.signature().stringValue()));
                case ExceptionsAttribute thrown -> thrown.exceptions().forEach(type -> names.add(nameOf(type)));
                case PermittedSubclassesAttribute permitted ->
                    permitted.permittedSubclasses().forEach(type -> names.add(nameOf(type)));
                default -> {}
            }
        }
        return names.stream().map(name -> name.replace('/', '.')).toList();
    }

    private static String nameOf(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }

    private static boolean isVisible(AccessFlags flags) {
        return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
    }

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
