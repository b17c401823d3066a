package io.tidemark.spring.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.TestedApplication;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.Topic;
import io.tidemark.spring.SpringBootPipeline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.test.annotation.DirtiesContext;

@Tag("long")
@SpringBootTest(
        classes = PausedStreamsIT.Copy.class,
        properties = {
            "spring.kafka.streams.application-id=copy",
            "spring.kafka.streams.state-dir=target/paused-streams",
            "spring.kafka.streams.properties.session.timeout.ms=600000"
        })
@KafkaCluster(topics = {@Topic(name = "orders"), @Topic(name = "copies")})
@DirtiesContext
class PausedStreamsIT {
    @EnableAutoConfiguration
    @EnableKafkaStreams
    static class Copy {
        @Autowired
        void copy(StreamsBuilder builder) {
            builder.stream("orders", Consumed.with(Serdes.String(), Serdes.String()))
                    .to("copies");
        }

        @Bean
        static Worker relay() {
            return new Worker();
        }

        @Bean
        static Worker server() {
            return new Worker();
        }
    }

    static class Worker implements SmartLifecycle {
        final List<String> calls = new ArrayList<>();

        @Override
        public void start() {
            calls.add("start");
        }

        @Override
        public void stop() {
            calls.add("stop");
        }

        @Override
        public boolean isRunning() {
            return calls.size() % 2 == 1;
        }
    }

    @Test
    void handsTheGroupOverAndBackWithoutASessionTimeout(Cluster cluster, ApplicationContext context) {
        String own = onlyMember(cluster);
        String ofInstance;
        try (TestedApplication application = TestedApplication.on(cluster)) {
            application.startPipeline(SpringBootPipeline.ofTest(this, "tidemark.shared=server"));
            ofInstance = onlyMember(cluster);
        }

        assertThat(ofInstance).isNotIn(own, onlyMember(cluster));
        assertThat(context.getBean("relay", Worker.class).calls).containsExactly("start", "stop", "start");
        assertThat(context.getBean("server", Worker.class).calls).containsExactly("start");
    }

    private static String onlyMember(Cluster cluster) {
        cluster.group("copy").awaitStable(1, Duration.ofMinutes(1));
        return cluster.group("copy").snapshot().members().get(0).memberId();
    }
}
