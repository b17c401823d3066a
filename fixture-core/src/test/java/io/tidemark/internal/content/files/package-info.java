/** Tests of reading the files of replicas. */
@NullMarked
package io.tidemark.internal.content.files;

import org.jspecify.annotations.NullMarked;
