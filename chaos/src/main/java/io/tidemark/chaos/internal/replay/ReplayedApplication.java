package io.tidemark.chaos.internal.replay;

import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.engine.run.RunScope;
import io.tidemark.chaos.internal.stores.SavedStores;
import java.util.List;

/** The application of a test, of which a replay starts new instances. */
public interface ReplayedApplication {
    /** Returns something that is equal for tests of the same application with the same settings. */
    Object identity();

    /**
     * Adds the stores that it is known to have.
     *
     * @throws io.tidemark.chaos.internal.replay.loop.CannotReplay if it has one that could be neither read nor undone
     */
    void addStoresTo(SavedStores stores);

    /** Keeps the test's own instance from working until the scope is closed. */
    void pause(RunScope scope);

    /** Returns true if that instance goes on when the scope is closed. */
    boolean resumes();

    /** Returns one for each instance that the test has. */
    List<Program.Factory> factories(RunScope scope, DatabaseLogins logins);
}
