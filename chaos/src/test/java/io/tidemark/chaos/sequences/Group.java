package io.tidemark.chaos.sequences;

import io.tidemark.broker.protocol.message.OffsetCommitRequest;
import io.tidemark.broker.types.Uuid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The group that reads one topic and has its name. The topics have a classic, a consumer and a share group in turn. */
final class Group implements AutoCloseable {
    /** Marks the fact of members that do not have exactly the partitions of their topic. */
    static final String UNCOVERED = " (not the topic)";

    private static final int MOST_MEMBERS = 3;

    /** More rounds of heartbeats with a new epoch than any step explains. */
    private static final int RESTLESS_RISES = 6;

    private static final Pattern EPOCH = Pattern.compile("(in epoch |assigned in |state epoch |m\\d+/)\\d+");

    final String name;
    final boolean isShare;

    private final CoordinatorStage stage;
    private final boolean isClassic;
    private final GroupProtocol protocol;
    private final ShareReads reads;
    private final List<Member> live = new ArrayList<>();
    private final List<Member> stalled = new ArrayList<>();
    private final Map<String, Member> byId = new HashMap<>();
    private final List<String> errors = new ArrayList<>();
    private int joined;
    private int risesInARow;
    private boolean hasRestlessEpoch;
    private long nextOffset;

    Group(CoordinatorStage stage, int topic) {
        this.stage = stage;
        name = Stage.name(topic);
        isClassic = topic % 3 == 0;
        isShare = topic % 3 == 2;
        protocol = isClassic
                ? new ClassicProtocol(stage, name)
                : isShare ? new ShareGroupProtocol(stage, name) : new ConsumerGroupProtocol(stage, name);
        boolean readsCommitted = topic > 2;
        reads = new ShareReads(stage, name, readsCommitted);
        if (isShare) {
            stage.configureGroup(
                    name,
                    Map.of(
                            "share.auto.offset.reset",
                            "earliest",
                            "share.isolation.level",
                            readsCommitted ? "read_committed" : "read_uncommitted"));
        }
    }

    /** Lets each member that has not stalled send a heartbeat, and act on the answer. */
    void keepUp() {
        int before = newestEpoch();
        errors.addAll(protocol.keepUp(live));
        risesInARow = newestEpoch() > before ? risesInARow + 1 : 0;
        hasRestlessEpoch |= stage.isKafka && isShare && risesInARow >= RESTLESS_RISES;
        live.forEach(member -> byId.put(member.id, member));
    }

    private int newestEpoch() {
        return live.stream().mapToInt(member -> member.epoch).max().orElse(0);
    }

    /**
     * Returns true once Kafka has raised the epoch of this share group with each heartbeat, which is a listed departure. Its epochs then
     * only count the heartbeats.
     */
    boolean hasRestlessEpoch() {
        return hasRestlessEpoch;
    }

    /** Replaces the epochs of the group in a text with {@link Trace#ANY_NUMBER}, if they are restless. */
    String withoutRestlessEpochs(String text) {
        return hasRestlessEpoch ? EPOCH.matcher(text).replaceAll("$1" + Trace.ANY_NUMBER) : text;
    }

    /** Returns the errors of the heartbeats since the last call. */
    List<String> takeErrors() {
        List<String> taken = List.copyOf(errors);
        errors.clear();
        return taken;
    }

    String join() {
        if (live.size() >= MOST_MEMBERS) {
            return Writes.NOT_SENT;
        }
        Member member = new Member(joined++);
        live.add(member);
        keepUp();
        return member + " joins";
    }

    String leave(int position) {
        return with(live, position, member -> {
            live.remove(member);
            return (isShare ? reads.endSessions(member) + ", " : "") + protocol.leave(member.id);
        });
    }

    String stall(int position) {
        return with(live, position, member -> {
            protocol.shortenSession(member, live);
            live.remove(member);
            stalled.add(member);
            stage.await(
                    "the end of the session of " + member + " in " + name,
                    () -> protocol.describe().members().stream()
                            .noneMatch(listed -> listed.id().equals(member.id)));
            return "is removed";
        });
    }

    String wake(int position) {
        return live.size() > MOST_MEMBERS
                ? Writes.NOT_SENT
                : with(stalled, position, member -> {
                    stalled.remove(member);
                    live.add(member);
                    return "wakes, "
                            + (isShare
                                    ? reads.acknowledge(member, ShareReads.ACCEPT, Integer.MAX_VALUE)
                                    : commitAs(member));
                });
    }

    /** Commits as a member, or as a client outside the group if it has none. */
    String commit(int position) {
        if (isShare || !stage.exists(name)) {
            return Writes.NOT_SENT;
        }
        return live.isEmpty() ? commitAs(committer()) : with(live, position, this::commitAs);
    }

    /** Returns the member that commits in transactions, or a client outside the group if it has none. */
    Member committer() {
        if (!live.isEmpty()) {
            return live.get(0);
        }
        Member outsider = new Member(-1);
        outsider.epoch = -1;
        return outsider;
    }

    /** Returns an offset that no earlier commit has had. */
    long nextOffset() {
        return ++nextOffset;
    }

    private String commitAs(Member member) {
        long offset = nextOffset();
        OffsetCommitRequest request = new OffsetCommitRequest()
                .setGroupId(name)
                .setMemberId(member.id)
                .setGenerationIdOrMemberEpoch(member.epoch)
                .setTopics(List.of(new OffsetCommitRequest.OffsetCommitRequestTopic()
                        .setName(name)
                        .setTopicId(stage.topicIds.getOrDefault(name, new Uuid(1, 1)))
                        .setPartitions(List.of(new OffsetCommitRequest.OffsetCommitRequestPartition()
                                .setPartitionIndex((int) (offset % 2))
                                .setCommittedOffset(offset)))));
        // From version 10 on, a commit names its topic by the id.
        return "commits " + offset + " with "
                + stage.ask(Coordinator.GROUP, request, isClassic ? 9 : 10).error();
    }

    String fetch(int position, int mostRecords, int acquireMode) {
        return isShare && stage.exists(name)
                ? with(live, position, member -> reads.fetch(member, mostRecords, acquireMode))
                : Writes.NOT_SENT;
    }

    String acknowledge(int position, int type, int mostRecords) {
        return with(
                live.stream().filter(reads::holdsRecords).toList(),
                position,
                member -> reads.acknowledge(member, type, mostRecords));
    }

    private static String with(List<Member> members, int position, Function<Member, String> action) {
        if (members.isEmpty()) {
            return Writes.NOT_SENT;
        }
        Member member = members.get(position % members.size());
        return member + " " + action.apply(member);
    }

    /** Describes the group as a coordinator has loaded it from a cut log, and removes the members that have thereby come back. */
    String removeFormerMembers() {
        GroupProtocol.Description loaded = protocol.describe();
        List<String> left = loaded.members().stream()
                .map(GroupProtocol.Described::id)
                .filter(id -> live.stream().noneMatch(member -> member.id.equals(id)))
                .sorted(Comparator.comparing(this::nameOf))
                .map(id -> ", " + nameOf(id) + " leaves with " + protocol.leave(id))
                .toList();
        return "loaded as " + text(loaded) + String.join("", left);
    }

    /** Returns the group as its coordinator describes it. */
    String described() {
        return text(protocol.describe());
    }

    /** Returns the group as its members know it. */
    String known() {
        List<GroupProtocol.Described> members = live.stream()
                .map(member -> new GroupProtocol.Described(member.id, member.epoch, member.assignment))
                .toList();
        List<String> expected = isClassic || stage.exists(name)
                ? CoordinatorStage.PARTITIONS.stream().map(String::valueOf).toList()
                : List.of();
        return withoutRestlessEpochs(text(members))
                + (live.isEmpty() || covered(members).equals(expected) ? "" : UNCOVERED);
    }

    private String text(GroupProtocol.Description description) {
        return withoutRestlessEpochs(description.state() + ", " + text(description.members()));
    }

    /** Lists the members with their epochs, the sizes of their assignments, and the partitions. Who has which is Kafka's choice. */
    private String text(List<GroupProtocol.Described> members) {
        return members.stream()
                        .map(member -> nameOf(member.id()) + "/" + member.epoch())
                        .sorted()
                        .toList()
                + " have " + sizes(members) + " of " + covered(members);
    }

    /**
     * Returns the sorted sizes of the assignments. If three members share two partitions, the largest is any number on Kafka: the hashes
     * of their ids decide whether one of them gets both, which {@code AssignorsBesideKafkaTest} shows.
     */
    private List<String> sizes(List<GroupProtocol.Described> members) {
        List<String> sizes = members.stream()
                .map(member -> member.assignment().values().stream()
                        .mapToInt(List::size)
                        .sum())
                .sorted()
                .map(String::valueOf)
                .toList();
        boolean varies = sizes.equals(List.of("1", "1", "1")) || sizes.equals(List.of("1", "1", "2"));
        return stage.isKafka && isShare && varies ? List.of("1", "1", Trace.ANY_NUMBER) : sizes;
    }

    private List<String> covered(List<GroupProtocol.Described> members) {
        return members.stream()
                .flatMap(member -> member.assignment().entrySet().stream())
                .flatMap(topic -> topic.getValue().stream()
                        .map(partition ->
                                (isClassic || topic.getKey().equals(stage.topicIds.get(name)) ? "" : "deleted ")
                                        + partition))
                .distinct()
                .sorted()
                .toList();
    }

    private String nameOf(String memberId) {
        return Objects.toString(byId.get(memberId), "unknown");
    }

    @Override
    public void close() {
        reads.close();
    }
}
