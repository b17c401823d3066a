/**
 * Internal: chooses the requests at which a repeated test kills its application, and cuts the gateway there. The
 * interceptors run on the loop of the gateways, and any thread may read their results.
 */
@NullMarked
package io.tidemark.chaos.kills;

import org.jspecify.annotations.NullMarked;
