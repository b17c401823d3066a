package io.tidemark.chaos.schedule;

import io.tidemark.Cluster;
import io.tidemark.chaos.Chaos;
import io.tidemark.chaos.ChaosDisk;
import io.tidemark.chaos.IncidentRule;
import io.tidemark.chaos.OutageRule;
import io.tidemark.requests.RequestRule;
import java.time.Duration;
import java.util.List;

/**
 * The context of an action that is being played: the cluster, the chaos, and the arguments, which are counted from 0.
 */
record ActionContext(Cluster cluster, Chaos chaos, List<String> arguments) {
    String argument(int index) {
        return arguments.get(index);
    }

    int number(int index) {
        return Integer.parseInt(arguments.get(index));
    }

    Duration time(int index) {
        return Duration.ofMillis(ArgumentType.millisOf(arguments.get(index)));
    }

    /** Returns the disk of the node that the first argument names. */
    ChaosDisk disk() {
        return chaos.disk(number(0));
    }

    /** Selects the requests within the limits among the arguments. */
    RequestRule requests() {
        return RequestLimit.limit(chaos.requests(), arguments);
    }

    /** Selects as many requests to an API as the first two arguments say. */
    RequestRule someRequests() {
        return requests().on(argument(0)).times(number(1));
    }

    OutageRule outage() {
        OutageRule rule = chaos.outage();
        rule = RequestLimit.CLIENT.in(arguments).map(rule::fromClient).orElse(rule);
        rule = RequestLimit.TOPIC.in(arguments).map(rule::topic).orElse(rule);
        rule = RequestLimit.GROUP.in(arguments).map(rule::group).orElse(rule);
        return RequestLimit.TRANSACTIONAL_ID
                .in(arguments)
                .map(rule::transactionalId)
                .orElse(rule);
    }

    IncidentRule incidents() {
        IncidentRule rule = chaos.incidents();
        rule = RequestLimit.CLIENT.in(arguments).map(rule::fromClient).orElse(rule);
        rule = RequestLimit.TOPIC.in(arguments).map(rule::topic).orElse(rule);
        rule = RequestLimit.GROUP.in(arguments).map(rule::group).orElse(rule);
        return RequestLimit.TRANSACTIONAL_ID
                .in(arguments)
                .map(rule::transactionalId)
                .orElse(rule);
    }
}
