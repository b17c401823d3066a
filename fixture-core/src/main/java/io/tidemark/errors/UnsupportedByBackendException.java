package io.tidemark.errors;

import io.tidemark.broker.types.ApiStatus;

/**
 * Thrown when a test asks for something that the backend of its cluster cannot do, before anything is done. If the
 * backend was chosen for a whole test run, JUnit reports the test as aborted, with this message as the reason.
 *
 * <pre>{@code
 * try {
 *     cluster.links();
 * } catch (UnsupportedByBackendException e) {
 *     System.out.println("not on " + e.backend());   // not on apache-kafka
 * }
 * }</pre>
 */
@ApiStatus.Stable
public final class UnsupportedByBackendException extends UnsupportedOperationException {
    private static final long serialVersionUID = 1L;

    /** The {@link #backend()} if the operating system lacks what the test needs. JUnit then aborts the test on every backend. */
    public static final String ANY = "any";

    private final String backend;

    /** @param backend the name of the backend, as in the system property {@code tidemark.backend} */
    public UnsupportedByBackendException(String backend, String message) {
        super(message);
        this.backend = backend;
    }

    /** Returns the name of the backend, as in the system property {@code tidemark.backend}. */
    public String backend() {
        return backend;
    }

    /** Returns true if the backend with this name is one that cannot do it. */
    public boolean appliesTo(String name) {
        return backend.equals(name) || backend.equals(ANY);
    }
}
