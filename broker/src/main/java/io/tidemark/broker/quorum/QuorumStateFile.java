package io.tidemark.broker.quorum;

import io.tidemark.broker.disk.Disk;
import io.tidemark.broker.raft.ElectionState;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import io.tidemark.broker.text.JsonValue.JsonMissing;
import io.tidemark.broker.types.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.SortedSet;

/**
 * The file {@code quorum-state} in the folder of the metadata log, a JSON object with the election state. Version 0,
 * which Kafka writes if the voters come from the configuration, lists the voters. Version 1, for kraft.version 1, has
 * the directory of the candidate that was voted for instead. Both versions are read.
 *
 * <pre>{@code
 * {"clusterId":"","leaderId":1,"leaderEpoch":2,"votedId":-1,"appliedOffset":0,
 *  "currentVoters":[{"voterId":1}],"data_version":0}
 * }</pre>
 *
 * <p>Crash policy: the file is replaced as a whole and forced, so after a crash it has the old or the new content.
 */
final class QuorumStateFile {
    private static final String NAME = "quorum-state";

    private final Disk disk;
    private final Path file;
    private final SortedSet<Integer> voters;

    /**
     * @param folder the folder of the metadata log
     */
    QuorumStateFile(Disk disk, Path folder, SortedSet<Integer> voters) {
        this.disk = disk;
        this.file = folder.resolve(NAME);
        this.voters = voters;
    }

    /** Returns the state that was written last, or the initial state if there is no file. */
    ElectionState read() throws IOException {
        return disk.exists(file) ? parse(content()) : ElectionState.INITIAL;
    }

    /**
     * Returns the state that {@link #writeWithoutForce} wrote, or the initial state if there is none. A power loss may also leave
     * only a part of the file; the node learns the state again anyway.
     */
    ElectionState readOrInitial() throws IOException {
        if (!disk.exists(file)) {
            return ElectionState.INITIAL;
        }
        String json = content();
        try {
            return parse(json);
        } catch (IOException | IllegalArgumentException e) {
            return ElectionState.INITIAL;
        }
    }

    private String content() throws IOException {
        return new String(disk.readAll(file), StandardCharsets.UTF_8);
    }

    private ElectionState parse(String text) throws IOException {
        JsonValue json = JsonReader.readIfJson(text).orElse(JsonMissing.VALUE);
        JsonValue votedDirectory = json.path("votedDirectoryId");
        return new ElectionState(
                intField(json, "leaderEpoch", text),
                intField(json, "leaderId", text),
                intField(json, "votedId", text),
                votedDirectory.isAbsent() ? Uuid.ZERO : Uuid.fromString(votedDirectory.text()));
    }

    /** Writes the state and blocks until it is durable, as a voter must. From any thread, one at a time. */
    void write(ElectionState state, short kraftVersion) throws IOException {
        disk.replace(file, bytes(state, kraftVersion));
    }

    /** Writes the state without waiting for the disk, for an observer, which has no vote to remember. */
    void writeWithoutForce(ElectionState state, short kraftVersion) throws IOException {
        disk.rewrite(file, bytes(state, kraftVersion));
    }

    /** Puts the text together directly, so that the start of a new cluster loads no classes for JSON. */
    private byte[] bytes(ElectionState state, short kraftVersion) {
        if (kraftVersion > 0) {
            return ("{\"leaderId\":" + state.leaderId() + ",\"leaderEpoch\":" + state.leaderEpoch() + ",\"votedId\":"
                            + state.votedId() + ",\"votedDirectoryId\":\"" + state.votedDirectoryId()
                            + "\",\"data_version\":1}")
                    .getBytes(StandardCharsets.UTF_8);
        }
        StringBuilder json = new StringBuilder("{\"clusterId\":\"\",\"leaderId\":")
                .append(state.leaderId())
                .append(",\"leaderEpoch\":")
                .append(state.leaderEpoch())
                .append(",\"votedId\":")
                .append(state.votedId())
                .append(",\"appliedOffset\":0,\"currentVoters\":[");
        String separator = "";
        for (int voter : voters) {
            json.append(separator).append("{\"voterId\":").append(voter).append('}');
            separator = ",";
        }
        json.append("],\"data_version\":0}");
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private int intField(JsonValue json, String name, String text) throws IOException {
        if (!json.path(name).is(JsonValue.Kind.NUMBER)) {
            throw new IOException("Quorum state in " + file + " has no number [" + name + "]: " + text
                    + ". Restore the file; without it this node could vote twice in an epoch");
        }
        return Integer.parseInt(json.path(name).text());
    }
}
