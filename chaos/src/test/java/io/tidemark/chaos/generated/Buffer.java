package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flush;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The orders that an instance keeps in its memory, until its timer fires or their window closes. */
final class Buffer {
    private final Application application;
    private final Flush flush;
    private final List<Order> held = new ArrayList<>();
    private Instant tick = Instant.EPOCH;

    Buffer(Application application) {
        this.application = application;
        this.flush = application.flush();
    }

    List<Order> held() {
        return List.copyOf(held);
    }

    /** Returns when the timer releases the orders that it holds. */
    Optional<Instant> nextTick() {
        return Optional.of(tick).filter(_ -> flush != Flush.WINDOW && !held.isEmpty());
    }

    /** Takes the orders of a poll, and returns what is to be booked now. */
    List<Order> release(List<Order> polled, Instant now) {
        if (flush == Flush.AT_ONCE) {
            return polled;
        }
        List<Order> due = new ArrayList<>();
        if (flush == Flush.WINDOW) {
            for (Order order : polled) {
                due.addAll(closeWindowBefore(order.origin()));
                held.add(order);
            }
            return due;
        }
        if (!now.isBefore(tick)) {
            due.addAll(held);
            held.clear();
            tick = Instant.ofEpochMilli(startOf(now.toEpochMilli()) + flush.periodMs);
        }
        held.addAll(polled);
        return due;
    }

    /** Each partition has an event time of its own. */
    private List<Order> closeWindowBefore(Order.Origin next) {
        List<Order> closed = held.stream()
                .filter(order -> order.origin().partition() == next.partition()
                        && order.origin().timeMs() < startOf(next.timeMs()))
                .toList();
        held.removeAll(closed);
        if (closed.isEmpty() || !application.sumsWindows()) {
            return closed;
        }
        Order.Origin last = closed.get(closed.size() - 1).origin();
        Order.Origin window = new Order.Origin(last.partition(), last.offset(), startOf(last.timeMs()));
        Map<String, Long> sums = new TreeMap<>();
        closed.forEach(order -> sums.merge(order.customer(), order.amount(), Long::sum));
        return sums.entrySet().stream()
                .map(sum -> new Order(sum.getKey() + "@" + window.timeMs(), sum.getKey(), sum.getValue(), window))
                .toList();
    }

    private long startOf(long timeMs) {
        return timeMs - timeMs % flush.periodMs;
    }
}
