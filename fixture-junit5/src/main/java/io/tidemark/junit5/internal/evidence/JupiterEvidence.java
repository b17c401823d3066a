package io.tidemark.junit5.internal.evidence;

import io.tidemark.internal.explain.failure.EvidenceName;
import io.tidemark.internal.explain.failure.FailureEvidence;
import io.tidemark.internal.support.html.Html;
import io.tidemark.junit5.internal.nested.NestedInvocation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Gives a test or class of Jupiter its evidence. */
public final class JupiterEvidence {
    private JupiterEvidence() {}

    public static FailureEvidence of(ExtensionContext context) {
        return new FailureEvidence(
                () -> nameOf(context),
                context::getConfigurationParameter,
                page -> PageAttachment.publish(context, page),
                context.getConfigurationParameter(NestedInvocation.IS_REPETITION)
                        .isPresent());
    }

    /** Returns the failure to report: with its cause in the message, unless the run has turned that off. */
    public static Throwable withCause(FailureEvidence evidence, Throwable failure) {
        Optional<String> cause = evidence.takeCause();
        return cause.isPresent() ? FailureCopy.withMessage(failure, cause.get()) : failure;
    }

    /** Returns the failure with a note after its message. If the message cannot or must not change, the note is a suppressed exception. */
    public static Throwable withNote(ExtensionContext context, Throwable failure, String note) {
        Throwable noted = of(context).mayChangeMessage() ? FailureCopy.withNote(failure, note) : failure;
        if (noted == failure) {
            FailureEvidence.suppressNote(failure, note);
        }
        return noted;
    }

    private static EvidenceName nameOf(ExtensionContext context) {
        List<Class<?>> classes = classesAround(context);
        Method method = null;
        StringBuilder test = new StringBuilder();
        // A dynamic test has the method of its factory, and a class has none.
        for (ExtensionContext at = context;
                at != null && method == null;
                at = at.getParent().orElse(null)) {
            method = at.getTestMethod().orElse(null);
        }
        for (Class<?> inner : classes.subList(1, classes.size())) {
            test.append('.').append(inner.getSimpleName());
        }
        // Parameterized, repeated and dynamic tests have a number in their id, and may all have the same name.
        boolean isInvocation = context.getUniqueId().contains(":#");
        if (method != null) {
            test.append('.').append(method.getName());
            if (!context.getDisplayName().startsWith(method.getName() + (isInvocation ? "(" : ""))) {
                test.append(' ').append(Html.shortened(context.getDisplayName(), EvidenceName.LONGEST_NAME));
            }
        }
        boolean isAlone = !isInvocation && (method == null || !isOverloaded(method));
        return EvidenceName.of(classes.getFirst(), test.toString(), isAlone, context.getUniqueId());
    }

    /**
     * Returns the test classes around a test, the outermost first. The contexts are needed because subclasses inherit
     * nested classes: the same nested class can run in several outer classes.
     */
    private static List<Class<?>> classesAround(ExtensionContext test) {
        List<Class<?>> classes = new ArrayList<>();
        for (ExtensionContext context = test;
                context != null;
                context = context.getParent().orElse(null)) {
            if (context.getTestClass().isPresent() && context.getTestMethod().isEmpty()) {
                classes.add(context.getRequiredTestClass());
            }
        }
        Collections.reverse(classes);
        return classes;
    }

    private static boolean isOverloaded(Method method) {
        return Arrays.stream(method.getDeclaringClass().getDeclaredMethods())
                        .filter(other -> other.getName().equals(method.getName()) && !other.isSynthetic())
                        .count()
                > 1;
    }
}
