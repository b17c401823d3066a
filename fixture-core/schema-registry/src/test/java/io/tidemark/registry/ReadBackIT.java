package io.tidemark.registry;

import static io.tidemark.assertions.TidemarkAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Int64Value;
import com.google.protobuf.Struct;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.JsonFormat;
import io.tidemark.TopicHandle;
import io.tidemark.chaos.Chaos;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.avro.Conversions;
import org.apache.avro.Schema;
import org.apache.avro.data.TimeConversions;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a real serializer has written is read back equal, for random values. A single quote stands for a double quote. */
@Timeout(120)
@KafkaCluster(schemaRegistry = true)
class ReadBackIT {
    private static final int COUNT = 50;
    private static final Schema AVRO = new Schema.Parser().parse(json("""
            {'type':'record','name':'Bill','fields':[
              {'name':'at','type':{'type':'long','logicalType':'timestamp-millis'}},
              {'name':'amount','type':['null',{'type':'bytes','logicalType':'decimal','precision':20,'scale':2}]},
              {'name':'days','type':{'type':'array','items':{'type':'int','logicalType':'date'}}},
              {'name':'time','type':{'type':'long','logicalType':'time-micros'}},
              {'name':'local','type':{'type':'long','logicalType':'local-timestamp-nanos'}},
              {'name':'id','type':{'type':'fixed','name':'Id','size':16,'logicalType':'uuid'}},
              {'name':'rate','type':{'type':'bytes','logicalType':'big-decimal'}}]}"""));

    private final Random random = new Random(1);

    @Topic
    TopicHandle bills;

    record Bill(
            Instant at,
            BigDecimal amount,
            List<LocalDate> days,
            LocalTime time,
            LocalDateTime local,
            UUID id,
            BigDecimal rate) {}

    record Mixed(@JsonProperty("at") long millis, BigDecimal amount) {}

    record Call(
            Instant at,
            Duration length,
            Long price,
            String note,
            long count,
            Map<String, Object> extra,
            Map<String, Integer> parts) {}

    record Seconds(long seconds) {}

    record StoredCall(Seconds at) {}

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private Bill bill(Instant at, BigDecimal amount) {
        return new Bill(
                at,
                amount,
                List.of(LocalDate.ofEpochDay(random.nextInt(-50_000, 50_000))),
                LocalTime.ofNanoOfDay(1_000 * random.nextLong(86_400_000_000L)),
                LocalDateTime.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000), ZoneOffset.UTC),
                new UUID(random.nextLong(), random.nextLong()),
                BigDecimal.valueOf(random.nextLong(), random.nextInt(30)));
    }

    private ProducerRecord<String, GenericRecord> avro(Bill bill) {
        Schema decimal = AVRO.getField("amount").schema().getTypes().get(1);
        return new ProducerRecord<>(
                bills.name(),
                new GenericRecordBuilder(AVRO)
                        .set("at", bill.at().toEpochMilli())
                        .set(
                                "amount",
                                bill.amount() == null
                                        ? null
                                        : new Conversions.DecimalConversion()
                                                .toBytes(bill.amount(), decimal, decimal.getLogicalType()))
                        .set(
                                "days",
                                List.of(new TimeConversions.DateConversion()
                                        .toInt(bill.days().get(0), null, null)))
                        .set("time", new TimeConversions.TimeMicrosConversion().toLong(bill.time(), null, null))
                        .set(
                                "local",
                                Duration.between(LocalDate.EPOCH.atStartOfDay(), bill.local())
                                        .toNanos())
                        .set(
                                "id",
                                new Conversions.UUIDConversion()
                                        .toFixed(bill.id(), AVRO.getField("id").schema(), null))
                        .set("rate", new Conversions.BigDecimalConversion().toBytes(bill.rate(), null, null))
                        .build());
    }

    @Test
    void logicalTypesOfAvro(Producer<String, GenericRecord> producer) {
        List<Bill> sent = IntStream.range(0, COUNT)
                .mapToObj(index -> bill(
                        Instant.ofEpochMilli(1_001L * random.nextInt()),
                        index == 0 ? null : BigDecimal.valueOf(random.nextLong() >> index, 2)))
                .toList();
        sent.forEach(bill -> producer.send(avro(bill)));
        producer.flush();

        assertRead(Bill.class, sent);
    }

    @Test
    void storedFormStillMatches(Producer<String, GenericRecord> producer) throws Exception {
        producer.send(avro(bill(Instant.ofEpochMilli(7_123), new BigDecimal("30.10"))))
                .get();

        assertRead(Mixed.class, List.of(new Mixed(7_123, new BigDecimal("30.10"))));
        assertThat(bills.committedRecords().get(0).valueText()).startsWith(json("{'at':7123,'amount':'C8I='"));
        var values = assertThat(bills).jsonValues().ignoringExtraFields();
        values.contains(json("{'at':7123,'amount':30.1}"), json("{'at':'1970-01-01T00:00:07.123Z','amount':'C8I='}"));
        assertThatThrownBy(() -> values.doesNotContain(json("{'amount':30.10}")))
                .hasMessageContaining("Not expected");
        assertThatThrownBy(() -> values.contains(json("{'amount':31}")))
                .hasMessageContaining("$.amount: expected 31 but was 30.10");
    }

    @Test
    void wellKnownTypesOfProtobuf(Producer<String, DynamicMessage> producer) throws Exception {
        FileDescriptor file =
                FileDescriptor.buildFrom(TextFormat.parse("""
                name: 'call.proto' package: 'shop' syntax: 'proto3'
                dependency: ['google/protobuf/timestamp.proto', 'google/protobuf/duration.proto',
                  'google/protobuf/wrappers.proto', 'google/protobuf/struct.proto']
                message_type { name: 'Call'
                  field { name: 'at' number: 1 type: TYPE_MESSAGE type_name: '.google.protobuf.Timestamp' }
                  field { name: 'length' number: 2 type: TYPE_MESSAGE type_name: '.google.protobuf.Duration' }
                  field { name: 'price' number: 3 type: TYPE_MESSAGE type_name: '.google.protobuf.Int64Value' }
                  field { name: 'note' number: 4 type: TYPE_STRING }
                  field { name: 'count' number: 5 type: TYPE_UINT32 }
                  field { name: 'extra' number: 6 type: TYPE_MESSAGE type_name: '.google.protobuf.Struct' }
                  field { name: 'parts' number: 7 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: '.shop.Call.PartsEntry' }
                  nested_type { name: 'PartsEntry' options { map_entry: true }
                    field { name: 'key' number: 1 type: TYPE_STRING }
                    field { name: 'value' number: 2 type: TYPE_INT32 } } }""", FileDescriptorProto.class), new FileDescriptor[] {
                    Timestamp.getDescriptor().getFile(),
                    com.google.protobuf.Duration.getDescriptor().getFile(),
                    Int64Value.getDescriptor().getFile(),
                    Struct.getDescriptor().getFile()
                });
        List<Call> sent = new ArrayList<>();
        for (int index = 0; index < COUNT; index++) {
            Call call = new Call(
                    Instant.ofEpochSecond(random.nextInt(), index),
                    Duration.ofMillis((long) index * random.nextInt()),
                    index == 1 ? null : index * random.nextLong(),
                    "ä".repeat(index),
                    Integer.toUnsignedLong(index * random.nextInt()),
                    Map.of("tags", Arrays.asList("a", null, true)),
                    Map.of("tax", index));
            DynamicMessage.Builder message = DynamicMessage.newBuilder(file.findMessageTypeByName("Call"));
            JsonFormat.parser()
                    .merge(
                            json(
                                    "{'at':'%s','length':'%ss','price':%s,'note':'%s','count':%s,'extra':{'tags':['a',null,true]},'parts':{'tax':%s}}"
                                            .formatted(
                                                    call.at(),
                                                    BigDecimal.valueOf(
                                                            call.length().toMillis(), 3),
                                                    call.price(),
                                                    call.note(),
                                                    call.count(),
                                                    index)),
                            message);
            producer.send(new ProducerRecord<>(bills.name(), message.build()));
            sent.add(call);
        }
        producer.flush();

        assertRead(Call.class, sent);
        assertRead(
                StoredCall.class,
                sent.stream()
                        .map(call -> new StoredCall(new Seconds(call.at().getEpochSecond())))
                        .toList());
        assertThat(bills).jsonValues().ignoringExtraFields().contains(json("{'count':0,'price':0,'parts':{'tax':0}}"));
    }

    @Test
    @KafkaCluster
    void jsonOfAnInjectedProducer(
            @Topic TopicHandle plain, Producer<String, Bill> producer, Consumer<String, Bill> consumer) {
        List<Bill> sent = IntStream.range(0, COUNT)
                .mapToObj(index -> index == 1
                        ? null
                        : bill(Instant.ofEpochSecond(random.nextInt(), index), BigDecimal.valueOf(index, 2)))
                .toList();
        sent.forEach(bill -> producer.send(new ProducerRecord<>(plain.name(), bill)));
        producer.flush();

        assertThat(plain)
                .records(String.class, Bill.class)
                .satisfy(all -> all.extracting("value").isEqualTo(sent));
        consumer.subscribe(List.of(plain.name()));
        assertThat(consumer.poll(Duration.ofMinutes(1)).iterator().next().value())
                .isEqualTo(sent.get(0));
    }

    @Test
    void faultOfTheRegistryDoesNotReachAnAssertion(Producer<String, GenericRecord> producer, Chaos chaos)
            throws Exception {
        producer.send(avro(bill(Instant.EPOCH, null))).get();
        chaos.service(SchemaRegistry.class).answer500();
        chaos.maybe();

        assertThat(bills).records(String.class, GenericRecord.class).satisfy(all -> all.hasSize(1));
    }

    private <T> void assertRead(Class<T> type, List<T> sent) {
        assertThat(bills)
                .records(String.class, type)
                .satisfy(all -> all.extracting("value").isEqualTo(sent));
    }
}
