/**
 * Deterministic simulation tests of whole clusters: real nodes on simulated doors, in one thread and in virtual time.
 *
 * <p>{@link io.tidemark.broker.simulation.ClusterSimulation} is one run. Its {@code SimulationOptions} are drawn from a
 * seed. Clients work while {@code FaultInjector} injects faults; then all faults are healed, and the cluster has to
 * recover in time. The same seed gives the same run, event for event, in every JVM. A
 * {@link io.tidemark.broker.simulation.Scenario} is a run that follows a script instead.
 *
 * <p>Each package uses only those before it in this list:
 * <ol>
 *   <li>{@code world}: the event queue, and machines with simulated clocks, disks and links
 *   <li>{@code oracle}: the checks of the invariants after every event and at the end
 *   <li>{@code client}: producers, consumers and administrators
 *   <li>{@code transaction}: the clients and the checks of transactions, which a quarter of the seeds have
 *   <li>{@code group}: the members and the checks of groups, which a ninth of the seeds have
 *   <li>this package
 *   <li>{@code mutation}: tests of the simulation itself
 * </ol>
 *
 * <p>A violation names its invariant, as in {@code [INV-4]}. An incarnation of a node is one run of its process, from a
 * start to the next stop or crash.
 *
 * <p>Thread rule: each run uses one thread and starts no other. Several runs may execute in parallel.
 *
 * <h2>What is simulated</h2>
 *
 * <p>The tests in {@code io.tidemark.broker.simulation} simulate all four interfaces. One event queue and one thread
 * run whole clusters of real nodes, and clients that speak the protocol, in virtual time and from one seed. The same
 * seed gives the same run, event for event, in every JVM.
 *
 * <ul>
 *   <li><b>Cluster:</b> the seed determines three to five brokers, and one, three or five controllers, which are
 *       separate nodes or combined with brokers.
 *   <li><b>Faults:</b> kills, power losses, pauses, network partitions in one or both directions, broken and delayed
 *       links, slow and failing disks, wrong clocks. Meanwhile, admin clients add and reassign partitions, change
 *       configs, and add and remove voters.
 *   <li><b>Checks:</b> {@code ClusterOracle} sees every node and checks the invariants after every event. At the end,
 *       all faults are healed and the cluster has to recover.
 *   <li><b>Transactions:</b> a quarter of the seeds have them. Clients take transactional ids from each other, on each
 *       version of the feature, and {@code TransactionOracle} checks the committed state, records and offsets.
 *   <li><b>Groups:</b> a ninth of the seeds have them. Members of consumer, classic, share and streams groups join,
 *       leave, crash and stall, and groups change their protocol. {@code GroupOracle} checks the committed records of
 *       the coordinators, and that another coordinator has the same groups.
 *   <li><b>Defaults of the fixture:</b> odd seeds beyond 250 or -250 have them. {@code FixtureDefaultsTest} keeps their
 *       list current. Only the scenarios have the fixture's size of index files, which would fill the heap of a long
 *       run.
 *   <li><b>Logs without files:</b> with half of these seeds, and with even seeds beyond 500 or -500, a log gets its
 *       files with its first record.
 *   <li><b>Scenarios</b> script orders of events that random faults rarely produce. The same oracles check them, and
 *       each script asserts that it has reached its case.
 *   <li><b>Features:</b> each seed draws some of compaction, DeleteRecords, compression, several log directories, an
 *       older release, slow disks and tiered storage ({@code Feature}). Each has its checks in {@code oracle}, and
 *       {@code Coverage} lists the effects that runs count. A test that depends on one run names its features
 *       ({@code RunName}).
 *   <li><b>Limits:</b> the topics of share groups are neither compacted nor cut, and no deletion reaches into an open
 *       transaction. Clients use the same API versions with every release. Replicas may diverge as in Kafka: a follower
 *       that copies a compacted log does not learn where an epoch began whose first batches are gone, and as leader lets
 *       others truncate too little.
 *   <li><b>Mutations</b> test the simulation itself. Each mutation in a table removes one rule from the broker, and the
 *       simulation has to detect it.
 * </ul>
 *
 * <h2>When a check is in force</h2>
 *
 * <p>Kafka may lose committed records after an unclean election, or after a power loss of all eligible replicas. Such an
 * election alone suspends no check. A partition has a <i>loss</i> when a new leader lacks committed records, when a
 * deposed leader commits beyond what its successor has taken over, or when compaction lets its replicas diverge. A loss
 * suspends only what it touches:
 *
 * <ul>
 *   <li>In a log that is neither compacted nor cut, the lost offsets and the sequences of their producers are excused,
 *       and the checks go on with the log of the new leader. The records of any other log are no longer compared.
 *   <li>A loss in a partition that transactions write to ends their checks in that partition. A loss in a partition of
 *       a coordinator ends the checks of its transactional ids, groups or share partitions.
 *   <li>The checks of a share partition also end with a loss in its topic's partition, or in that of its group.
 * </ul>
 *
 * <p>{@code SimulationRun} prints a share for each {@code CheckFamily}. A family <i>applies</i> to a run that has one of
 * its subjects, such as a compacted partition or a transactional id. It is <i>in force</i> if it has checked every subject
 * to the end of the run, and <i>partly</i> in force if it has checked only some. Single offsets that are excused do not
 * count against it: the lost ones, and those whose share state a repeated initialization has wiped. The aim is that each
 * family is in force in nine of ten runs to which it applies.
 *
 * <p>Each allowance of a check names the code that justifies it. "Kafka's" marks a class of Apache Kafka.
 */
@NullMarked
package io.tidemark.broker.simulation;

import org.jspecify.annotations.NullMarked;
