package io.tidemark.junit5.internal.report;

import io.tidemark.internal.support.html.Html;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The names under which the evidence of a failed test is stored.
 *
 * @param title the title of the page, for example {@code OrdersTest.WhenPaid.ships [2] 30 EUR}
 * @param folder the name of the folder, unique for each test and the same in every run. It ends with a hash if the
 *     test is one of several invocations, or its name had to be changed or shortened:
 *     {@code com.acme.OrdersTest.WhenPaid.ships_2_30_EUR-5f1c20a4}
 */
record EvidenceName(String title, String folder) {
    /** The longest folder name before the hash. File systems allow 255 bytes. */
    private static final int MOST_FOLDER = 160;

    private static final int LONGEST_NAME = 500;

    static EvidenceName of(ExtensionContext context) {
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
                test.append(' ').append(Html.shortened(context.getDisplayName(), LONGEST_NAME));
            }
        }
        boolean isAlone = !isInvocation && (method == null || !isOverloaded(method));
        return of(classes.get(0), test.toString(), isAlone, context.getUniqueId());
    }

    /** @param testName null for the class itself */
    static EvidenceName of(Class<?> testClass, @Nullable String testName) {
        String test = testName == null ? "" : "." + testName;
        return of(testClass, Html.shortened(test, LONGEST_NAME), true, testClass.getName() + test);
    }

    /** @param isAlone false if other tests may have the same name */
    private static EvidenceName of(Class<?> outermost, String test, boolean isAlone, String uniqueId) {
        // A static nested class that JUnit runs as a top-level test class has a $ in its name.
        String full = outermost.getName().replace('$', '.') + test;
        String plain = full.replaceAll("[^A-Za-z0-9._=-]+", "_");
        String folder = isAlone && plain.equals(full.replace(' ', '_')) && plain.length() <= MOST_FOLDER
                ? plain
                : plain.substring(0, Math.min(plain.length(), MOST_FOLDER)) + "-"
                        + Integer.toHexString(uniqueId.hashCode());
        return new EvidenceName(outermost.getSimpleName() + test, folder);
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
