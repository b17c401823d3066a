package io.tidemark.internal.support.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.tidemark.broker.text.JsonReader;
import io.tidemark.broker.text.JsonValue;
import java.io.File;
import java.lang.reflect.Array;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Jackson 2 fills a list through its getter, and Jackson 3 does not. Only Jackson 3 reads a time without a module. */
class BothJacksonsIT {
    public static final class Cart {
        private final List<String> items = new ArrayList<>();

        public List<String> getItems() {
            return items;
        }
    }

    public record Times(@JsonAnySetter Map<String, Instant> all) {}

    public record Visit(OffsetDateTime at) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = Paid.class, name = "paid"))
    public interface Event {}

    public record Paid(
            Optional<Instant> at, @JsonAlias("ms") long millis, String orderId) implements Event {}

    @Test
    void eachClassIsReadWithTheVersionThatUnderstandsIt() throws Exception {
        List<URL> urls = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (Stream<Path> jars = Files.list(Path.of("target", "jackson3"))) {
            for (Path jar : jars.toList()) {
                urls.add(jar.toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(read(loader, Cart.class, "{\"items\":[\"tea\"]}"))
                    .extracting("items")
                    .isEqualTo(List.of("tea"));
            assertThat(read(loader, Visit.class, "{\"at\":\"2026-03-01T10:00:00+02:00\"}"))
                    .hasToString("Visit[at=2026-03-01T10:00+02:00]");
            assertThat(new ObjectReading(loader.loadClass(Visit.class.getName()), List.of())
                            .read("{\"at\":7123}", List.of(writerOfMillis(loader)))
                            .value())
                    .hasToString("Visit[at=1970-01-01T00:00:07.123Z]");
            JsonValue time = JsonForms.both(
                    JsonReader.read("{\"at\":7000}"), JsonReader.read("{\"at\":\"1970-01-01T00:00:07Z\"}"));
            assertThat(new ObjectReading(loader.loadClass(Times.class.getName()), List.of())
                            .read(time)
                            .value())
                    .hasToString("Times[all={at=1970-01-01T00:00:07Z}]");
            String paid = "{'type':'paid','at':%1$s,'ms':%1$s,'order_id':'a'}";
            JsonValue forms = JsonForms.both(
                    JsonReader.read(paid.formatted(7_123).replace('\'', '"')),
                    JsonReader.read(paid.formatted("'1970-01-01T00:00:07.123Z'").replace('\'', '"')));
            assertThat(new ObjectReading(loader.loadClass(Event.class.getName()), List.of()).read(forms))
                    .hasToString("Result[value=Paid[at=Optional[1970-01-01T00:00:07.123Z], millis=7123, orderId=null],"
                            + " lostFields=[$.order_id]]");
        }
    }

    private static Object writerOfMillis(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> features = loader.loadClass("tools.jackson.databind.cfg.DateTimeFeature");
        return new JacksonObject(loader.loadClass("tools.jackson.databind.json.JsonMapper")
                        .getMethod("builder")
                        .invoke(null))
                .call("enable", only(features, "WRITE_DATES_AS_TIMESTAMPS"))
                .call("disable", only(features, "WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS"))
                .call("build")
                .value();
    }

    private static Object only(Class<?> features, String name) throws ReflectiveOperationException {
        Object array = Array.newInstance(features, 1);
        Array.set(array, 0, features.getField(name).get(null));
        return array;
    }

    private static Object read(ClassLoader loader, Class<?> type, String json) throws Exception {
        return new ObjectReading(loader.loadClass(type.getName()), List.of())
                .read(json)
                .value();
    }
}
