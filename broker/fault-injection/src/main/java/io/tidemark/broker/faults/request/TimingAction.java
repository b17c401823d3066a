package io.tidemark.broker.faults.request;

/** Makes the request or its answer wait. */
public sealed interface TimingAction extends RequestAction {
    /**
     * Delays the request before it is handled, or its answer.
     *
     * @param byMs the shortest delay
     * @param jitterMs how much longer the delay is at most; the seed of the fault's trigger determines it
     * @param isHandled true to delay the answer
     */
    record Delay(long byMs, long jitterMs, boolean isHandled) implements TimingAction {
        @Override
        public Stage stage() {
            return isHandled ? Stage.AFTER : Stage.BEFORE;
        }

        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            return !isHandled && fault.delay(pipeline, delayMs(fault), pipeline::next);
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            return isHandled && fault.delay(pipeline, delayMs(fault), pipeline::nextAfter);
        }

        private long delayMs(ActiveFault fault) {
            return jitterMs == 0 ? byMs : byMs + fault.drawUpTo(jitterMs);
        }

        @Override
        public boolean isOfLink() {
            return isHandled;
        }
    }

    /** Delays the request and its answer in proportion to their sizes. */
    record Bandwidth(long bytesPerSecond) implements TimingAction {
        private static final long MILLIS_PER_SECOND = 1000;

        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            return fault.delay(pipeline, ms(pipeline.request().sizeInBytes()), pipeline::next);
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            return fault.delay(pipeline, ms(pipeline.answerBytes()), pipeline::nextAfter);
        }

        @Override
        public boolean isOfLink() {
            return true;
        }

        private long ms(long bytes) {
            return bytes * MILLIS_PER_SECOND / bytesPerSecond;
        }
    }

    /** Holds the request before it is handled, its answer, or both, until they are released. */
    record Hold(boolean isBefore, boolean isAfter) implements TimingAction {
        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            return isBefore && fault.hold(pipeline, pipeline::next);
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            return isAfter && fault.hold(pipeline, pipeline::nextAfter);
        }

        @Override
        public Stage stage() {
            return Stage.OWN;
        }

        @Override
        public boolean isOfLink() {
            return isBefore && isAfter;
        }
    }
}
