package io.tidemark.internal.support.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** What a Kafka serializer has written is read back equal, whatever its mapper and the other mappers of the application are. */
@SuppressWarnings("JavaUtilDate") // The module for java.time is not on this class path.
class GeneratedMappersTest {
    private static final String LOCAL_TIME = "yyyy-MM-dd'T'HH:mm:ss";

    enum State {
        OPEN,
        PAID,
        CANCELLED
    }

    record Money(BigDecimal amount) {
        public Money(long units) {
            this(BigDecimal.valueOf(units));
        }
    }

    record Bill(
            long orderId,
            State state,
            BigDecimal net,
            Money fee,
            Date due,
            @JsonFormat(pattern = LOCAL_TIME) List<Date> reminders,
            Map<String, Object> details) {}

    record Part(State state, Money fee) {}

    record Price(BigDecimal net) {}

    private static final List<Consumer<ObjectMapper>> SETTINGS = List.of(
            mapper -> mapper.setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE),
            mapper -> mapper.setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL),
            mapper -> mapper.setConfig(mapper.getSerializationConfig().withRootName("bill"))
                    .setConfig(mapper.getDeserializationConfig().withRootName("bill")),
            mapper -> mapper.disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS),
            mapper -> mapper.setDateFormat(new SimpleDateFormat(LOCAL_TIME, Locale.ROOT)),
            mapper -> mapper.setTimeZone(TimeZone.getTimeZone("GMT+08:00")),
            mapper -> mapper.setTimeZone(TimeZone.getTimeZone("GMT-03:30")),
            mapper -> mapper.enable(SerializationFeature.WRITE_ENUMS_USING_INDEX),
            mapper -> mapper.enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS),
            mapper -> mapper.enable(DeserializationFeature.USE_LONG_FOR_INTS),
            mapper -> mapper.registerModule(
                    new SimpleModule("ids").addSerializer(long.class, ToStringSerializer.instance)),
            mapper ->
                    asNumber(mapper, Date.class, date -> date.getTime() / 1_000, seconds -> new Date(seconds * 1_000)),
            GeneratedMappersTest::statesAsCodes,
            GeneratedMappersTest::decimalsInCents,
            GeneratedMappersTest::moneyInCents);

    @Test
    void sentObjectIsReadBackEqual() throws Exception {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed * 7_919L);
            ObjectMapper writer = mapper(random);
            List<Object> beans = new ArrayList<>(List.of(mapper(random), mapper(random)));
            if (random.nextBoolean()) {
                beans.add(random.nextInt(3), writer);
            }
            ObjectReading bills = new ObjectReading(Bill.class, beans);
            ObjectReading parts = new ObjectReading(Part.class, beans);
            for (int round = 0; round < 5; round++) {
                Bill sent = bill(random, writer);
                String json = writer.writeValueAsString(sent);

                assertThat(bills.read(json, List.of(writer)).value())
                        .as("seed %d: %s", seed, json)
                        .isEqualTo(sent);
                assertThat(parts.read(json, List.of(writer)).value())
                        .as("seed %d: %s", seed, json)
                        .isEqualTo(new Part(sent.state(), sent.fee()));
            }
        }
    }

    @Test
    void serializerDoesNotReadWhatItCannotHaveWritten() throws Exception {
        ObjectMapper mapper = new ObjectMapper().enable(DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL);
        decimalsInCents(mapper);

        assertThat(new ObjectReading(Price.class, List.of())
                        .read("{\"net\":30.10}", List.of(mapper))
                        .value())
                .isEqualTo(new Price(new BigDecimal("30.10")));
        assertThatThrownBy(() -> new ObjectReading(Part.class, List.of()).read("{\"state\":\"LOST\"}", List.of(mapper)))
                .hasMessageContaining("LOST");
    }

    @Test
    void beanReadsANumberThatTheDefaultMapperWouldNotWrite() throws Exception {
        ObjectMapper bean = new ObjectMapper();
        statesAsCodes(bean);
        moneyInCents(bean);
        ObjectReading parts = new ObjectReading(Part.class, List.of(bean));

        for (Part sent : List.of(new Part(State.PAID, null), new Part(null, new Money(new BigDecimal("30.10"))))) {
            assertThat(parts.read(bean.writeValueAsString(sent)).value()).isEqualTo(sent);
        }
    }

    private static ObjectMapper mapper(Random random) {
        ObjectMapper mapper = new ObjectMapper();
        SETTINGS.stream().filter(any -> random.nextInt(5) == 0).forEachOrdered(setting -> setting.accept(mapper));
        return mapper;
    }

    /** Many fields are null, because each value can give away its writer. */
    private static Bill bill(Random random, ObjectMapper writer) throws IOException {
        BigDecimal amount = BigDecimal.valueOf(random.nextInt(10_000), 2);
        Date time = new Date(random.nextInt(Integer.MAX_VALUE) * 1_000L);
        // Where the class has no type, only the kinds of numbers that the mapper itself reads can come back.
        Object untyped = random.nextBoolean() ? amount : (Object) random.nextInt(100);
        ObjectMapper plain = writer.copy()
                .setConfig(writer.getSerializationConfig().withRootName(""))
                .setConfig(writer.getDeserializationConfig().withRootName(""));
        return new Bill(
                random.nextInt(100),
                sometimes(random, State.values()[random.nextInt(3)]),
                sometimes(random, amount),
                sometimes(random, new Money(amount)),
                sometimes(random, time),
                sometimes(random, List.of(time)),
                sometimes(random, Map.of("rate", plain.readValue(plain.writeValueAsString(untyped), Object.class))));
    }

    private static <T> T sometimes(Random random, T value) {
        return random.nextInt(3) == 0 ? value : null;
    }

    private static void statesAsCodes(ObjectMapper mapper) {
        asNumber(mapper, State.class, state -> state.ordinal() + 1L, code -> State.values()[(int) code - 1]);
    }

    private static void decimalsInCents(ObjectMapper mapper) {
        asNumber(
                mapper,
                BigDecimal.class,
                amount -> amount.unscaledValue().longValue(),
                cents -> BigDecimal.valueOf(cents, 2));
    }

    private static void moneyInCents(ObjectMapper mapper) {
        asNumber(
                mapper,
                Money.class,
                money -> money.amount().unscaledValue().longValue(),
                cents -> new Money(BigDecimal.valueOf(cents, 2)));
    }

    private static <T> void asNumber(
            ObjectMapper mapper, Class<T> type, ToLongFunction<T> write, LongFunction<T> read) {
        mapper.registerModule(new SimpleModule(type.getName())
                .addSerializer(type, new JsonSerializer<T>() {
                    @Override
                    public void serialize(T value, JsonGenerator json, SerializerProvider provider) throws IOException {
                        json.writeNumber(write.applyAsLong(value));
                    }
                })
                .addDeserializer(type, new JsonDeserializer<T>() {
                    @Override
                    public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                        return read.apply(json.getLongValue());
                    }
                }));
    }
}
