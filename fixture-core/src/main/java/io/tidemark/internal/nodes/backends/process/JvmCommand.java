package io.tidemark.internal.nodes.backends.process;

import io.tidemark.broker.config.PluginConfigs;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The command that starts a JVM.
 *
 * <pre>{@code
 * JvmCommand command = new JvmCommand(
 *         "node 1", folder, List.of(jar), List.of("-Xmx256m"), "kafka.Kafka", List.of("server.properties"));
 * }</pre>
 *
 * @param name the name of the process in messages, for example {@code node 1}
 * @param folder the working directory, which must exist
 * @param classPath the jars and folders with the program
 * @param options options of the JVM, for example {@code -Xmx256m}
 * @param mainClass the name of the class whose {@code main} method is called
 * @param arguments the arguments of the {@code main} method
 */
public record JvmCommand(
        String name,
        Path folder,
        List<Path> classPath,
        List<String> options,
        String mainClass,
        List<String> arguments) {
    /** Variables whose options are meant for the JVM of the test, for example the port of its debugger. */
    static final List<String> JVM_VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /** A node runs for seconds, so a quick start matters more than compiled code. */
    public static final List<String> NODE_OPTIONS = List.of(
            "-Xms32m",
            "-Xmx256m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:-UsePerfData",
            "-Dslf4j.internal.verbosity=ERROR");

    public JvmCommand {
        classPath = List.copyOf(classPath);
        options = List.copyOf(options);
        arguments = List.copyOf(arguments);
    }

    /**
     * Returns the command that runs a node of a cluster. Its program reads the setup of the node from its input, or from
     * the file that its first argument names. It is then controlled at the port that is its second argument.
     */
    public static JvmCommand ofNode(String name, Path folder, String... arguments) {
        return ofNode(name, folder, NodeProgram.class, arguments);
    }

    /** Returns the command of a node whose program calls {@link NodeProgram#run}. */
    public static JvmCommand ofNode(String name, Path folder, Class<?> program, String... arguments) {
        return new JvmCommand(name, folder, NodeClassPath.find(), NODE_OPTIONS, program.getName(), List.of(arguments));
    }

    /** Returns the class path and the module path of this JVM, as the class path of a process that runs test code. */
    public static List<Path> pathsOfThisJvm() {
        return Stream.of("java.class.path", "jdk.module.path")
                .flatMap(property -> Stream.of(System.getProperty(property, "").split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath())
                .toList();
    }

    /** Returns the same command with the plugins that the properties of a node name, and their interfaces. */
    public JvmCommand withPluginsOf(Map<String, String> properties) {
        List<String> plugins = PluginConfigs.classNames(properties);
        return plugins.isEmpty() ? this : withClasses(plugins).withClasses(NodeClassPath.PLUGIN_INTERFACES);
    }

    /** Returns the same command with the jars or folders of some classes at the end of the class path. */
    public JvmCommand withClasses(List<String> classNames) {
        return withClassPath(NodeClassPath.locationsOf(classNames));
    }

    /** Returns the same command with more jars or folders at the end of the class path. */
    public JvmCommand withClassPath(List<Path> more) {
        Set<Path> all = new LinkedHashSet<>(classPath);
        all.addAll(more);
        return new JvmCommand(name, folder, List.copyOf(all), options, mainClass, arguments);
    }

    /** Returns the same command with more options of the JVM. */
    public JvmCommand withOptions(String... more) {
        List<String> all = new ArrayList<>(options);
        all.addAll(List.of(more));
        return new JvmCommand(name, folder, classPath, all, mainClass, arguments);
    }

    /** Returns the path of the Java that runs this JVM. */
    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns the arguments of the {@code java} program. */
    List<String> javaArguments() {
        List<String> command = new ArrayList<>(options);
        command.add("-cp");
        command.add(classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)));
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }
}
