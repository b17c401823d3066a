/** Internal: gives the evidence of a failed test to Jupiter: its name, its page as an attachment, and its cause in the message. Stateless. */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.junit5.internal.evidence;

import org.jspecify.annotations.NullMarked;
