package io.tidemark.internal.support.forks;

import io.tidemark.broker.text.UserText;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the folder into which a run writes the evidence of failed tests and all reports. */
public final class EvidenceFolder {
    public static final String SETTING = "tidemark.evidence.directory";
    public static final String OFF = "off";

    private EvidenceFolder() {}

    /**
     * Returns the given folder, or else {@code tidemark} in the folder of the build; empty if the setting is off, or if there is neither.
     *
     * @param setting the value of {@link #SETTING}
     * @throws java.nio.file.InvalidPathException if that is no path
     */
    public static Optional<Path> of(Optional<String> setting) {
        return setting.isPresent()
                ? setting.map(UserText::strip)
                        .filter(name -> !name.equalsIgnoreCase(OFF))
                        .map(Path::of)
                : BuildFolder.find().map(build -> build.resolve("tidemark"));
    }

    /** Returns the folder that the system property chooses. */
    public static Optional<Path> ofSystem() {
        return of(Optional.ofNullable(System.getProperty(SETTING)));
    }
}
