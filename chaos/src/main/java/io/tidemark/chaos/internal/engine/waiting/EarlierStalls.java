package io.tidemark.chaos.internal.engine.waiting;

import java.util.HashSet;
import java.util.Set;

/** What the earlier waits of a run have shown, so that the later ones need not last as long. */
public final class EarlierStalls {
    /** The faults after which the application was silent for the whole patience. Each is an open question now. */
    final Set<String> openFaults = new HashSet<>();
}
