package io.tidemark.broker.api;

import io.tidemark.broker.metrics.RequestMetrics;
import io.tidemark.broker.time.Clock;
import io.tidemark.broker.time.Loop;
import io.tidemark.broker.transport.Network.Link;
import java.util.HashMap;
import java.util.Map;

/**
 * The objects that all requests of one router use.
 *
 * @param loop the node's loop
 * @param clock measures how long a request takes
 * @param metrics counts the answered requests of the node
 * @param endings notifies requests when their link is closed
 * @param software the client software of each link
 * @param pipelines the links that may have several requests in progress now
 */
record LinkServices(
        Loop loop,
        Clock clock,
        RequestMetrics metrics,
        LinkEndings endings,
        LinkSoftware software,
        Map<Link, ProducePipeline> pipelines) {
    LinkServices(Loop loop, Clock clock, RequestMetrics metrics) {
        this(loop, clock, metrics, new LinkEndings(), new LinkSoftware(), new HashMap<>());
    }
}
