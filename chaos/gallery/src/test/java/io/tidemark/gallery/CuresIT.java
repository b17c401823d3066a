package io.tidemark.gallery;

import static io.tidemark.gallery.Application.plain;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.Cluster;
import io.tidemark.chaos.Conclusion;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.internal.engine.injection.Cure;
import io.tidemark.gallery.plain.Remedies;
import io.tidemark.gallery.plain.StreamsBilling;
import io.tidemark.gallery.spring.OrderDeserializer;
import io.tidemark.requests.ClientFault;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;

/** For each cure, tests that a wrong application is given it, and that the finding goes when it is applied. */
@Tag("long")
class CuresIT {
    private static final String KILL = "a kill before OFFSET_COMMIT";

    /** @param pair has the topics and the service that the application needs */
    private record Patient(Pair pair, Application application, Setup setup) {
        Patient(Pair pair) {
            this(
                    pair,
                    pair.application,
                    (cluster, database, isCured) -> pair.test(cluster, database).only(pair.fault));
        }

        Patient judgedBy(Setup other) {
            return new Patient(pair, application, other);
        }

        Patient running(Application other) {
            return new Patient(pair, other, setup);
        }

        /** Returns the correct form of a Spring application, with other properties. */
        Patient configured(List<String> properties) {
            return running(new Application.SpringBoot(
                    ((Application.SpringBoot) application).source(),
                    Stream.concat(properties.stream(), Stream.of("billing.mistake=false"))
                            .toArray(String[]::new)));
        }

        Patient at(String trial) {
            return judgedBy((cluster, database, isCured) ->
                    setup.test(cluster, database, isCured).onlyTrial(trial));
        }

        Patient undescribed() {
            return judgedBy(
                    (cluster, database, isCured) -> pair.undescribed(cluster).only(pair.fault));
        }
    }

    private interface Setup {
        ExactlyOnce test(Cluster cluster, Database database, boolean isCured);
    }

    /** A new cure does not compile without a case. */
    private static Patient patientOf(Cure cure) {
        return switch (cure) {
            case UNIQUE_KEY -> new Patient(Pair.LOCAL_MEMORY);
            case OFFSETS_IN_TRANSACTION -> new Patient(Pair.OFFSETS_OUTSIDE_TRANSACTION);
            case STREAMS_GUARANTEE -> new Patient(Pair.STREAMS_STORE).running(StreamsBilling::countingAtLeastOnce);
            case FENCED_WRITES -> new Patient(Pair.OFFSETS_IN_DATABASE);
            case GROUP_METADATA -> new Patient(Pair.UNFENCED_TRANSACTION);
            case ONE_AT_A_TIME -> new Patient(Pair.UNORDERED_POOL);
            case SEND_DESPITE_ROW -> new Patient(Pair.ROW_AND_EVENT);
            case COMMIT_LAST -> new Patient(Pair.IDEMPOTENT_CONSUMER);
            case SEEK_AFTER_ABORT -> new Patient(Pair.TRANSACTIONS);
            case RESET_TO_EARLIEST -> new Patient(Pair.RESET_TO_LATEST);
            case ID_IN_CONTENT -> new Patient(Pair.OFFSET_AS_ID);
            case SEEK_EACH_PARTITION ->
                new Patient(Pair.PARTIAL_SEEK)
                        .at(KnownMiss.ALL.get(Pair.PARTIAL_SEEK).trial());
            case AWAIT_DEAD_LETTER ->
                new Patient(Pair.DEAD_LETTER)
                        .judgedBy((cluster, database, isCured) -> Pair.DEAD_LETTER
                                .test(cluster, database)
                                .only(ClientFault.SERVICE_ERROR, ClientFault.SERVICE_OUTAGE, ClientFault.FAILED_SEND));
            case CHECK_SENDS -> new Patient(Pair.UNCHECKED_FLUSH);
            case ACKS_ALL -> new Patient(Pair.ACKS_ONE);
            case HANDLE_REVOCATION -> new Patient(Pair.STALE_BUFFER);
            case FINISH_AT_STOP -> new Patient(Pair.SHUTDOWN_COMMIT);
            case UNLIMITED_RETRIES -> new Patient(Pair.SPRING_ERROR_HANDLER);
            case RETRY_AFTER_ERROR -> new Patient(Pair.SWALLOWED_ERROR);
            case LOWEST_OFFSET -> new Patient(Pair.HIGHEST_OFFSET);
            case NO_RESEND -> new Patient(Pair.RESEND);
            case HANDLE_NULL -> new Patient(Pair.TOMBSTONE_IN_BATCH);
            case SEEK_WHEN_FENCED -> new Patient(Pair.SECOND_LISTENER);
            case ORDER_BY_OFFSET -> new Patient(Pair.TIMESTAMP_GUARD);
            case SKIP_ONE_RECORD -> new Patient(Pair.SKIP_TO_END);
            case NEXT_OFFSET -> new Patient(Pair.OFF_BY_ONE);
            case READ_COMMITTED -> new Patient(Pair.READ_UNCOMMITTED);

            case METADATA_OF_POLL -> throw new AssertionError("RebalanceSequencesIT in chaos tests " + cure);
            case READ_COMMITTED_LATER -> throw new AssertionError("PromisesIT has the chain for " + cure);
            case ACKS_AND_RESULTS -> new Patient(Pair.ACKS_ZERO).at("a failed PRODUCE to bills");
            case IDEMPOTENCY_HEADER -> new Patient(Pair.FRESH_IDEMPOTENCY_KEY).undescribed();
            case NO_AUTO_COMMIT -> new Patient(Pair.TRANSACTIONS).running(plain(Remedies::autoCommit));
            case IDEMPOTENCE -> new Patient(Pair.OVERTAKEN_RETRY).running(plain(Remedies::noIdempotence));
            case ONE_TRANSACTION ->
                new Patient(Pair.TRANSACTIONS)
                        .running(plain(Remedies::noTransaction))
                        .at("a kill after PRODUCE to bills");
            case SEND_IN_TRANSACTION ->
                new Patient(Pair.TRANSACTIONS)
                        .running(plain(Remedies::sendOutside))
                        .at("a kill after PRODUCE to bills");
            case LONGER_TIMEOUT ->
                new Patient(Pair.TRANSACTIONS)
                        .running(plain(Remedies::shortTimeout))
                        .at("a transaction timeout before END_TXN");
            case VALUE_WITH_ID ->
                new Patient(Pair.UPSERT)
                        .running(plain(Remedies::blindCount))
                        .undescribed()
                        .at(KILL);
            case SAME_RESULT ->
                new Patient(Pair.DUAL_WRITE)
                        .running(plain(Remedies::secondAnswer))
                        .undescribed()
                        .at(KILL);
            case FINISH_WHAT_IS_BEGUN ->
                new Patient(Pair.SECOND_LISTENER)
                        .running(plain(Remedies::halfDone))
                        .undescribed()
                        .at("a failed PRODUCE to bills");
            case ALLOW_REPEATS ->
                new Patient(Pair.CALLED_DUAL_WRITE)
                        .judgedBy((cluster, database, isCured) -> isCured
                                ? Pair.CALLED_DUAL_WRITE.test(cluster, database)
                                : Promise.BILLS_OF_CALLS.input(cluster).to("bills"))
                        .at("a kill after PRODUCE to bills");
        };
    }

    static Stream<Cure> cures() {
        return Stream.of(Cure.values())
                .filter(cure -> cure != Cure.READ_COMMITTED_LATER
                        && cure != Cure.METADATA_OF_POLL
                        && isChosen(cure, patientOf(cure)));
    }

    private static boolean isChosen(Cure cure, Patient patient) {
        return Pair.chosen().anyMatch(patient.pair()::equals)
                && cure.name().matches(System.getProperty("io.tidemark.gallery.cures", ".*"));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("cures")
    void findingGoesWithItsCure(Cure cure) throws Exception {
        assertThatThrownBy(() -> judge(cure, patientOf(cure), false).assertHolds())
                .as("%s", cure)
                .message()
                .satisfies(message -> assertNames(
                        message, cure.text("bills", patientOf(cure).application() instanceof Application.SpringBoot)));

        ExactlyOnceVerdict cured = judge(cure, patientOf(cure), true);
        // With a long timeout, the only trial of that test is impossible.
        assertThat(cured.conclusion())
                .as("%s: %s", cure, cured)
                .isEqualTo(cure == Cure.LONGER_TIMEOUT ? Conclusion.SHOWN_NOTHING : Conclusion.HOLDS);
    }

    /** Returns the application for a cure that has a further sentence for Spring. */
    private static Patient springPatientOf(Cure cure, boolean isCured) {
        String prefix = "spring.kafka.producer.transaction-id-prefix=billing-${tidemark.instance}-";
        String deserializer = "spring.kafka.consumer.value-deserializer=";
        return switch (cure) {
            case ONE_TRANSACTION ->
                new Patient(Pair.SPRING_TRANSACTIONS).configured(isCured ? List.of(prefix) : List.of());
            case OFFSETS_IN_TRANSACTION -> new Patient(Pair.SPRING_TRANSACTIONS).at("a kill after END_TXN");
            case SEEK_WHEN_FENCED ->
                new Patient(Pair.SPRING_TRANSACTIONS)
                        .configured(List.of(prefix, "billing.stop-when-fenced=" + isCured))
                        .at("a transaction timeout before END_TXN");
            case SKIP_ONE_RECORD ->
                new Patient(Pair.SPRING_ERROR_HANDLER)
                        .configured(List.of(
                                deserializer
                                        + (isCured ? ErrorHandlingDeserializer.class : OrderDeserializer.class)
                                                .getName(),
                                "spring.kafka.consumer.properties.spring.deserializer.value.delegate.class="
                                        + OrderDeserializer.class.getName()))
                        .at("unreadable input after FETCH");
            default -> throw new AssertionError("Add a Spring application for " + cure);
        };
    }

    /** Two cures have the same sentence about the error handler, and the usual case of one of them is a Spring application. */
    static Stream<Cure> springCures() {
        return Stream.of(Cure.values())
                .filter(cure -> !cure.text("", true).equals(cure.text("", false)))
                .filter(cure -> cure != Cure.UNLIMITED_RETRIES && cure != Cure.RETRY_AFTER_ERROR)
                .filter(cure -> isChosen(cure, springPatientOf(cure, false)));
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("springCures")
    void findingGoesWithItsCureForSpring(Cure cure) throws Exception {
        assertThatThrownBy(
                        () -> judge(cure, springPatientOf(cure, false), false).assertHolds())
                .message()
                .satisfies(message -> assertNames(message, cure.text("bills", true)));

        ExactlyOnceVerdict cured = judge(cure, springPatientOf(cure, true), true);
        assertThat(cured.conclusion()).as("%s: %s", cure, cured).isEqualTo(Conclusion.HOLDS);
    }

    /** A failure breaks long lines, and begins each sentence with a capital. */
    private static void assertNames(String failure, String cure) {
        assertThat(failure.replaceAll("\\s+", " ")).containsIgnoringCase("usual cure: " + cure);
    }

    private static ExactlyOnceVerdict judge(Cure cure, Patient patient, boolean isCured) throws Exception {
        // One cure changes the promise, and not the application.
        boolean hasMistake = !isCured && cure != Cure.ALLOW_REPEATS;
        // The usual layout shows a known miss only by chance.
        KnownMiss miss = KnownMiss.ALL.get(patient.pair());
        Layout layout = miss == null ? Layout.USUAL : miss.layout();
        int instances = cure == Cure.LONGER_TIMEOUT || cure == Cure.ALLOW_REPEATS ? 1 : layout.instances();
        try (Database database = new Database();
                Cluster cluster = patient.pair()
                        .start(Cluster.builder().brokers(layout.brokers()).seed(1), layout.partitions())) {

            ExactlyOnce test = patient.setup()
                    .test(cluster, database, isCured)
                    .stopAtFirstFinding()
                    .pipeline(
                            instances,
                            patient.application()
                                    .pipeline(
                                            patient.pair().ledgerUrl(database),
                                            hasMistake,
                                            Map.of("heartbeat.interval.ms", "500")));
            return test.verdict();
        }
    }
}
