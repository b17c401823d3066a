package io.tidemark.junit5.internal.runners;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.EngineDiscoveryRequest;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A session exports its settings as system properties. */
@Isolated
class UnreplayedTestsTest {
    @TempDir
    Path evidence;

    private static final class OneFeature implements TestEngine {
        @Override
        public String getId() {
            return "spock";
        }

        @Override
        public TestDescriptor discover(EngineDiscoveryRequest request, UniqueId id) {
            TestDescriptor engine = new EngineDescriptor(id, "Spock");
            engine.addChild(new EngineDescriptor(id.append("feature", "pays"), "pays") {
                @Override
                public Type getType() {
                    return Type.TEST;
                }
            });
            return engine;
        }

        @Override
        public void execute(ExecutionRequest request) {
            for (TestDescriptor test : request.getRootTestDescriptor().getChildren()) {
                request.getEngineExecutionListener().executionStarted(test);
                request.getEngineExecutionListener().executionFinished(test, TestExecutionResult.successful());
            }
        }
    }

    private Path reportOfRun(String replay) {
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestEngineAutoRegistration(false)
                        .addTestEngines(new OneFeature())
                        .build())
                .execute(LauncherDiscoveryRequestBuilder.request()
                        .configurationParameter("tidemark.replay", replay)
                        .configurationParameter("tidemark.evidence.directory", evidence.toString())
                        .build());
        return evidence.resolve("replay.txt");
    }

    @Test
    void aRunWithThePropertySaysThatAnotherEngineIsNotReplayed() {
        assertThat(reportOfRun("false")).doesNotExist();
        assertThat(reportOfRun("true"))
                .content()
                .contains("replayed nothing of the tests of Spock", "only tests of JUnit Jupiter");
    }
}
