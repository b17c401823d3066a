@NullMarked
package io.tidemark.junit4;

import org.jspecify.annotations.NullMarked;
