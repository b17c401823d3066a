/** Tests of the control of nodes that need no running node. */
@NullMarked
package io.tidemark.internal.nodes.control;

import org.jspecify.annotations.NullMarked;
