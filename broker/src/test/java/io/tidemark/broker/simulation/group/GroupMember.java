package io.tidemark.broker.simulation.group;

import io.tidemark.broker.protocol.ApiMessage;
import io.tidemark.broker.protocol.ErrorCode;
import io.tidemark.broker.simulation.client.CoordinatorClient;
import io.tidemark.broker.simulation.oracle.ClusterOracle;
import io.tidemark.broker.simulation.world.Shortcut;
import io.tidemark.broker.simulation.world.SimulatedMachine;
import io.tidemark.broker.simulation.world.World;
import io.tidemark.broker.types.TopicPartition;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The base class of the members of all kinds of groups. A member joins, stays for a while, and leaves or crashes. Then
 * it joins again as a new member. Sometimes it stalls: it sends nothing for a while and continues as if nothing had
 * happened.
 */
abstract class GroupMember extends CoordinatorClient {
    static final int LATEST_VERSION = -1;
    private static final long MOST_STALL_MS = 5_000;

    final GroupOracle groupOracle;
    final GroupOptions options;
    final String groupId;
    final List<String> topics;
    final @Nullable String instanceId;

    /** The partitions that this member believes to own. */
    final Set<TopicPartition> owned = new TreeSet<>();

    String memberId = "";

    private final List<Question> questions = new ArrayList<>();
    private int life;
    private boolean isIn;
    private boolean isEnding;
    private long stalledUntilUs;

    /**
     * What the members of a run have in common.
     *
     * @param groupId the member's group
     * @param topics the topics that it reads
     */
    record Terms(
            World world,
            ClusterOracle oracle,
            GroupOracle groupOracle,
            GroupOptions options,
            int brokers,
            String groupId,
            List<String> topics) {}

    /** @param instanceId null for a dynamic member */
    GroupMember(Terms terms, SimulatedMachine machine, @Nullable String instanceId) {
        super(terms.world, terms.oracle, machine, terms.brokers);
        this.groupOracle = terms.groupOracle;
        this.options = terms.options;
        this.groupId = terms.groupId;
        this.topics = terms.topics;
        this.instanceId = instanceId;
    }

    /** Joins the group as a new member. */
    abstract void join();

    /** Tells the group that the member leaves. */
    abstract void leave();

    /** Returns the epoch or generation that this member has reached; 0 before it has joined. */
    abstract int reachedEpoch();

    @Override
    public final void start() {
        loop.execute(() -> {
            refresh();
            later(random.nextLong(50, 600), this::begin);
        });
    }

    private void begin() {
        if (topics.stream().anyMatch(name -> topic(name) == null)) {
            refresh();
            later(100, this::begin);
            return;
        }
        isIn = true;
        note("JOINS");
        join();
        laterInThisLife(random.nextLong(options.stayMs / 2, options.stayMs * 2L), this::depart);
    }

    private void depart() {
        if (isEnding) {
            return;
        }
        boolean leaves = random.nextBoolean();
        note(leaves ? "LEAVES" : "CRASHES");
        questions.forEach(question -> question.isDropped = true);
        questions.clear();
        if (leaves) {
            leave();
        } else if (options.crashesCloseLinks) {
            disconnect();
            watchRemoval(memberId);
        }
        life++;
        isIn = false;
        owned.clear();
        later(random.nextLong(20, 2_000), this::begin);
    }

    /** Reports it if the group loses a crashed member well before the end of its session. */
    private void watchRemoval(String crashedId) {
        if (stalledUntilUs == 0 && groupOracle.isMember(crashedId) && instanceId == null) {
            later(options.sessionTimeoutMs * 2L / 3, () -> {
                if (!groupOracle.isMember(crashedId)) {
                    world.trace().onShortcut(Shortcut.MEMBER_REMOVED);
                }
            });
        }
    }

    /** Lets the member stay in its group from now on. */
    final void end() {
        isEnding = true;
    }

    final boolean isIn() {
        return isIn;
    }

    final boolean isEnding() {
        return isEnding;
    }

    /** Schedules a task that does not run if the member has left or crashed meanwhile. */
    final void laterInThisLife(long delayMs, Runnable task) {
        int now = life;
        later(Math.max(delayMs, (stalledUntilUs - world.nowUs()) / World.MS), () -> {
            if (life == now) {
                task.run();
            }
        });
    }

    /** Returns a callback that does nothing if the member has left or crashed meanwhile. */
    final <T> Consumer<T> inThisLife(Consumer<T> callback) {
        int now = life;
        return value -> {
            if (life == now) {
                callback.accept(value);
            }
        };
    }

    /** Sends nothing for a while, in some cases. */
    final void maybeStall() {
        if (!isEnding && random.nextInt(100) < options.stallPercent) {
            note("STALLS");
            stalledUntilUs = world.nowUs() + random.nextLong(300, MOST_STALL_MS) * World.MS;
        }
    }

    final Question question(
            int version, Supplier<ApiMessage> request, Function<ApiMessage, ErrorCode> errorOf, long patienceMs) {
        Question question = new Question(KeyType.GROUP, groupId, version, request, errorOf, world.nowUs());
        question.patienceUs = patienceMs * World.MS;
        return question;
    }

    /** Sends a request that is dropped when the member leaves or crashes. */
    final void askInThisLife(Question question, Outcome outcome) {
        questions.add(question);
        ask(question, (error, response) -> {
            questions.remove(question);
            outcome.on(error, response);
        });
    }

    /** Returns the identity of this member as an owner. A static member keeps it when it restarts. */
    final String identity() {
        return instanceId == null ? memberId : instanceId;
    }

    final String newMemberId() {
        return Uuid.random(random).toString();
    }

    /** Returns the name of a topic of this member; null if it is none of them. */
    @Nullable
    final String nameOf(Uuid topicId) {
        for (String name : topics) {
            Topic known = topic(name);
            if (known != null && known.id.equals(topicId)) {
                return name;
            }
        }
        return null;
    }

    /** Returns the numbers of those partitions that belong to a topic. */
    static List<Integer> numbersOf(String topic, Set<TopicPartition> partitions) {
        List<Integer> numbers = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            if (partition.topic().equals(topic)) {
                numbers.add(partition.partition());
            }
        }
        return numbers;
    }

    final void unexpected(String what, ErrorCode error) {
        groupOracle.onUnexpected(machine.id(), groupId, what + " of " + this + " failed with " + error);
    }

    final void note(String what) {
        groupOracle.note(machine.id(), what + ", " + this);
    }

    @Override
    public String toString() {
        return "member [" + memberId + "] of " + groupId + " in epoch " + reachedEpoch() + " with " + owned;
    }
}
