/**
 * Internal: the live page of a cluster. {@code PageServer} checks and answers the requests of a browser,
 * {@code LivePage} renders the page, and {@code Controls} has its buttons. Charts and tables are those of the evidence.
 *
 * <p>The page uses the cluster as a test does, and only while a browser asks. Requests run on several threads at a time,
 * so that the page is updated while a button waits for the cluster.
 */
@NullMarked
package io.tidemark.page;

import org.jspecify.annotations.NullMarked;
