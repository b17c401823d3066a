package io.tidemark.chaos.exactlyonce;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.chaos.internal.engine.result.Cause;
import io.tidemark.chaos.internal.engine.result.Damage;
import io.tidemark.chaos.internal.engine.result.Mistake;
import io.tidemark.chaos.internal.engine.result.Report;
import io.tidemark.chaos.internal.engine.result.TrialResult;
import io.tidemark.chaos.internal.engine.result.Violation;
import io.tidemark.requests.ClientFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tests that one strict run finds each mistake of an application, and no more. */
@Timeout(400)
@Execution(ExecutionMode.CONCURRENT)
class EveryCauseIT extends Bookshop {
    private static final Logger LOG = LoggerFactory.getLogger(EveryCauseIT.class);
    private static final String PAY = "insert into payment(id, cvv) values (?, 'madeUp')";

    @BeforeEach
    void prepare() throws SQLException {
        run(
                direct,
                "create table payment(seq identity, id varchar, cvv varchar); create table account(total int) as values (0)");
        test.only(ClientFault.KILL, ClientFault.SERVICE_ERROR);
    }

    /** The mistakes: it does not recognize an order that comes again, and drops one that the database refuses. */
    private Pipeline.Factory careless(String statement) {
        return handling((order, database, producer) -> {
            try {
                run(database, statement, order.value());
            } catch (SQLException e) {
                LOG.error("Cannot pay with password=madeUpToo", e);
            }
        });
    }

    private List<String> payments() {
        return query("select id from payment order by seq");
    }

    @Test
    @Tag("slow")
    void describedOutputHasEachCauseOnceWithItsExceptionAndItsLog() throws Exception {
        ExactlyOnceVerdict verdict = test.inputRecord(
                        number -> new ProducerRecord<>("orders", 7, "" + number),
                        new IntegerSerializer(),
                        new StringSerializer())
                .toSink(this::payments)
                .pipeline(1, careless(PAY))
                .verdict();

        Cause skip = assertRepeatAndSkip(verdict);
        assertThatThrownBy(verdict::assertHolds)
                .message()
                .containsSubsequence(
                        "2 causes",
                        "the sink  LOST",
                        "1. A write to the sink is repeated",
                        "of key 7",
                        "show this",
                        "  2. ",
                        "file:")
                .contains("got an error for INSERT payment")
                .satisfies(message -> assertThat(message.lines()).hasSizeLessThan(29));
        Path page = verdict.page().orElseThrow();
        Matcher link = Pattern.compile(Pattern.quote(skip.trial()) + " <a class=\"log\" href=\"([^\"]+)")
                .matcher(Files.readString(page));
        assertThat(link.find()).isTrue();
        assertThat(page.resolveSibling(link.group(1)))
                .content()
                .contains("Cannot pay")
                .doesNotContain("madeUpToo");
    }

    @Test
    @Tag("long")
    void rowsHaveEachCauseOnceAndThePrintedCallRepeatsIt() throws Exception {
        ExactlyOnceVerdict verdict =
                test.patience(SHORT_PATIENCE).pipeline(1, careless(PAY)).verdict();

        assertRepeatAndSkip(verdict);
        assertThat(verdict.page().orElseThrow())
                .content()
                .containsSubsequence("topic = orders", "Expected like the undisturbed", "cvv = hidden", "Actual")
                .doesNotContain("cvv = madeUp");
        for (Mistake mistake : reportOf(verdict).mistakes()) {
            List<String> names = Pattern.compile("\"([^\"]+)\"")
                    .matcher(mistake.first().cause().repeat())
                    .results()
                    .map(name -> name.group(1))
                    .toList();
            assertThat(reportOf(test.trialsBetween(names.get(0), names.get(names.size() - 1))
                                    .verdict())
                            .violations())
                    .anyMatch(one ->
                            one.cause().mistake().equals(mistake.first().cause().mistake()));
        }
    }

    @Test
    @Tag("slow")
    void runThatIsCutOffKeepsItsFindingOnItsPage() throws IOException {
        Path folder = Path.of("target", "tidemark", getClass().getName() + ".runThatIsCutOffKeepsItsFindingOnItsPage");
        Path summary = folder.resolve("verdict.md");
        Files.deleteIfExists(summary);
        test.toSink(() -> {
                    if (Files.exists(summary)) {
                        throw new VirtualMachineError("the end of the JVM") {};
                    }
                    return payments();
                })
                .pipeline(1, careless(PAY));

        assertThatThrownBy(() -> test.verdict()).hasMessage("the end of the JVM");

        assertThat(folder.resolve("verdict.html"))
                .content()
                .contains("BROKEN", "DUPLICATED", "has not come to its end");
    }

    @Test
    @Tag("long")
    void totalCountsAnewAfterEachFinding() throws Exception {
        assertRepeatAndSkip(test.patience(SHORT_PATIENCE)
                .pipeline(1, careless("update account set total = total + 30 where ? is not null"))
                .verdict());
    }

    @Test
    @Tag("long")
    void outputThatComesWithinThePatienceIsNoCause() throws Exception {
        ScheduledExecutorService laterAttempts = Executors.newSingleThreadScheduledExecutor();
        try {
            Report report = reportOf(test.toSink(this::payments)
                    .inAnyOrder()
                    .pipeline(1, handling((order, database, producer) -> {
                        try {
                            run(database, PAY, order.value());
                        } catch (SQLException e) {
                            if (!database.isValid(1)) {
                                throw e;
                            }
                            var _ = laterAttempts.schedule(() -> run(direct, PAY, order.value()), 45, TimeUnit.SECONDS);
                        }
                    }))
                    .verdict());

            assertThat(report.violations()).map(Violation::damage).containsOnly(Damage.DUPLICATED);
            assertThat(report.trials()).map(TrialResult::outcome).contains(TrialResult.Outcome.LATE);
        } finally {
            laterAttempts.shutdownNow();
        }
    }

    @Test
    @Tag("long")
    void failedTrialRunsFirstUntilItIsMended() throws Exception {
        test.toSink(this::ledger).stopAtFirstFinding().pipeline(1, careless(BOOK));
        List<String> first = faultsOfANewBuild();
        String failed = first.get(first.size() - 1);
        assertThat(failed).startsWith("an error of");
        assertThat(faultsOfANewBuild()).containsExactly(failed);

        test.pipeline(1, handling((order, database, producer) -> run(database, BOOK, order.value())));
        assertThat(faultsOfANewBuild())
                .startsWith(failed)
                .containsSubsequence(failed, "a kill before OFFSET_COMMIT", failed);
        assertThat(faultsOfANewBuild().get(0)).startsWith("a kill");
    }

    private List<String> faultsOfANewBuild() throws Exception {
        ExactlyOnceVerdict verdict = test.verdict();
        // A page from before the start of the JVM is one of an earlier build.
        Files.setLastModifiedTime(verdict.page().orElseThrow(), FileTime.fromMillis(0));
        return reportOf(verdict).trials().stream()
                .filter(trial -> trial.wasInjected() && trial.label().kind() != null)
                .map(TrialResult::name)
                .toList();
    }

    /** Returns the cause of the skipped order. */
    private static Cause assertRepeatAndSkip(ExactlyOnceVerdict verdict) {
        Report report = reportOf(verdict);
        assertThat(report.mistakes()).as("%s", verdict).hasSize(2);
        assertThat(report.trials())
                .as("%s", verdict)
                .map(TrialResult::outcome)
                .doesNotContain(TrialResult.Outcome.NOT_NEEDED);
        Mistake repeat = report.mistakes().get(0);
        Mistake skip = report.mistakes().get(1);
        assertThat(repeat.trials()).hasSizeGreaterThan(1).allMatch(name -> name.startsWith("a kill"));
        assertThat(repeat.first().cause().logged()).isEmpty();
        assertThat(skip.trials()).allMatch(name -> name.startsWith("an error"));
        assertThat(skip.first().cause().logged()).singleElement().asString().contains("org.h2.jdbc.");
        assertThat(skip.first().cause().cure()).isEqualTo(Cure.RETRY_AFTER_ERROR.text("", false));
        return skip.first().cause();
    }

    private static Report reportOf(ExactlyOnceVerdict verdict) {
        return verdict.result();
    }
}
