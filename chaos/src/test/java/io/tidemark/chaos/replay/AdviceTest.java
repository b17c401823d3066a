package io.tidemark.chaos.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.chaos.engine.injection.Cure;
import io.tidemark.chaos.engine.instances.Bypasses;
import io.tidemark.chaos.judge.report.Question;
import org.junit.jupiter.api.Test;

/** The remedies of a replay fit the application and its test. */
class AdviceTest {
    @Test
    void theCureWithATransactionCoversAFactoryOfTheApplication() {
        assertThat(Cure.ONE_TRANSACTION.text("bills", true)).contains("its own ProducerFactory");
    }

    @Test
    void aMissingMethodIsExplainedByTheVersionOfItsLibrary() {
        assertThat(RecordedTest.reasonOf(new NoSuchMethodError("Container.state()")))
                .contains("version", "NoSuchMethodError: Container.state()");
    }

    @Test
    void aSpringTestRoutesAnAddressWithoutJava() {
        Question bypass = new Question("connections to a", "To check them, " + Bypasses.HOW_TO_ROUTE, "");

        assertThat(UnproxiedWrites.withRemedy(bypass, true))
                .contains("-Dtidemark.route.", "-Dtidemark.replay.ignoring=\"connections to a\"")
                .doesNotContain("instance.addressOf", "SpringBootPipeline");
        assertThat(UnproxiedWrites.withRemedy(bypass, false))
                .contains("instance.addressOf")
                .doesNotContain("tidemark.route");
    }
}
