package io.tidemark.beside;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Requests to which Tidemark deliberately gives another answer than Apache Kafka. Some requests are not even in the files,
 * because Kafka never answers them or its controller resigns: an unknown operation in IncrementalAlterConfigs, the same
 * resource twice in AlterConfigs, DescribeUserScramCredentials for all users on a controller's listener, and DescribeShareGroupOffsets
 * for a partition that does not exist.
 *
 * @param request matches the end of a line that contains such a request
 * @param reason the two answers, or why they cannot be equal
 */
record AcceptedDifference(Pattern request, String reason) {
    private static final String FAILS = "Kafka answers UNKNOWN_SERVER_ERROR, and Tidemark names what is wrong";
    private static final String DISCONNECTS = "Kafka closes the connection, and Tidemark answers";

    static final List<AcceptedDifference> ALL = List.of(
            of("DescribeTopicPartitions .*name: ''.*", FAILS),
            of("ListOffsets .*isolationLevel: 9.*", "Kafka fails, and Tidemark reads uncommitted records"),
            of("ListOffsets .*timestamp: -3.*", "Kafka may return the offset of a deleted record"),
            of("ApiVersions .*", "Tidemark takes telemetry without a plugin"),
            of("IncrementalAlterConfigs .*value: 'NaN'.*", "Kafka accepts a ratio that is no number"),
            of(
                    "(Incremental)?AlterConfigs .*resourceType: 4, resourceName: '(2|-1)'.*",
                    "Tidemark passes changes for another broker on to the controller, which does not know this broker"),
            of(
                    "DescribeConfigs .*resourceType: 4, resourceName: '1', configurationKeys: \\[].*",
                    "Tidemark has configs of its own, and reads some of Kafka's dynamic ones only at its start"),
            of(
                    "DescribeConfigs .*resourceType: 8, resourceName: '1', configurationKeys: \\[].*",
                    "Loggers are private"),
            of("AlterClientQuotas .*entityName: 'a'}, .*entityName: 'b'.*", "Kafka ignores the first of two users"),
            of("AlterUserScramCredentials .*saltedPassword: ''.*", FAILS),
            of("CreateAcls .*(resourceType|resourcePatternType|operation|permissionType): 0\\b.*", DISCONNECTS),
            of("CreateAcls .*(resourceType|operation|permissionType): 1\\b.*", FAILS),
            of("CreateAcls .*resourcePatternType: [12]\\b.*", FAILS),
            of("(Describe|Delete)Acls .*(TypeFilter|operation|permissionType): 0\\b.*", DISCONNECTS));

    private static AcceptedDifference of(String request, String reason) {
        return new AcceptedDifference(Pattern.compile("\\S+ (\\w+: )?" + request), reason);
    }

    boolean explains(String step) {
        return request.matcher(step).matches();
    }
}
