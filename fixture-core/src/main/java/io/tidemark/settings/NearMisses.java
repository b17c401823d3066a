package io.tidemark.settings;

import io.tidemark.broker.text.UserText;
import io.tidemark.broker.types.ApiStatus;
import java.util.stream.Stream;

/**
 * Says what to do if a test has passed only by luck, for example because no broker crashed while a record was on it alone.
 *
 * <pre>{@code
 * @KafkaCluster(brokers = 3, nearMisses = NearMisses.FAIL)
 * }</pre>
 *
 * <p>Tidemark watches all clients, also those of the test. It confirms a near miss by running the test a second time and causing the loss:
 *
 * <ul>
 *   <li>A record is acknowledged with {@code acks=1} while a follower is in sync. The second run crashes the leader after its response,
 *       and sees that the next leader lacks the record.
 *   <li>One key is written to two partitions. The second run withholds the first partition from consumers, and sees that a consumer gets
 *       the later record first.
 *   <li>A member commits a lower offset than before. The second run takes the partitions from the member, and sees that it gets a record
 *       again.
 *   <li>A transaction is committed after 90 % of its timeout. The second run lets the rest of the timeout pass, and sees the commit fail.
 *   <li>A consumer commits after 90 % of {@code max.poll.interval.ms}. The second run delays the commit for the rest of the interval, and
 *       sees the consumer leave its group and join again. This is found only if the consumer uses {@code commitSync}, and has joined its
 *       group since the cluster was started or reset.
 * </ul>
 *
 * <p>The second run loads the test class again and starts new clusters, so it cannot repeat a test that needs a fixed port or the results
 * of an earlier test. If it gives no result, {@code acks=1} and a slow transaction still count as near misses, and the report lists the
 * other kinds as not checked.
 *
 * <p>A test can depend on luck although no near miss is reported. Tidemark tries only the first near miss of each kind, and it does not see
 * a loss that would come after the end of the test. The brokers must be Tidemark's own, and the test must be a method of JUnit Jupiter
 * without {@code @KillEverywhere}.
 */
@ApiStatus.Stable
public enum NearMisses {
    /** Follows the configuration parameter {@value #PROPERTY}, whose default is {@code ignore}. */
    DEFAULT,
    /** Does not look for them. */
    IGNORE,
    /** Logs them as a warning, and adds them to the report of the test. */
    REPORT,
    /** Fails the test. */
    FAIL;

    /** The configuration parameter of JUnit for all clusters of a run. */
    public static final String PROPERTY = "tidemark.near.misses";

    /**
     * Returns the constant with a name, in upper or lower case.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static NearMisses of(String name) {
        return Stream.of(IGNORE, REPORT, FAIL)
                .filter(each -> each.name().equalsIgnoreCase(UserText.strip(name)))
                .findFirst()
                .orElseThrow(() ->
                        new IllegalArgumentException(PROPERTY + " is [" + name + "]; expected ignore, report or fail"));
    }
}
