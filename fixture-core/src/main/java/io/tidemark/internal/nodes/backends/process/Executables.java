package io.tidemark.internal.nodes.backends.process;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the file of a program as a shell does. Java itself does not find {@code npm.cmd} under the name {@code npm}. */
final class Executables {
    private Executables() {}

    /** Looks for a plain name on the PATH, and for a path in the working directory. */
    static Optional<File> find(String program, File directory, Map<String, String> environment) {
        Map<String, String> variables = new TreeMap<>(File.separatorChar == '/' ? null : String.CASE_INSENSITIVE_ORDER);
        variables.putAll(System.getenv());
        variables.putAll(environment);
        // The extensions come first: on Windows, the file npm is a script for other systems.
        List<String> extensions =
                new ArrayList<>(List.of(variables.getOrDefault("PATHEXT", "").split(";")));
        extensions.add("");
        boolean isPath = new File(program).getParent() != null;
        String folders = isPath ? "" : variables.getOrDefault("PATH", "/bin:/usr/bin");
        for (String folder : folders.split(File.pathSeparator)) {
            for (String extension : extensions) {
                File file = resolve(resolve(directory, folder.replace("\"", "")), program + extension);
                if (file.isFile() && file.canExecute()) {
                    return Optional.of(file);
                }
            }
        }
        return Optional.empty();
    }

    private static File resolve(File folder, String path) {
        return new File(path).isAbsolute() ? new File(path) : new File(folder, path);
    }
}
