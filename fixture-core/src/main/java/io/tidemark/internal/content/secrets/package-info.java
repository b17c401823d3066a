/**
 * Internal: keeps secrets out of pages, summaries, messages and recordings, which CI keeps and people upload.
 *
 * <p>{@code SecretRule} decides what a secret is, by its name ({@code SecretName}) or its form ({@code SecretForms}). {@code KnownSecrets}
 * remembers the values that were found so, and files hide them wherever they stand. To hide more, note another source there, and add no
 * form. A text passes {@code Secrets.hide} where it is rendered: after all comparisons, and before it is escaped. Code that shows a value apart from its
 * name asks {@code SecretRule.hidesField}. The other classes know where configs are stored or repeated. The records of applications
 * are never changed, only the texts about them.
 * All classes are thread-safe.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.secrets;

import org.jspecify.annotations.NullMarked;
