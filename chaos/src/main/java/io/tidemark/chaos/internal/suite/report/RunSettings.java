package io.tidemark.chaos.internal.suite.report;

import io.tidemark.internal.support.forks.EvidenceFolder;
import io.tidemark.settings.Habit;
import io.tidemark.settings.Incident;
import io.tidemark.settings.NearMisses;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** The settings of a run, from the configuration parameters of JUnit or from system properties. */
public record RunSettings(Function<String, Optional<String>> values) {
    public static RunSettings ofSystem() {
        return new RunSettings(name -> Optional.ofNullable(System.getProperty(name)));
    }

    /** Returns the habits as the user has typed them. */
    public String manners() {
        return values.apply(Habit.PROPERTY).orElse("");
    }

    Set<Habit> habits() {
        return Habit.parse(manners());
    }

    /** Returns the incidents as the user has typed them. */
    public String chaos() {
        return values.apply(Incident.PROPERTY).orElse("");
    }

    public boolean hasIncidents() {
        return !chaos().isBlank() && !Incident.parse(chaos()).isEmpty();
    }

    public NearMisses nearMisses() {
        return values.apply(NearMisses.PROPERTY)
                .filter(name -> !name.isBlank())
                .map(NearMisses::of)
                .orElse(NearMisses.IGNORE);
    }

    /** @throws IllegalArgumentException if a setting is invalid */
    public boolean asksForChecks() {
        NearMisses nearMisses = nearMisses();
        boolean hasIncidents = hasIncidents();
        return !habits().isEmpty() || hasIncidents || nearMisses != NearMisses.IGNORE;
    }

    /** Returns the folder of the evidence; empty if no files are to be written. */
    Optional<Path> folder() {
        return EvidenceFolder.of(values.apply(EvidenceFolder.SETTING));
    }
}
