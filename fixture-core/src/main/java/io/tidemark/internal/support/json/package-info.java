/**
 * Internal: reads JSON, compares it by its content, and maps it to classes with the Jackson of the user.
 *
 * <p>The fixture brings no JSON library, so reading and comparing work on every class path. Only {@link
 * io.tidemark.internal.support.json.UserJackson} needs Jackson, and it finds it by name. All values are immutable; an index or a reading belongs to one
 * thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.support.json;

import org.jspecify.annotations.NullMarked;
