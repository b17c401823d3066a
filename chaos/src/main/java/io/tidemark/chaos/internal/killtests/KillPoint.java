package io.tidemark.chaos.internal.killtests;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.chaos.internal.engine.traffic.Request;
import io.tidemark.chaos.internal.engine.traffic.Request.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A request at which a run kills the application.
 *
 * <pre>
 * sent:    METADATA  FETCH  PRODUCE  HEARTBEAT  OFFSET_COMMIT  FETCH
 * killed:                  ^before  ^after                    ^after
 * </pre>
 *
 * A kill anywhere between two changes leaves the same state, so there is one for each gap. A process can also have written
 * to a file in a gap: it is killed at both ends of it.
 *
 * @param isAfterwards true if the request is handled and only its answer is lost
 * @param next for a request to another service, the next change in Kafka; else null
 */
public record KillPoint(
        boolean isAfterwards, Request request, @Nullable ApiKey next) {
    /** A poller repeats its statements without end. Only this many gaps between the same two are tried. */
    private static final int MOST_REPETITIONS = 3;

    /**
     * Returns the points for the requests of a run without a kill, the most telling ones first: a kill between two kinds of
     * changes that was not tried yet comes before one between the same two later on, and before one after a query.
     *
     * @param isProcess true if the application runs in a process of its own
     */
    public static List<KillPoint> of(List<Request> sent, boolean isProcess) {
        List<Ranked> points = new ArrayList<>();
        Map<Gap, Integer> gaps = new HashMap<>();
        KillPoint last = null;
        for (int i = 0; i < sent.size(); i++) {
            Request request = sent.get(i);
            KillPoint after = new KillPoint(
                    true, request, request.kind().apiKey() == null ? firstApi(sent.subList(i, sent.size())) : null);
            if (request.kind().isChange()) {
                int rank = gaps.merge(
                        new Gap(last == null ? null : last.request().kind(), request.kind()), 1, Integer::sum);
                if (last != null) {
                    points.add(new Ranked(last, rank));
                }
                if (last == null || isProcess) {
                    points.add(new Ranked(new KillPoint(false, request, null), rank));
                }
                last = after;
            } else if (request.number() == 1) {
                points.add(new Ranked(after, 2));
            }
        }
        if (last != null) {
            points.add(new Ranked(last, 1));
        }
        return points.stream()
                .filter(one -> one.rank() <= MOST_REPETITIONS
                        || one.point().request().kind().statement().isEmpty())
                .sorted(Comparator.comparingInt(Ranked::rank))
                .map(Ranked::point)
                .toList();
    }

    private static @Nullable ApiKey firstApi(List<Request> requests) {
        return requests.stream()
                .map(request -> request.kind().apiKey())
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns for example {@code after OFFSET_COMMIT 1}. */
    @Override
    public String toString() {
        return (isAfterwards ? "after " : "before ") + request.name() + (next == null ? "" : ", before " + next);
    }

    /** Two changes that follow each other. */
    private record Gap(@Nullable Kind before, Kind after) {}

    /** @param rank counts the points in equal gaps, from 1 */
    private record Ranked(KillPoint point, int rank) {}
}
