/**
 * The rules that the code of every module follows. They run as tests of each module.
 *
 * <p>{@code GeneralRules} has the rules, and checks a {@code ModuleCode} against all of them. A module names its
 * exceptions with their reasons, and the check also fails if an exception is no longer needed. {@code Ban} and {@code
 * Reachability} are for rules of single modules. {@code Rotation} chooses the tests of a long check.
 *
 * <p>Used only at build time. Thread rule: everything is immutable.
 */
@NullMarked
package io.tidemark.rules;

import org.jspecify.annotations.NullMarked;
