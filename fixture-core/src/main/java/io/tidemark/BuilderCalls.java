package io.tidemark;

import io.tidemark.RunningTests.Test;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;

/** Tells the builders that a test must finish from those that it may leave unused, such as those of a setup for several tests. */
final class BuilderCalls {
    private BuilderCalls() {}

    /**
     * Returns the line of a test's method that is creating a builder on this thread, itself or through methods that return the
     * builder. Returns nothing for other callers, and for a method that may choose among builders by a parameter.
     */
    static Optional<StackTraceElement> lineIn(Test test, List<Class<?>> builders) {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.dropWhile(frame -> !returnsOneOf(builders, frame))
                        .dropWhile(frame -> returnsOneOf(builders, frame))
                        .findFirst())
                .filter(frame -> isMethodOf(test, frame) && !hasPlainParameter(frame))
                .map(StackFrame::toStackTraceElement);
    }

    private static boolean returnsOneOf(List<Class<?>> types, StackFrame frame) {
        // The descriptor, unlike the type of the method, loads no class.
        return types.stream().anyMatch(type -> frame.getDescriptor().endsWith(")" + type.descriptorString()));
    }

    /** A test is named {@code Class.method}, and {@code method(Class)} in JUnit 4. */
    private static boolean isMethodOf(Test test, StackFrame frame) {
        return test.name().endsWith("." + frame.getMethodName()) || test.name().startsWith(frame.getMethodName() + "(");
    }

    private static boolean hasPlainParameter(StackFrame frame) {
        return frame.getMethodType().parameterList().stream()
                .anyMatch(type -> type.isPrimitive() || type.isEnum() || type == String.class);
    }
}
