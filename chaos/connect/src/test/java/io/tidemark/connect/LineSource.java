package io.tidemark.connect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** Reads the lines of a file. Its offset is the number of lines that it has read. */
public final class LineSource extends SourceConnector {
    private static final Map<String, String> PARTITION = Map.of("table", "orders");

    private Map<String, String> config = Map.of();

    @Override
    public String version() {
        return "1";
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef().define("word", ConfigDef.Type.PASSWORD, null, ConfigDef.Importance.LOW, "Unused.");
    }

    @Override
    public void start(Map<String, String> config) {
        this.config = config;
    }

    @Override
    public Class<? extends Task> taskClass() {
        return Reading.class;
    }

    @Override
    public List<Map<String, String>> taskConfigs(int most) {
        return List.of(config);
    }

    @Override
    public void stop() {}

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> config) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    static ConnectorOffset offset(int lines) {
        return new ConnectorOffset(PARTITION, Map.of("lines", lines));
    }

    public static final class Reading extends SourceTask {
        private Lines lines;
        private String topic;
        private int next;

        @Override
        public void start(Map<String, String> config) {
            lines = new Lines(config.get("file"));
            topic = config.get("topic");
            Map<String, Object> stored = context.offsetStorageReader().offset(PARTITION);
            next = stored == null ? 0 : ((Number) stored.get("lines")).intValue();
        }

        @Override
        public List<SourceRecord> poll() {
            LockSupport.parkNanos(20_000_000);
            List<String> all = lines.all();
            List<SourceRecord> records = new ArrayList<>();
            for (; next < all.size(); next++) {
                records.add(new SourceRecord(
                        PARTITION, Map.of("lines", next + 1), topic, Schema.STRING_SCHEMA, all.get(next)));
            }
            return records;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {}
    }
}
