package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import java.net.URI;
import java.util.ServiceLoader;

/**
 * A web page that shows a cluster while it runs, and has buttons for faults. It is served on the loopback address only,
 * and its address contains a random token. Thread-safe.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().brokers(3).service(ClusterPage.spec()).start();
 * URI address = cluster.services().get(ClusterPage.class).address();
 * }</pre>
 *
 * <p>All tables and buttons follow the state of the cluster, so they also show what a test or a request over HTTP has
 * done. A click acts at most once. A reset of the cluster cancels the buttons that wait, and refuses others until it is
 * over. When the cluster has stopped, the page keeps its last state. These buttons need an explanation:
 *
 * <ul>
 *   <li><i>Cut</i> cuts a node off from all other nodes. Clients can still reach it.
 *   <li><i>Stall</i> stops the replication to a broker. A fetch that the broker has already sent may still get its
 *       response. <i>End stall</i> also ends the stalls of single partitions.
 *   <li><i>Heal nodes and links</i> ends the faults of nodes and of the links between them, and all stalls. It does not
 *       end other faults of requests or those of disks, and does not set the clock back.
 *   <li><i>Write a record</i> writes with {@code acks=1}.
 *   <li><i>Open a transaction</i> uses the transactional id {@code live-page} and a timeout of 15 minutes. If a fault
 *       holds back <i>Commit</i> or <i>Abort</i>, the page says what the button waits for.
 * </ul>
 *
 * <p>The page leaves out internal topics, and hides secrets. It shows up to 50 partitions around the selected one, 50
 * groups, 50 transactions, 12 events, and the newest 20 records of a log. It shows no records if it would have to read
 * more than 16 MiB for them, counted in memory and without compression. It counts the lag of a group in records, in up
 * to 1 MiB of each log. For a larger lag it shows the number of offsets, as in {@code at most 5000}. Its list of faults
 * has those of nodes, links and requests; with {@code tidemark.jar}, it has all that {@code GET /faults} returns.
 *
 * @see Cluster#openPage()
 */
@ApiStatus.Stable
public interface ClusterPage extends ClusterService {
    /** Returns the address for a browser. Any local user with this address can read all records and inject faults. */
    URI address();

    /** Returns the declaration of a page, which prints its address on the standard error stream when it starts. */
    static ServiceSpec<ClusterPage> spec() {
        return ServiceLoader.load(Provider.class, Provider.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "Cannot find the live page: META-INF/services/" + Provider.class.getName()
                                + " is not on the class path. Keep that file when you repackage Tidemark"));
    }

    /** Starts pages. It is found at run time, because the code of the page depends on this package. */
    interface Provider extends ServiceSpec<ClusterPage> {}
}
