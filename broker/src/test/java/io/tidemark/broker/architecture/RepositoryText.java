package io.tidemark.broker.architecture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Rules on the text of the repository's files, for what their bytecode does not show. */
final class RepositoryText {
    /** Folders that builds, Git and editors write. */
    private static final Set<String> SKIPPED_FOLDERS =
            Set.of("target", "build", ".gradle", "node_modules", ".git", ".idea", ".vscode", ".settings");

    /** A pattern that no line of the given files may match, with the reason. */
    record TextBan(String name, Pattern pattern, String reason, Predicate<Path> files) {
        @Override
        public String toString() {
            return name;
        }
    }

    // The strings are split so that this file does not break its own rules.
    static final TextBan REGISTRY_HOST = new TextBan(
            "a registry's host",
            Pattern.compile("repo1?\\." + "maven|central\\." + "sonatype|registry\\." + "npmjs|docker\\." + "io/"),
            "the registry belongs in the Maven settings of the machine that builds",
            file -> true);

    static final TextBan MACHINE_PATH = new TextBan(
            "a path of one machine",
            Pattern.compile("(^|[\\s\"'=(:\\[])/(" + "root|work|home|Users" + ")/\\w"),
            "the path does not exist on other machines; use a path relative to the module, or a temporary folder",
            file -> true);

    static final TextBan SYNCHRONIZED = new TextBan(
            "a lock",
            Pattern.compile("^[^*]*\\bsynchronized\\b[^\"]*[({]"),
            "only the node's loop accesses its state, so no lock is needed; use Loop.execute",
            RepositoryText::isOnTheLoop);

    static final List<TextBan> BANS = List.of(REGISTRY_HOST, MACHINE_PATH, SYNCHRONIZED);

    private final Path root;

    /** Returns whether only the loop runs a file: the broker's main code, except the doors and {@code Broker}. */
    private static boolean isOnTheLoop(Path file) {
        String name = file.toString().replace('\\', '/');
        return name.contains("broker/src/main/java")
                && !name.matches(".*io/tidemark/broker/(network/|disk/|time/|Broker\\.java).*");
    }

    RepositoryText(Path root) {
        this.root = root;
    }

    /** Returns the repository that contains this module. */
    static RepositoryText ofThisBuild() {
        return new RepositoryText(Path.of("..").toAbsolutePath().normalize());
    }

    /** Returns the lines that break the ban, as {@code file:line: text}. */
    List<String> violationsOf(TextBan ban) throws IOException {
        List<String> violations = new ArrayList<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                Path name = directory.getFileName();
                return name != null && SKIPPED_FOLDERS.contains(name.toString())
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Path relative = root.relativize(file);
                // In a linked working tree, .git is a file with the path of the main one.
                if (!relative.endsWith(".git") && ban.files().test(relative)) {
                    violations.addAll(violationsIn(file, relative, ban));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return violations;
    }

    private static List<String> violationsIn(Path file, Path relative, TextBan ban) throws IOException {
        String[] lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", -1);
        List<String> violations = new ArrayList<>();
        for (int i = 0; i < lines.length; i++) {
            if (ban.pattern().matcher(lines[i]).find()) {
                violations.add(relative + ":" + (i + 1) + ": " + lines[i].strip());
            }
        }
        return violations;
    }
}
