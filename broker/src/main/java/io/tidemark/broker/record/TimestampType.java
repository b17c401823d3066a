package io.tidemark.broker.record;

/** The clock that sets a record's timestamp. */
public enum TimestampType {
    /** The producer's clock. */
    CREATE_TIME("CreateTime"),
    /** The leader's clock, at the time of the append. */
    LOG_APPEND_TIME("LogAppendTime");

    private final String configName;

    TimestampType(String configName) {
        this.configName = configName;
    }

    /** @throws IllegalArgumentException if the name is unknown */
    public static TimestampType forConfigName(String name) {
        for (TimestampType type : values()) {
            if (type.configName.equals(name)) {
                return type;
            }
        }
        throw new IllegalArgumentException(
                "Timestamp type [" + name + "] is unknown; expected CreateTime or LogAppendTime");
    }
}
