package io.tidemark.beside;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the same scripts of logins, delegation tokens and quotas against Tidemark and Apache Kafka. */
@Tag("long")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SecurityBesideKafkaIT {
    @TempDir
    static Path parent;

    private static SecuredServer kafka;
    private static SecuredServer ours;

    private interface Script {
        Answers run(SecuredServer server) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        kafka = SecuredServer.ofKafka(Files.createDirectory(parent.resolve("kafka")));
        ours = SecuredServer.ofOurs(Files.createDirectory(parent.resolve("ours")));
    }

    @AfterAll
    static void stop() throws Exception {
        try (SecuredServer first = kafka;
                SecuredServer second = ours) {
            kafka = null;
            ours = null;
        }
    }

    private static void assertEqualAnswers(Script script) throws Exception {
        Answers byKafka = script.run(kafka);
        script.run(ours).assertEqualTo(byKafka);
    }

    @Test
    void clientsLogInByEveryMechanismAsTheSameUser() throws Exception {
        assertEqualAnswers(LoginScript::run);
    }

    @Test
    void requestsOfLoginsGetTheSameAnswersInEveryOrder() throws Exception {
        assertEqualAnswers(SaslFramesScript::run);
    }

    @Test
    void delegationTokensHaveTheSameLives() throws Exception {
        assertEqualAnswers(TokenScript::run);
    }

    @Test
    void theSameQuotasAreAcceptedAndDelayClients() throws Exception {
        assertEqualAnswers(QuotaScript::run);
    }
}
