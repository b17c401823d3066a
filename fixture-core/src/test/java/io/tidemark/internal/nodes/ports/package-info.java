/** Tests of the ports at which the fixture listens. */
@NullMarked
package io.tidemark.internal.nodes.ports;

import org.jspecify.annotations.NullMarked;
