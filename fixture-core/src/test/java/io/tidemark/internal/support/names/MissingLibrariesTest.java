package io.tidemark.internal.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MissingLibrariesTest {
    private static final String API_2 = "org/slf4j/spi/SLF4JServiceProvider.class";
    private static final String LOGGER_1 = "org/slf4j/impl/StaticLoggerBinder.class";
    private static final String LOGGER_2 = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";
    private static final String CLIENTS = "org/apache/kafka/clients/producer/Producer.class";
    private static final String JACKSON = "com/fasterxml/jackson/databind/ObjectMapper.class";
    private static final String JOSE = "org/jose4j/jwt/JwtClaims.class";

    @Test
    void onlyALoggerThatIsNewerThanItsApiIsNamed() {
        assertThat(with(LOGGER_2).forLog().orElseThrow())
                .contains("<dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.")
                .contains("runtimeOnly(\"org.slf4j:slf4j-api:2.");
        assertThat(List.of(with(), with(API_2, LOGGER_2), with(LOGGER_1, LOGGER_2)))
                .allSatisfy(libraries -> assertThat(libraries.forLog()).isEmpty());
    }

    @Test
    void onlyWhatALoginLacksIsNamed() {
        assertThat(with(CLIENTS).forTokenLogin(false).orElseThrow())
                .contains("jackson-databind")
                .doesNotContain("jose4j");
        assertThat(with(CLIENTS).forTokenLogin(true).orElseThrow()).contains("jackson-databind", "jose4j");
        assertThat(with(CLIENTS, JACKSON).forTokenLogin(true).orElseThrow()).doesNotContain("jackson");
        assertThat(with(CLIENTS, JACKSON).forTokenLogin(false)).isEmpty();
        assertThat(with(CLIENTS, JACKSON, JOSE).forTokenLogin(true)).isEmpty();
        assertThat(with().forTokenLogin(true)).as("without kafka-clients").isEmpty();
    }

    @Test
    void onlyClientsThatCannotLogInOnThisJdkAreNamed() {
        assertThat(with(CLIENTS).forSaslLogin().orElseThrow()).contains("getSubject", "kafka-clients:3.9.2");
        assertThat(with().forSaslLogin()).as("without kafka-clients").isEmpty();
        assertThat(MissingLibraries.ofProject().forSaslLogin()).isEmpty();
    }

    private static MissingLibraries with(String... resources) {
        return new MissingLibraries(new ClassLoader(null) {
            @Override
            public @Nullable URL getResource(String name) {
                return List.of(resources).contains(name)
                        ? MissingLibrariesTest.class.getResource("MissingLibrariesTest.class")
                        : null;
            }
        });
    }
}
