package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Flaw;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One instance of a generated application: its poll loop, and what it does after an error. */
final class Worker {
    private static final long RETRY_MS = 20;

    private final Application application;
    private final Backend backend;
    private final Booking booking;
    private final Buffer buffer;
    private final Oracle.Witness witness;
    private final List<Order> inHand = new ArrayList<>();
    private boolean isCommitDue;

    Worker(Application application, Backend backend, Oracle.Witness witness) {
        this.application = application;
        this.backend = backend;
        this.booking = new Booking(application, backend);
        this.buffer = new Buffer(application);
        this.witness = witness;
    }

    boolean hasWork() {
        return !inHand.isEmpty() || isCommitDue;
    }

    Optional<Instant> nextTick() {
        return buffer.nextTick();
    }

    /** Polls, handles an order or commits. Returns the time that passes before the next step. */
    long step() {
        try {
            if (!inHand.isEmpty()) {
                return handle(List.copyOf(application.booksTogether() ? inHand : inHand.subList(0, 1)));
            }
            if (isCommitDue) {
                isCommitDue = false;
                backend.commit(application.flaw() == Flaw.COMMITS_OPEN_WINDOW ? List.of() : buffer.held());
                witness.onCommit();
            } else {
                poll();
            }
            return workMs();
        } catch (Failure e) {
            return RETRY_MS;
        }
    }

    private void poll() {
        List<Order> polled = backend.poll();
        inHand.addAll(buffer.release(polled, backend.now()));
        if (application.flaw() != Flaw.COMMITS_AT_POLL) {
            isCommitDue = !inHand.isEmpty();
        } else if (!polled.isEmpty()) {
            backend.commit(List.of());
        }
    }

    private long workMs() {
        return inHand.isEmpty() ? 0 : application.around().workMs();
    }

    private long handle(List<Order> orders) {
        orders.forEach(booking::prepare);
        if (application.flaw() == Flaw.REJECTS_ALL) {
            return reject(orders);
        }
        try {
            booking.book(orders);
        } catch (Failure failure) {
            return onFailure(orders, failure);
        }
        orders.forEach(booking::announce);
        return finish(orders);
    }

    private long onFailure(List<Order> orders, Failure failure) {
        return switch (application.handling()) {
            case RETRY -> RETRY_MS;
            case PAUSE_AND_RETRY -> application.pauseMs();
            case SWALLOW -> drop(orders);
            case PAUSE_AND_DROP -> {
                isCommitDue = false;
                yield drop(List.copyOf(inHand)) + application.pauseMs();
            }
            case DEAD_LETTER, CANCEL_EVENT, FAILED_REPLY ->
                failure.isRefusal || application.flaw() == Flaw.REJECTS_IN_DOUBT ? reject(orders) : RETRY_MS;
        };
    }

    private long reject(List<Order> orders) {
        for (Order order : orders) {
            backend.send(
                    application.rejections(),
                    order.customer(),
                    switch (application.handling()) {
                        case DEAD_LETTER -> order.row();
                        case CANCEL_EVENT -> Rows.of("order_id", order.id());
                        default -> Rows.of("order_id", order.id(), "state", "FAILED");
                    });
        }
        return finish(orders);
    }

    private long drop(List<Order> orders) {
        inHand.removeAll(orders);
        witness.onDropped(orders);
        return workMs();
    }

    private long finish(List<Order> orders) {
        inHand.removeAll(orders);
        witness.onFinished(orders);
        return workMs();
    }
}
