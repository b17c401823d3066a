package io.tidemark.internal.content.logged;

import java.net.URL;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the lines of an application in a stack. */
public final class CodeLine {
    private CodeLine() {}

    /** A build keeps the classes of the application in a folder, and those of its libraries in jars. */
    public static Stream<String> ofApplication(List<StackTraceElement> stack, @Nullable ClassLoader loader) {
        return stack.stream()
                .filter(frame ->
                        frame.getLineNumber() > 0 && loader != null && isInFolder(frame.getClassName(), loader))
                .map(frame -> frame.getClassName()
                                .substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName()
                        + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")");
    }

    private static boolean isInFolder(String className, ClassLoader loader) {
        URL file = loader.getResource(className.replace('.', '/') + ".class");
        return file != null && file.getProtocol().equals("file");
    }
}
