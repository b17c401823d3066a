package io.tidemark.chaos.exactlyonce;

import io.tidemark.chaos.gateway.Gateway;
import io.tidemark.chaos.gateway.Gateways;
import io.tidemark.chaos.gateway.KillMoment;
import io.tidemark.chaos.gateway.OutputMoment;
import java.util.function.LongPredicate;

/**
 * Kills an application whose input comes from another system than Kafka. Records pass through it before and after each
 * kill: only then does the output show whether it continues at the right place of its source.
 *
 * @param awaitOutput waits for the output of a number, and returns false if it does not come in time
 */
record SourceKills(
        ExactlyOnce settings, SeededInput input, Instances instances, Gateways gateways, LongPredicate awaitOutput) {
    private static final int LEAST_RECORDS = 3;

    void run() {
        int each = Math.max(LEAST_RECORDS, (settings.records - input.sent()) / (2 * settings.kills + 1));
        input.sendCommitted(each);
        for (int kill = 0; kill < settings.kills && awaitOutput.test(input.lastNumber()); kill++) {
            KillMoment moment = new OutputMoment(null, settings.output, kill % 2 == 1);
            gateways.arm(moment);
            input.sendCommitted(each);
            moment.await(settings.patience.toMillis());
            gateways.withdraw(moment);
            Gateway killed = moment.await(0);
            if (killed == null) {
                return;
            }
            instances.finishKill(killed.instance(), moment.at());
            instances.startAll();
            input.sendCommitted(each);
        }
    }
}
