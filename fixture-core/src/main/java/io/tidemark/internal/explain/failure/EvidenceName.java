package io.tidemark.internal.explain.failure;

import io.tidemark.internal.support.html.Html;
import org.jspecify.annotations.Nullable;

/**
 * The names under which the evidence of a failed test is stored.
 *
 * @param title the title of the page, for example {@code OrdersTest.WhenPaid.ships [2] 30 EUR}
 * @param folder the name of the folder, unique for each test and the same in every run. It ends with a hash if the
 *     test is one of several invocations, or its name had to be changed or shortened:
 *     {@code com.acme.OrdersTest.WhenPaid.ships_2_30_EUR-5f1c20a4}
 */
public record EvidenceName(String title, String folder) {
    /** The longest folder name before the hash. File systems allow 255 bytes. */
    private static final int MOST_FOLDER = 160;

    public static final int LONGEST_NAME = 500;

    /** @param testName null for the class itself */
    static EvidenceName of(Class<?> testClass, @Nullable String testName) {
        String test = testName == null ? "" : "." + testName;
        return of(testClass, Html.shortened(test, LONGEST_NAME), true, testClass.getName() + test);
    }

    /** @param isAlone false if other tests may have the same name */
    public static EvidenceName of(Class<?> outermost, String test, boolean isAlone, String uniqueId) {
        // A static nested class that JUnit runs as a top-level test class has a $ in its name.
        String full = outermost.getName().replace('$', '.') + test;
        String plain = full.replaceAll("[^A-Za-z0-9._=-]+", "_");
        String folder = isAlone && plain.equals(full.replace(' ', '_')) && plain.length() <= MOST_FOLDER
                ? plain
                : plain.substring(0, Math.min(plain.length(), MOST_FOLDER)) + "-"
                        + Integer.toHexString(uniqueId.hashCode());
        return new EvidenceName(outermost.getSimpleName() + test, folder);
    }
}
