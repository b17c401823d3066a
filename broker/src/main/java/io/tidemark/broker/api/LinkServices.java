package io.tidemark.broker.api;

import io.tidemark.broker.metrics.RequestMetrics;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;

/**
 * The objects that all requests of one router use.
 *
 * @param loop the node's loop
 * @param clock measures how long a request takes
 * @param metrics counts the answered requests of the node
 * @param endings notifies requests when their link is closed
 * @param software the client software of each link
 * @param looksAhead whether a waiting request learns of the next one on its link
 */
record LinkServices(
        Loop loop,
        Clock clock,
        RequestMetrics metrics,
        LinkEndings endings,
        LinkSoftware software,
        boolean looksAhead) {
    LinkServices(Loop loop, Clock clock, RequestMetrics metrics, boolean looksAhead) {
        this(loop, clock, metrics, new LinkEndings(), new LinkSoftware(), looksAhead);
    }
}
