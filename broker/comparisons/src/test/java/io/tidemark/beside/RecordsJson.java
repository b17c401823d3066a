package io.tidemark.beside;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.Records;
import java.io.IOException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Record batches in the JSON of a message. Kafka's classes build and read them. */
final class RecordsJson {
    private RecordsJson() {}

    /** Builds a batch from a description such as {@code {count: 2, codec: 'gzip', flaw: 'checksum'}}. */
    static final class Reader extends JsonDeserializer<Records> {
        @Override
        public Records deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            JsonNode batch = context.readTree(parser);
            String flaw = batch.path("flaw").asText();
            SimpleRecord[] records = new SimpleRecord[batch.path("count").asInt(1)];
            for (int i = 0; i < records.length; i++) {
                records[i] = new SimpleRecord(
                        batch.path("time").asLong(1000) + i,
                        flaw.equals("no key") ? null : new byte[1],
                        new byte[flaw.equals("large") ? 3000 : 5]);
            }
            ByteBuf bytes = Unpooled.wrappedBuffer(MemoryRecords.withRecords(
                            RecordBatch.MAGIC_VALUE_V2,
                            flaw.equals("offset") ? 5 : 0,
                            Compression.of(batch.path("codec").asText("none")).build(),
                            TimestampType.CREATE_TIME,
                            batch.path("producerId").asLong(-1),
                            (short) batch.path("epoch").asInt(-1),
                            batch.path("sequence").asInt(-1),
                            RecordBatch.NO_PARTITION_LEADER_EPOCH,
                            batch.path("transactional").asBoolean(),
                            records)
                    .buffer());
            return new BufferRecords(
                    switch (flaw) {
                        case "empty" -> Unpooled.EMPTY_BUFFER;
                        case "cut" -> bytes.slice(0, bytes.readableBytes() - 1);
                        case "checksum" -> bytes.setByte(bytes.readableBytes() - 1, 77);
                        case "two batches" -> Unpooled.copiedBuffer(bytes, bytes);
                        default -> bytes;
                    });
        }
    }

    /** Lists the headers of the complete batches. */
    static final class Writer extends JsonSerializer<Records> {
        @Override
        public void serialize(Records records, JsonGenerator json, SerializerProvider provider) throws IOException {
            json.writeStartArray();
            for (RecordBatch batch : MemoryRecords.readableRecords(
                            records.toByteBuf().nioBuffer())
                    .batches()) {
                json.writeStartObject();
                json.writeStringField("offsets", batch.baseOffset() + "-" + batch.lastOffset());
                json.writeNumberField("leaderEpoch", batch.partitionLeaderEpoch());
                json.writeNumberField("producerId", batch.producerId());
                json.writeNumberField("epoch", batch.producerEpoch());
                json.writeNumberField("sequence", batch.baseSequence());
                json.writeNumberField("timestamp", batch.maxTimestamp());
                json.writeStringField("codec", batch.compressionType().name);
                json.writeBooleanField("control", batch.isControlBatch());
                json.writeBooleanField("valid", batch.isValid());
                json.writeEndObject();
            }
            json.writeEndArray();
        }
    }
}
