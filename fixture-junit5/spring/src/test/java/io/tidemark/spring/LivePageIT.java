package io.tidemark.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.Cluster;
import io.tidemark.ClusterPage;
import io.tidemark.junit5.KafkaCluster;
import io.tidemark.junit5.internal.extension.DeclaredClusters;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@DirtiesContext
@SpringJUnitConfig(LivePageIT.NoBeans.class)
@KafkaCluster(page = true)
class LivePageIT {
    static class NoBeans {}

    @KafkaCluster(page = true)
    static class WithPage {}

    @KafkaCluster
    static class WithoutPage {}

    @Test
    void theClusterOfTheContextHasAPageThatSurvivesAReset(ApplicationContext application) {
        Cluster ofContext = application.getBean(Cluster.class);
        URI address = ofContext.services().get(ClusterPage.class).address();

        ofContext.reset();

        assertThat(ofContext.openPage()).isEqualTo(address);
    }

    @Test
    void onlyClassesWithAPageShareThisContext() {
        assertThat(DeclaredClusters.of(LivePageIT.class))
                .isEqualTo(DeclaredClusters.of(WithPage.class))
                .isNotEqualTo(DeclaredClusters.of(WithoutPage.class));
    }
}
