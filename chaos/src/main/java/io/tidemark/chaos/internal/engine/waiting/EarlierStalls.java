package io.tidemark.chaos.internal.engine.waiting;

import java.util.HashSet;
import java.util.Set;

/** What the earlier waits of a run have shown, so that the later ones need not last as long. */
public final class EarlierStalls {
    private final Set<String> openFaults = new HashSet<>();
    private boolean neverReconnects;

    /** Records that the application was silent for the whole patience after this fault, which is an open question now. */
    void onDoubt(String fault) {
        openFaults.add(fault);
    }

    boolean isOpen(String fault) {
        return openFaults.contains(fault);
    }

    /** Records that its pool has kept a broken connection until a restart, as HikariCP does with those of H2. */
    void onCutOff() {
        neverReconnects = true;
    }

    boolean neverReconnects() {
        return neverReconnects;
    }
}
