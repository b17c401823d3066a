package io.tidemark.connect;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.transforms.Transformation;

/** A transformation that throws a retriable error, and notes it in a file, until that file has a line {@code up}. */
public final class FailingLookup<R extends ConnectRecord<R>> implements Transformation<R> {
    private Lines attempts;

    @Override
    public void configure(Map<String, ?> config) {
        attempts = new Lines((String) config.get("file"));
    }

    @Override
    public R apply(R record) {
        if (!attempts.all().contains("up")) {
            attempts.add(record.value());
            throw new RetriableException("the lookup is down");
        }
        return record;
    }

    @Override
    public ConfigDef config() {
        return new ConfigDef();
    }

    @Override
    public void close() {}
}
