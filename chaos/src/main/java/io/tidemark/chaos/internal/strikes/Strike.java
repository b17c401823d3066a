package io.tidemark.chaos.internal.strikes;

import io.tidemark.settings.Incident;

/** One way in which an {@link Incident} happens. */
public enum Strike {
    UNREPLICATED(Incident.UNREPLICATED),
    REFUSED(Incident.REFUSED),
    UNANSWERED(Incident.UNANSWERED),
    BEFORE_COMMIT(Incident.COMMIT),
    AFTER_COMMIT(Incident.COMMIT),
    REORDERED(Incident.REORDERED),
    RESTART(Incident.RESTART);

    private final Incident incident;

    Strike(Incident incident) {
        this.incident = incident;
    }

    public Incident incident() {
        return incident;
    }
}
