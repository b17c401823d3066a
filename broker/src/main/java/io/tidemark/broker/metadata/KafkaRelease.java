package io.tidemark.broker.metadata;

import io.tidemark.broker.protocol.ApiKey;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** An older release of Apache Kafka, whose features and API versions a node offers instead of its own. */
public final class KafkaRelease {
    /** The highest version of each API on a broker, if it is not the same as in 4.4 in all of these releases. */
    private static final String API_VERSIONS = """
            API                                       3.3 3.4 3.5 3.6 3.7 3.8 3.9 4.0 4.1 4.2 4.3
            PRODUCE                                     9   9   9   9  10  11  11  12  13  13  13
            FETCH                                      13  13  15  15  16  16  17  17  18  18  18
            LIST_OFFSETS                                7   7   8   8   8   8   9  10  10  11  11
            METADATA                                   12  12  12  12  12  12  12  13  13  13  13
            OFFSET_COMMIT                               8   8   8   8   9   9   9   9   9  10  10
            OFFSET_FETCH                                8   8   8   8   9   9   9   9   9  10  10
            FIND_COORDINATOR                            4   4   4   4   4   5   6   6   6   6   6
            DESCRIBE_GROUPS                             5   5   5   5   5   5   5   6   6   6   6
            LIST_GROUPS                                 4   4   4   4   4   5   5   5   5   5   5
            API_VERSIONS                                3   3   3   3   3   3   4   4   4   4   4
            INIT_PRODUCER_ID                            4   4   4   4   4   5   5   5   5   5   5
            ADD_PARTITIONS_TO_TXN                       3   3   3   4   4   5   5   5   5   5   5
            ADD_OFFSETS_TO_TXN                          3   3   3   3   3   4   4   4   4   4   4
            END_TXN                                     3   3   3   3   3   4   4   5   5   5   5
            WRITE_TXN_MARKERS                           1   1   1   1   1   1   1   1   1   2   2
            TXN_OFFSET_COMMIT                           3   3   3   3   3   4   4   5   5   5   5
            DESCRIBE_LOG_DIRS                           4   4   4   4   4   4   4   4   4   4   5
            CREATE_DELEGATION_TOKEN                     -   -   -   3   3   3   3   3   3   3   3
            RENEW_DELEGATION_TOKEN                      -   -   -   2   2   2   2   2   2   2   2
            EXPIRE_DELEGATION_TOKEN                     -   -   -   2   2   2   2   2   2   2   2
            DESCRIBE_DELEGATION_TOKEN                   -   -   -   3   3   3   3   3   3   3   3
            DELETE_GROUPS                               2   2   2   2   2   2   2   2   2   2   2
            ALTER_PARTITION_REASSIGNMENTS               0   0   0   0   0   0   0   0   1   1   1
            DESCRIBE_USER_SCRAM_CREDENTIALS             -   -   0   0   0   0   0   0   0   0   0
            ALTER_USER_SCRAM_CREDENTIALS                -   -   0   0   0   0   0   0   0   0   0
            DESCRIBE_QUORUM                             1   1   1   1   1   1   2   2   2   2   2
            UPDATE_FEATURES                             1   1   1   1   1   1   1   2   2   2   2
            DESCRIBE_CLUSTER                            0   0   0   0   1   1   1   2   2   2   2
            LIST_TRANSACTIONS                           0   0   0   0   0   1   1   1   2   2   2
            CONSUMER_GROUP_HEARTBEAT                    -   -   -   -   0   0   0   1   1   1   1
            CONSUMER_GROUP_DESCRIBE                     -   -   -   -   -   0   0   1   1   1   1
            GET_TELEMETRY_SUBSCRIPTIONS                 -   -   -   -   0   0   0   0   0   0   0
            PUSH_TELEMETRY                              -   -   -   -   0   0   0   0   0   0   0
            LIST_CONFIG_RESOURCES                       -   -   -   -   0   0   0   0   1   1   1
            DESCRIBE_TOPIC_PARTITIONS                   -   -   -   -   -   0   0   0   0   0   0
            SHARE_GROUP_HEARTBEAT                       -   -   -   -   -   -   -   -   1   1   1
            SHARE_GROUP_DESCRIBE                        -   -   -   -   -   -   -   -   1   1   1
            SHARE_FETCH                                 -   -   -   -   -   -   -   -   1   2   2
            SHARE_ACKNOWLEDGE                           -   -   -   -   -   -   -   -   1   2   2
            ADD_RAFT_VOTER                              -   -   -   -   -   -   0   0   0   1   1
            REMOVE_RAFT_VOTER                           -   -   -   -   -   -   0   0   0   0   0
            INITIALIZE_SHARE_GROUP_STATE                -   -   -   -   -   -   -   -   0   0   0
            READ_SHARE_GROUP_STATE                      -   -   -   -   -   -   -   -   0   0   0
            WRITE_SHARE_GROUP_STATE                     -   -   -   -   -   -   -   -   0   1   1
            DELETE_SHARE_GROUP_STATE                    -   -   -   -   -   -   -   -   0   0   0
            READ_SHARE_GROUP_STATE_SUMMARY              -   -   -   -   -   -   -   -   0   1   1
            STREAMS_GROUP_HEARTBEAT                     -   -   -   -   -   -   -   -   -   0   0
            STREAMS_GROUP_DESCRIBE                      -   -   -   -   -   -   -   -   -   0   0
            DESCRIBE_SHARE_GROUP_OFFSETS                -   -   -   -   -   -   -   -   0   1   1
            ALTER_SHARE_GROUP_OFFSETS                   -   -   -   -   -   -   -   -   0   0   0
            DELETE_SHARE_GROUP_OFFSETS                  -   -   -   -   -   -   -   -   0   0   0
            STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE   -   -   -   -   -   -   -   -   -   -   -
            UNREGISTER_CONTROLLER                       -   -   -   -   -   -   -   -   -   -   -
            """;

    /** The highest level of each feature besides metadata.version. */
    private static final String FEATURES = """
            feature                          3.3 3.4 3.5 3.6 3.7 3.8 3.9 4.0 4.1 4.2 4.3
            eligible.leader.replicas.version   -   -   -   -   -   -   -   1   1   1   1
            group.version                      -   -   -   -   -   -   -   1   1   1   1
            kraft.version                      -   -   -   -   -   -   1   1   1   1   1
            share.version                      -   -   -   -   -   -   -   -   1   1   1
            streams.version                    -   -   -   -   -   -   -   -   -   1   1
            transaction.version                -   -   -   -   -   -   -   2   2   2   2
            """;

    private static final int ABSENT = -1;

    private final String name;
    private final SortedMap<String, Integer> apiVersions;
    private final SortedMap<String, Integer> featureLevels;

    /** @param name from {@code 3.3} to {@code 4.3} */
    public KafkaRelease(String name) {
        this.name = name;
        this.apiVersions = column(API_VERSIONS, name);
        this.featureLevels = column(FEATURES, name);
    }

    private static SortedMap<String, Integer> column(String table, String release) {
        List<List<String>> rows =
                table.lines().map(line -> List.of(line.split(" +", -1))).toList();
        int column = rows.getFirst().indexOf(release);
        SortedMap<String, Integer> values = new TreeMap<>();
        for (List<String> row : rows.subList(1, rows.size())) {
            values.put(row.getFirst(), row.get(column).equals("-") ? ABSENT : Integer.parseInt(row.get(column)));
        }
        return values;
    }

    public String name() {
        return name;
    }

    /** Returns the highest version of an API that a broker of this release offers; -1 if it has none. */
    public int maxVersion(ApiKey api) {
        return apiVersions.getOrDefault(api.name(), (int) api.maxStableVersion());
    }

    /** Returns the supported levels in name order, without those of metadata.version. */
    public SortedMap<String, FeatureRange> features() {
        SortedMap<String, FeatureRange> features = new TreeMap<>();
        featureLevels.forEach((feature, level) -> {
            if (level != ABSENT) {
                features.put(feature, new FeatureRange((short) 0, level.shortValue()));
            }
        });
        return features;
    }
}
