/** Tests of reading the files of replicas. */
@NullMarked
package io.tidemark.files;

import org.jspecify.annotations.NullMarked;
