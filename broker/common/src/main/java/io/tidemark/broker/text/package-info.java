/**
 * Reads the text of files and settings as people save and type it, and reads and writes JSON for all modules. No state; safe from any thread.
 */
@NullMarked
@org.jetbrains.annotations.ApiStatus.Internal
package io.tidemark.broker.text;

import org.jspecify.annotations.NullMarked;
