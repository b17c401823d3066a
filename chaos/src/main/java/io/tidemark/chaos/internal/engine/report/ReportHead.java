package io.tidemark.chaos.internal.engine.report;

import java.util.Map;
import java.util.function.Function;

/**
 * What the files of a report have in place of a verdict, for a product with a layout of its own. It has no secrets.
 *
 * @param title stands before the name of the test
 * @param html returns the body of the page. It gets the address of each log, by the name of its trial
 * @param markdown the whole summary for a build
 */
public record ReportHead(String title, Function<Map<String, String>, String> html, String markdown) {}
