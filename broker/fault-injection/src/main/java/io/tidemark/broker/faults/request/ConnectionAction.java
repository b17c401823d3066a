package io.tidemark.broker.faults.request;

/** Ends or silences the connection of the request. */
public sealed interface ConnectionAction extends RequestAction {
    /** Closes the connection instead of sending the answer. */
    record LoseAnswer() implements ConnectionAction {
        @Override
        public boolean canApply(FaultPipeline pipeline) {
            return pipeline.expectsAnswer();
        }

        @Override
        public Stage stage() {
            return Stage.AFTER;
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            pipeline.request().close();
            return true;
        }
    }

    /**
     * Silently stops all traffic on the connection.
     *
     * @param isHandled true to handle the request first
     */
    record Mute(boolean isHandled) implements ConnectionAction {
        @Override
        public Stage stage() {
            return isHandled ? Stage.AFTER : Stage.BEFORE;
        }

        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            if (isHandled) {
                return false;
            }
            mute(pipeline, fault);
            return true;
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            if (isHandled) {
                mute(pipeline, fault);
            }
            return isHandled;
        }

        private static void mute(FaultPipeline pipeline, ActiveFault fault) {
            pipeline.request().mute();
            fault.onHeal(pipeline.request().loop(), pipeline.request()::resetMutedLink);
        }
    }

    /**
     * Silently stops all traffic on a connection that a load balancer has forgotten, from its next request or answer on.
     *
     * @param idleMs the time without traffic after which a connection is forgotten; 0 for the connections that are open when
     *     the fault is declared
     */
    record Forget(long idleMs) implements ConnectionAction {
        @Override
        public boolean canApply(FaultPipeline pipeline) {
            return idleMs == 0 || pipeline.request().idleMs() >= idleMs;
        }

        @Override
        public boolean sparesNewLinks() {
            return idleMs == 0;
        }

        @Override
        public boolean isOfLink() {
            return true;
        }

        @Override
        public boolean decidesAgainAtAnswer() {
            return idleMs > 0;
        }

        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            Mute.mute(pipeline, fault);
            return true;
        }

        @Override
        public boolean after(FaultPipeline pipeline, ActiveFault fault) {
            return before(pipeline, fault);
        }
    }

    /** Drops the request, and resets the connection after a time, as TCP does when it gives up. */
    record Drop(long giveUpMs) implements ConnectionAction {
        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            pipeline.request().mute();
            if (!fault.delay(pipeline, giveUpMs, pipeline.request()::resetMutedLink)) {
                pipeline.request().resetMutedLink();
            }
            return true;
        }
    }

    /**
     * Ends the connection without handling the request.
     *
     * @param isReset true for a TCP reset, false to close the connection cleanly
     */
    record Close(boolean isReset) implements ConnectionAction {
        @Override
        public boolean before(FaultPipeline pipeline, ActiveFault fault) {
            if (isReset) {
                pipeline.request().reset();
            } else {
                pipeline.request().close();
            }
            return true;
        }
    }
}
