import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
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
import javassist.bytecode.AccessFlag;
import javassist.bytecode.AnnotationsAttribute;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ByteArray;
import javassist.bytecode.ClassFile;
import javassist.bytecode.DeprecatedAttribute;
import javassist.bytecode.FieldInfo;
import javassist.bytecode.MethodInfo;
import javassist.bytecode.SignatureAttribute;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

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
    private static final String INTERNAL = "io.tidemark.broker.types.ApiStatus$Internal";
    /** The types that change with Kafka's specs. They are not stored, but the members that name them are. */
    private static final String PROTOCOL = "io\\.tidemark\\.broker\\.protocol\\.(ApiMessage|message\\..*)";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?:packages|single types) \\|(.*)");
    private static final Pattern NAME = Pattern.compile("`(.+?)`");
    private static final Pattern TYPE = Pattern.compile("L(io/tidemark/[\\w/$]+)");

    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]);
        Map<String, ClassFile> classes = new TreeMap<>();
        Map<String, Path> sources = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".class")).toList()) {
                ClassFile type = new ClassFile(new DataInputStream(new ByteArrayInputStream(Files.readAllBytes(file))));
                classes.put(type.getName(), type);
                sources.put(type.getName(), file);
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
                ClassWriter signatures = new ClassWriter(0);
                new ClassReader(withPromisedMembers(classes.get(type), api.keySet()))
                        .accept(signatures, ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
                add(zip, file, signatures.toByteArray());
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

    /** Returns the class file without the members that are not promised. Abstract methods stay, since a subclass has to implement them. */
    private static byte[] withPromisedMembers(ClassFile type, Set<String> api) throws IOException {
        type.getFields()
                .removeIf(field -> isVisible(field.getAccessFlags())
                        && !isPromised(field.getDescriptor(), field.getAttributes(), api));
        type.getMethods()
                .removeIf(method -> (method.getAccessFlags() & AccessFlag.ABSTRACT) == 0
                        && !isPromised(method.getDescriptor(), method.getAttributes(), api));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        type.write(new DataOutputStream(bytes));
        return bytes.toByteArray();
    }

    private static boolean isPromised(String descriptor, List<AttributeInfo> attributes, Set<String> api) {
        return attributes.stream().noneMatch(DeprecatedAttribute.class::isInstance)
                && namedBy(descriptor, attributes).stream()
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
    private static Map<String, String> reached(Map<String, ClassFile> classes, List<String> listed) {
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
    private static boolean isInternal(String name, Map<String, ClassFile> classes, List<String> listed) {
        String topLevel = name.split("\\$")[0];
        if (!listed.contains(topLevel) && !listed.contains(name.substring(0, name.lastIndexOf('.')))) {
            return true;
        }
        if (Stream.of(name, topLevel)
                .anyMatch(type -> classes.get(type).getAttribute(DeprecatedAttribute.tag) != null)) {
            return true;
        }
        return classes.get(topLevel).getAttribute(AnnotationsAttribute.invisibleTag) instanceof AnnotationsAttribute all
                && all.getAnnotation(INTERNAL) != null;
    }

    private static List<String> supertypesOf(ClassFile type) {
        return Stream.concat(Stream.of(type.getInterfaces()), Stream.of(type.getSuperclass()))
                .toList();
    }

    private static boolean canBeNamed(String name, Map<String, ClassFile> classes) {
        return isVisible(classes.get(name).getAccessFlags())
                && (!name.contains("$") || canBeNamed(name.substring(0, name.lastIndexOf('$')), classes));
    }

    /** Returns the supertypes, the permitted subtypes, and the types in the signatures of visible members. */
    private static List<String> namedBy(ClassFile type) {
        List<String> names = new ArrayList<>(supertypesOf(type));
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

    private static List<String> all(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
