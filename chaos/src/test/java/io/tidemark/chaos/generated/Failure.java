package io.tidemark.chaos.generated;

/** A request of the application has failed. */
final class Failure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** True if the service has said that it has not done the work; false if nobody knows. */
    final boolean isRefusal;

    Failure(boolean isRefusal, Object why) {
        super(why.toString(), null, false, false);
        this.isRefusal = isRefusal;
    }
}
