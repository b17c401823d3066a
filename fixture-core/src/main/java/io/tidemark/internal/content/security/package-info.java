/** Internal: the certificates, tokens, logins and ACLs of a secured cluster. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.internal.content.security;

import org.jspecify.annotations.NullMarked;
