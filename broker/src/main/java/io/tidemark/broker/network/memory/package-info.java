/**
 * Links between brokers of one JVM that pass frames through memory instead of a socket. Followers fetch over them, because
 * system calls for sockets take half of the brokers' time for a small replicated write.
 *
 * <p>Facts: the frames have the same bytes as on a socket, and each link keeps their order. Faults of links and requests
 * apply as to any other link. The links are not sockets, so they do not count for the limits of connections, and are not
 * closed when they are idle. Listeners with TLS or SASL have none.
 *
 * <p>Thread rule: each end of a link belongs to the loop of its node, and reaches the other end only through a task on that
 * end's loop. Any loop may look a listener up and connect to it.
 */
@NullMarked
package io.tidemark.broker.network.memory;

import org.jspecify.annotations.NullMarked;
