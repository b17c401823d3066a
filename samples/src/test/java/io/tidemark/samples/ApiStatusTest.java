package io.tidemark.samples;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keeps the types for users apart from the internal ones. It reads sources, so that it covers every module. */
@Tag("lint")
class ApiStatusTest {
    private static final String MARK_FOR_IDES = "@org.jetbrains.annotations.ApiStatus.Internal";

    /** The API as {@code docs/versions.md} lists it: packages and single types. */
    private static final List<String> LISTED = new ArrayList<>();
    /** The part of the API whose reference is Kafka's protocol guide: the generated messages and their interface. */
    private static final List<String> PROTOCOL = new ArrayList<>();
    /** The public top-level types of the API, by their full names. */
    private static final Map<String, ApiType> TYPES = new TreeMap<>();

    private record ApiType(CompilationUnitTree file, ClassTree tree, String text) {
        List<String> statuses() {
            return all("(?m)^@ApiStatus\\.(\\w+)", text);
        }

        boolean isInternal() {
            return statuses().contains("Internal");
        }
    }

    @BeforeAll
    static void parseTheApi() throws IOException {
        String pom = Files.readString(DocsTest.ROOT.resolve("pom.xml"));
        String page = Files.readString(Path.of("docs", "versions.md"));
        for (String row : all("(?m)^\\| (?:packages|single types) \\|(.*)", page)) {
            LISTED.addAll(all("`(.+?)`", row));
        }
        for (String row : all("(?m)^\\| Kafka's protocol \\|(.*)", page)) {
            PROTOCOL.addAll(all("`(.+?)`", row));
        }
        LISTED.addAll(PROTOCOL);
        Set<Path> sources = new TreeSet<>();
        for (String module : all("<module>(.+)</module>", pom)) {
            for (String name : LISTED) {
                sources.addAll(sourcesOf(DocsTest.ROOT.resolve(module + "/src/main/java/" + name.replace('.', '/'))));
            }
        }
        TYPES.putAll(publicTypesIn(sources));
        assertThat(TYPES).containsKey("io.tidemark.Cluster");
    }

    private static Map<String, ApiType> publicTypesIn(Set<Path> sources) throws IOException {
        Map<String, ApiType> types = new TreeMap<>();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree file : task.parse()) {
                for (Tree declaration : file.getTypeDecls()) {
                    if (declaration instanceof ClassTree type && isVisible(type.getModifiers(), false)) {
                        String text = file.getSourceFile().getCharContent(true).toString();
                        types.put(file.getPackageName() + "." + type.getSimpleName(), new ApiType(file, type, text));
                    }
                }
            }
        }
        return types;
    }

    @Test
    void eachPublicTypeOfTheApiHasOneStatus() {
        assertThat(TYPES.keySet().stream()
                        .filter(name -> TYPES.get(name).statuses().size() != 1))
                .as("types that need one of @ApiStatus.Stable, @ApiStatus.Experimental and @ApiStatus.Internal")
                .isEmpty();
    }

    @Test
    void javadocHidesExactlyTheInternalTypes() {
        assertThat(TYPES.keySet().stream()
                        .filter(name -> TYPES.get(name).isInternal()
                                != TYPES.get(name).text().contains("\n * @hidden")))
                .as("types that have only one of @ApiStatus.Internal and the Javadoc tag @hidden")
                .isEmpty();
    }

    /** An IDE applies the mark of a package to all its types, so a package with API marks single types instead. */
    @Test
    void exactlyTheInternalPackagesAndTypesAreMarkedForIdes() throws IOException {
        Map<Path, Boolean> needsMark = new TreeMap<>();
        for (Path root : publishedSources()) {
            for (Path folder : packagesIn(root)) {
                String name = root.relativize(folder).toString().replace(File.separatorChar, '.');
                boolean hasApi = LISTED.stream()
                        .anyMatch(listed ->
                                listed.replaceFirst("\\.[A-Z]\\w*$", "").equals(name));
                needsMark.put(folder.resolve("package-info.java"), !hasApi);
                for (Path file : hasApi ? sourcesOf(folder) : List.<Path>of()) {
                    ApiType type =
                            TYPES.get(name + "." + file.getFileName().toString().replace(".java", ""));
                    needsMark.putIfAbsent(file, type == null ? hasLine(file, "public ") : type.isInternal());
                }
            }
        }
        List<String> wrong = new ArrayList<>();
        for (Map.Entry<Path, Boolean> file : needsMark.entrySet()) {
            if (hasLine(file.getKey(), MARK_FOR_IDES) != file.getValue()) {
                wrong.add(file.getKey() + (file.getValue() ? " needs it" : " must not have it"));
            }
        }

        assertThat(needsMark).containsValues(true, false);
        assertThat(wrong).as("the line %s", MARK_FOR_IDES).isEmpty();
    }

    @Test
    void javadocOfAReleaseHasTheWholeApi() throws IOException {
        String pom = Files.readString(DocsTest.ROOT.resolve("pom.xml"));

        assertThat(all("<sourceFileInclude>(.+?)(?:/\\*)?\\.java<", pom))
                .map(path -> path.replace('/', '.'))
                .containsAll(
                        LISTED.stream().filter(name -> !PROTOCOL.contains(name)).toList());
    }

    @Test
    void noInternalTypeIsInASignatureForUsers() {
        List<ApiType> forUsers = TYPES.keySet().stream()
                .filter(name -> !TYPES.get(name).isInternal() && !PROTOCOL.contains(name))
                .map(TYPES::get)
                .toList();

        assertThat(internalTypesIn(forUsers))
                .as("internal types in signatures for users; use a type for users, or make the member package-private")
                .isEmpty();
    }

    @Test
    void findsTheInternalTypesInSignatures(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Leak.java"), """
                package io.tidemark;
                import io.tidemark.broker.record.RecordBatch;
                import io.tidemark.internal.nodes.backends.NodeRunner;
                import io.tidemark.internal.nodes.node.Node;
                public abstract class Leak implements NodeRunner {
                    protected abstract java.util.List<RecordBatch> batches(Cluster cluster);
                    public record Nested(TestMistakes mistakes) {}
                    abstract Node hidden();
                }
                """);

        assertThat(internalTypesIn(publicTypesIn(Set.of(source)).values()))
                .containsExactly(
                        "Leak -> io.tidemark.TestMistakes",
                        "Leak -> io.tidemark.broker.record.RecordBatch",
                        "Leak -> io.tidemark.internal.nodes.backends.NodeRunner");
    }

    @Test
    void aJarForUsersHasOnlyTheirPackagesBesideInternal() throws IOException {
        List<String> misplaced = new ArrayList<>();
        for (Path root : publishedSources()) {
            List<String> names = packagesIn(root).stream()
                    .map(folder -> root.relativize(folder).toString().replace(File.separatorChar, '.'))
                    .toList();
            // The broker's jars and the standalone program have no package for users.
            if (names.stream().anyMatch(LISTED::contains)) {
                misplaced.addAll(misplacedAmong(names));
            }
        }

        assertThat(misplaced)
                .as("packages to move below the one package [internal] of their jar, or to list in docs/versions.md")
                .isEmpty();
    }

    @Test
    void findsAnUnlistedPackageAndASecondInternalOne() {
        assertThat(misplacedAmong(List.of(
                        "io.tidemark",
                        "io.tidemark.clients.internal",
                        "io.tidemark.internal.nodes",
                        "io.tidemark.waiting")))
                .containsExactly("io.tidemark.clients.internal", "io.tidemark.waiting");
    }

    /** Returns the packages of a jar that are neither for users nor below the {@code internal} that is nearest to the root. */
    private static List<String> misplacedAmong(List<String> packages) {
        String internal = packages.stream()
                .flatMap(name -> all("^(.*?\\.internal\\.)", name + ".").stream())
                .min(Comparator.comparingInt(String::length))
                .orElse("internal.");
        return packages.stream()
                .filter(name -> !LISTED.contains(name) && !(name + ".").startsWith(internal))
                .toList();
    }

    /** Returns a line such as {@code Cluster -> io.tidemark.TestMistakes} for each internal type that one of the types shows. */
    private static Set<String> internalTypesIn(Collection<ApiType> types) {
        Set<String> found = new TreeSet<>();
        types.forEach(type -> namedBy(type).stream()
                .filter(name -> TYPES.containsKey(name)
                        ? TYPES.get(name).isInternal()
                        : !LISTED.contains(name) && !PROTOCOL.contains(name.replaceFirst("\\.\\w+$", "")))
                .forEach(name -> found.add(type.tree().getSimpleName() + " -> " + name)));
        return found;
    }

    /** Returns the full names of Tidemark's top-level types in the visible signatures of a type. */
    private static List<String> namedBy(ApiType type) {
        Map<String, String> imports = new HashMap<>();
        for (String name : all("(?m)^import (io\\.tidemark\\..*);", type.text())) {
            imports.put(name.substring(name.lastIndexOf('.') + 1), name);
        }
        String signatures = signaturesOf(type.tree()).toString();
        List<String> names = new ArrayList<>(all("(io\\.tidemark\\.[\\w.]+)", signatures));
        for (String word : all("(?<![\\w.])([A-Z]\\w*)", signatures)) {
            String neighbour = type.file().getPackageName() + "." + word;
            if (imports.containsKey(word) || TYPES.containsKey(neighbour)) {
                names.add(imports.getOrDefault(word, neighbour));
            }
        }
        return names.stream()
                .map(name -> name.replaceFirst("(\\.[A-Z]\\w*).*", "$1"))
                .toList();
    }

    private static List<Tree> signaturesOf(ClassTree type) {
        List<Tree> trees = new ArrayList<>(type.getImplementsClause());
        trees.add(type.getExtendsClause());
        trees.addAll(type.getTypeParameters());
        boolean isInterface = type.getKind() == Tree.Kind.INTERFACE || type.getKind() == Tree.Kind.ANNOTATION_TYPE;
        for (Tree member : type.getMembers()) {
            if (member instanceof ClassTree nested && isVisible(nested.getModifiers(), isInterface)) {
                trees.addAll(signaturesOf(nested));
            } else if (member instanceof MethodTree method && isVisible(method.getModifiers(), isInterface)) {
                trees.add(method.getReturnType());
                trees.addAll(method.getTypeParameters());
                trees.addAll(method.getThrows());
                method.getParameters().forEach(parameter -> trees.add(parameter.getType()));
            } else if (member instanceof VariableTree field) {
                boolean isComponent = type.getKind() == Tree.Kind.RECORD
                        && !field.getModifiers().getFlags().contains(Modifier.STATIC);
                if (isComponent || isVisible(field.getModifiers(), isInterface)) {
                    trees.add(field.getType());
                }
            }
        }
        return trees;
    }

    private static boolean isVisible(ModifiersTree modifiers, boolean isInInterface) {
        Set<Modifier> flags = modifiers.getFlags();
        return isInInterface
                ? !flags.contains(Modifier.PRIVATE)
                : flags.contains(Modifier.PUBLIC) || flags.contains(Modifier.PROTECTED);
    }

    private static List<Path> publishedSources() throws IOException {
        List<Path> roots = new ArrayList<>();
        for (String module : all("<module>(.+)</module>", Files.readString(DocsTest.ROOT.resolve("pom.xml")))) {
            if (Files.readString(DocsTest.ROOT.resolve(module + "/pom.xml")).contains("<release.skip>false")) {
                roots.add(DocsTest.ROOT.resolve(module + "/src/main/java"));
            }
        }
        return roots.stream().filter(Files::isDirectory).toList();
    }

    private static List<Path> packagesIn(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .map(Path::getParent)
                    .distinct()
                    .toList();
        }
    }

    private static boolean hasLine(Path file, String start) throws IOException {
        return Files.exists(file) && Files.readString(file).contains("\n" + start);
    }

    /** Returns the source files of a package or of a single type; none if the module does not have it. */
    private static List<Path> sourcesOf(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return Stream.of(Path.of(path + ".java")).filter(Files::exists).toList();
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }

    private static List<String> all(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
