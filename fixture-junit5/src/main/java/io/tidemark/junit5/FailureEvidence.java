package io.tidemark.junit5;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.errors.ClusterException;
import io.tidemark.errors.UnsupportedByBackendException;
import io.tidemark.evidence.Evidence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the evidence of a failed test to a folder beside the test reports, and adds it to the failure. */
final class FailureEvidence {
    private static final Logger LOG = LoggerFactory.getLogger(FailureEvidence.class);
    private static final String DIRECTORY = "tidemark.evidence.directory";
    private static final String RECORDING_BYTES = "tidemark.evidence.recording.bytes";
    private static final long DEFAULT_RECORDING_BYTES = 16 * 1024 * 1024;
    private static final String OFF = "off";

    private FailureEvidence() {}

    /** Adds the state of each cluster to the failure. Never throws, so that the failure itself is reported. */
    static void keep(ExtensionContext context, TestScope scope, Throwable failure) {
        List<Cluster> clusters = scope.allInReach();
        for (int i = 0; i < clusters.size(); i++) {
            try {
                failure.addSuppressed(new ClusterEvidence(tell(context, clusters.get(i), i, failure)));
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }

    private static String tell(ExtensionContext context, Cluster cluster, int number, Throwable failure) {
        EvidenceName name = EvidenceName.of(context);
        String title = name.title();
        Evidence evidence = Evidence.of(cluster, title, failure);
        String findings = evidence.findings();
        String told = (findings.isEmpty() ? "" : "What stands out:\n" + findings) + evidence.description()
                + "\nWhat happened last:\n" + evidence.lastEvents();
        String directory = context.getConfigurationParameter(DIRECTORY).orElseGet(FailureEvidence::besideTheReports);
        if (directory.equals(OFF)) {
            return told;
        }
        try {
            String fileName = number == 0 ? "cluster" : "cluster-" + (number + 1);
            Path page = evidence.writeTo(Path.of(directory, name.folder()), fileName);
            LOG.info("{} failed; the state of its cluster is in {}", title, page.toUri());
            return told + "More in " + page.toUri() + record(context, cluster, page.resolveSibling(fileName + ".zip"));
        } catch (UncheckedIOException e) {
            LOG.warn("Cannot write the evidence of the failed test {}", title, e);
            return told;
        }
    }

    /** Saves the history of the cluster, and returns a line that says how to open it, or why there is none. */
    private static String record(ExtensionContext context, Cluster cluster, Path file) {
        try {
            Files.deleteIfExists(file);
            long mostBytes = context.getConfigurationParameter(RECORDING_BYTES)
                    .map(Long::parseLong)
                    .orElse(DEFAULT_RECORDING_BYTES);
            return mostBytes == 0
                    ? ""
                    : ClusterRecording.saveUpTo(mostBytes, cluster, file)
                            .map(saved -> "\nOpen the cluster at any instant: java -jar tidemark.jar --open " + file
                                    + " --at +" + saved.length().toMillis() + "ms")
                            .orElse("\nNo recording was saved: the logs exceed " + RECORDING_BYTES + "=" + mostBytes);
        } catch (UnsupportedByBackendException e) {
            return "";
        } catch (NumberFormatException e) {
            return "\nNo recording was saved: " + RECORDING_BYTES + " must be a number of bytes. " + e.getMessage();
        } catch (IOException | ClusterException e) {
            return "\nNo recording was saved: " + e.getMessage();
        }
    }

    /** Returns the folder for evidence in the output folder of Maven or Gradle; {@code off} without such a folder. */
    private static String besideTheReports() {
        return BuildFolder.find()
                .map(folder -> folder.resolve("tidemark").toString())
                .orElse(OFF);
    }

    /**
     * The state of a cluster when a test failed, added to the test's failure as a suppressed exception without a stack
     * trace.
     */
    private static final class ClusterEvidence extends Exception {
        private static final long serialVersionUID = 1L;

        ClusterEvidence(String state) {
            super("The cluster when the test failed:\n" + state, null, false, false);
        }
    }
}
