package io.tidemark;

import io.tidemark.broker.types.ApiStatus;
import io.tidemark.internal.observe.timeline.FaultLog;
import io.tidemark.internal.support.waiting.Uninterrupted;
import java.util.function.Consumer;

/**
 * A change to the users, rights, quotas or certificates of a running cluster, which can be undone. Thread-safe.
 *
 * <pre>{@code
 * List<SecurityChange> changes = new ArrayList<>();
 * cluster.access().whenChanged(changes::add).revoke("billing", AclOperation.READ).onTopic("orders");
 * changes.get(0).undo();
 * }</pre>
 */
@ApiStatus.Stable
public final class SecurityChange {
    private final FaultLog faultLog;
    private final String subject;
    private final String text;
    private final String sentence;
    private final Runnable undo;

    private SecurityChange(FaultLog faultLog, String subject, String text, String sentence, Runnable undo) {
        this.faultLog = faultLog;
        this.subject = subject;
        this.text = text;
        this.sentence = sentence;
        this.undo = undo;
    }

    /** Returns the user or other object that was changed, for example {@code user billing}. */
    public String subject() {
        return subject;
    }

    /** Returns what was changed, for example {@code has another password}. Contains no secret. */
    public String text() {
        return text;
    }

    /** Restores the former state. It is in force on every running node on return. */
    public void undo() {
        Uninterrupted.run(undo);
        faultLog.add(subject, "undone: " + text, "This change was undone: " + sentence);
    }

    @Override
    public String toString() {
        return subject + " " + text;
    }

    /**
     * Records changes on the timeline of a cluster.
     *
     * @param listener receives each change after it was made
     */
    record Recorder(FaultLog faultLog, Consumer<SecurityChange> listener) {
        Recorder(FaultLog faultLog) {
            this(faultLog, change -> {});
        }

        Recorder and(Consumer<SecurityChange> another) {
            return new Recorder(faultLog, listener.andThen(another));
        }

        void add(String subject, String text, Runnable undo) {
            add(subject, text, FaultLog.sentence(subject, text), undo);
        }

        void add(String subject, String text, String sentence, Runnable undo) {
            faultLog.add(subject, text, sentence);
            listener.accept(new SecurityChange(faultLog, subject, text, sentence, undo));
        }
    }
}
