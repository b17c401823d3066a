@NullMarked
package io.tidemark.spring.ledger;

import org.jspecify.annotations.NullMarked;
