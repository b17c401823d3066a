package io.tidemark.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.settings.ClusterSpec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The options that {@link OptionsAndRoutesIT} does not run. */
class OptionValuesTest {
    @Test
    void addressesAreTaken() {
        Options options = parse("--publish localhost:9092 --publish kafka:19092 --http-host 0.0.0.0 --http-port 8080");

        assertThat(options.published()).map(address -> address.of(2)).containsExactly("localhost:9093", "kafka:19093");
        assertThat(options.httpHost()).isEqualTo("0.0.0.0");
        assertThat(options.httpPort()).isEqualTo(8080);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+3000ms", "3000ms", "+3s"})
    void recordingAndInstantAreTaken(String instant) {
        assertThat(parse("--open cluster.zip --at " + instant).recording())
                .extracting(OpenedRecording::file, OpenedRecording::at)
                .containsExactly(Path.of("cluster.zip"), Duration.ofSeconds(3));
    }

    @Test
    void mannersAreTaken() {
        String habits = "one-record-per-poll,empty-polls,small-batches,offset-gaps,rebalances,redelivery,"
                + "retriable-errors,late-answers,moving-leaders";
        String[] constants = habits.toUpperCase(Locale.ROOT).replace('-', '_').split(",");

        assertThat(parse("--manners " + habits).habits()).map(Enum::name).containsExactlyInAnyOrder(constants);
        assertThat(parse("--manners worst").habits()).map(Enum::name).contains(constants);
        assertThat(parse("--manners normal").habits()).isEmpty();
    }

    @Test
    void configsAreTaken() {
        assertThat(ClusterSpec.of(parse("--config num.partitions=4 --config log.retention.ms=5")
                                .cluster())
                        .config())
                .containsEntry("num.partitions", "4")
                .containsEntry("log.retention.ms", "5");
    }

    @Test
    void valueMayFollowAnEqualsSign() {
        assertThat(parse("--http-port=8080 --config=num.partitions=4"))
                .satisfies(options -> assertThat(options.httpPort()).isEqualTo(8080))
                .satisfies(options ->
                        assertThat(ClusterSpec.of(options.cluster()).config()).containsEntry("num.partitions", "4"));
    }

    @Test
    void securityOfTheRegistryIsTaken() {
        assertThatCode(() -> parse("--schema-registry 8081 --schema-registry-security plain-tls"))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> parse("--schema-registry 8081 --schema-registry-security unusable"))
                .hasMessageContaining("--schema-registry-security has the value [unusable]");
    }

    private static Options parse(String line) {
        return Options.parse(List.of(line.split(" ")));
    }
}
