package io.tidemark.chaos.internal.numbered.trials;

import io.tidemark.chaos.internal.engine.injection.Trial;
import io.tidemark.requests.ClientFault;
import java.util.Set;

/**
 * Reports the allowed repeats that a trial with a clean stop has caused. They fail nothing, but would come with each deployment.
 *
 * @param earlier the inputs that were repeated before the trial
 */
record CleanStop(Trial trial, RunState run, Set<Long> earlier) {
    static CleanStop before(Trial trial, RunState run) {
        return new CleanStop(trial, run, isStop(trial) ? run.backlog.allowedRepeats() : Set.of());
    }

    private static boolean isStop(Trial trial) {
        return trial.fault().kind() == ClientFault.ORDERLY_STOP;
    }

    void reportRepeats(Injector.Ended seen) {
        if (!isStop(trial) || seen.wasRestarted()) {
            return;
        }
        long count = run.backlog.allowedRepeats().stream()
                .filter(number -> !earlier.contains(number))
                .count();
        if (count > 0) {
            run.coverage.repeated("the output of " + count + (count == 1 ? " record" : " records")
                    + " came again after "
                    + trial.shortName() + ". The test allows that, but each deployment may cause it. To avoid it,"
                    + " commit the finished records before the consumer closes");
        }
    }
}
