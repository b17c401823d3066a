package io.tidemark.chaos.generated;

import io.tidemark.chaos.generated.Application.Extra;
import io.tidemark.chaos.generated.Application.Flaw;
import io.tidemark.chaos.generated.Application.Flush;
import io.tidemark.chaos.generated.Application.Guard;
import io.tidemark.chaos.generated.Application.Handling;
import io.tidemark.chaos.generated.Application.IdKind;
import io.tidemark.chaos.generated.Application.Store;
import io.tidemark.chaos.generated.Application.Work;
import io.tidemark.chaos.generated.Surroundings.Route;
import io.tidemark.requests.ClientFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws a design from a seed. */
final class Generator {
    private static final int MANY_ROWS = 100_000;

    /** The last digits of the seeds whose tests need more than input records, or whose requests have items. */
    private static final Set<Long> FURTHER_SHAPES = Set.of(4L, 5L);

    /** The last digit but one of the seeds whose applications flush on a timer. */
    private static final long TIMERS = 4;

    /** The same for windows of event time. */
    private static final long WINDOWS = 6;

    /** The same for binary records, and for HTTP past the proxy. */
    private static final long OTHER_WIRES = 2;

    /** The same for harm that only an exact comparison shows. */
    private static final long EXACT_VALUES = 1;

    private static final List<Extra> EXACT_EXTRAS =
            List.of(Extra.TRANSFER, Extra.SMALL_FEE, Extra.COUNTER, Extra.POSTED_CODE);

    /** The harm of these flaws is in other places than the main output, as that of a fresh id of an event is in another field. */
    private static final Set<Flaw> BESIDE_THE_OUTPUT =
            Set.of(Flaw.UNGUARDED_ARCHIVE, Flaw.REJECTS_IN_DOUBT, Flaw.REJECTS_ALL);

    private final SplittableRandom random;

    private Generator(long seed) {
        this.random = new SplittableRandom(seed);
    }

    static Design design(long seed) {

        Generator generator = new Generator(seed);
        Application correct = generator.shaped(seed);
        Application wrong = generator.wrong(correct);
        return new Design(seed, correct, wrong, generator.variant(wrong), generator.faults(correct, wrong));
    }

    /** Draws a design whose mistake shows in its main output, which a test can describe. */
    static Design described(long seed) {
        Generator generator = new Generator(seed);
        Application correct = generator.describable();
        Application wrong = Stream.generate(() -> generator.wrong(correct))
                .filter(form -> !BESIDE_THE_OUTPUT.contains(form.flaw()) && form.guard() != Guard.FRESH_EVENT_ID)
                .findFirst()
                .orElseThrow();
        return new Design(seed, correct, wrong, wrong, generator.faults(correct, wrong));
    }

    private Application describable() {
        Application plain = correct();
        // A name that suggests dead letters would set each output aside.
        Application form = plain.with(Extra.NONE).with(plain.around().with(Naming.neutral(random)));
        if (random.nextInt(4) == 0) {
            return buffered(form, oneOf(random, Flush.QUICK_TIMER, Flush.TIMER, Flush.SLOW_TIMER));
        }
        // A final value may or may not count an order that is set aside, which would hide a repeat of another one.
        return form.handling().rejects()
                ? form.with(ModelDescription.hasFinalValues(form) ? Handling.RETRY : Handling.DEAD_LETTER, 0)
                : form;
    }

    @SafeVarargs
    static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private Application shaped(long seed) {
        Application plain = correct();
        long tens = seed / 10 % 10;
        if (tens == TIMERS) {
            return buffered(plain, oneOf(random, Flush.QUICK_TIMER, Flush.TIMER, Flush.SLOW_TIMER));
        }
        if (tens == WINDOWS) {
            return buffered(plain, Flush.WINDOW);
        }
        if (tens == EXACT_VALUES) {
            return exact(plain, seed % 10 >= 8 ? Extra.TRIGGER : EXACT_EXTRAS.get(random.nextInt(EXACT_EXTRAS.size())));
        }
        if (tens == OTHER_WIRES) {
            return seed % 10 < 3 ? unrouted(plain) : binary(plain);
        }
        return FURTHER_SHAPES.contains(seed % 10) ? reshaped(plain) : plain;
    }

    private Application correct() {
        Store store = oneOf(
                random, Store.SQL, Store.SQL, Store.SQL, Store.SQL, Store.REDIS, Store.REDIS, Store.TOPIC, Store.HTTP);
        Work work = switch (store) {
            case SQL ->
                oneOf(
                        random,
                        Work.INSERT,
                        Work.UPSERT,
                        Work.ADD,
                        Work.OVERWRITE,
                        Work.DELETE,
                        Work.RUNNING_BALANCE,
                        Work.MOVE_DATE,
                        Work.BATCH);
            case REDIS ->
                oneOf(
                        random,
                        Work.INSERT,
                        Work.UPSERT,
                        Work.ADD,
                        Work.OVERWRITE,
                        Work.DELETE,
                        Work.MOVE_DATE,
                        Work.BATCH);
            case TOPIC -> oneOf(random, Work.EVENT, Work.EVENT, Work.EVENT, Work.BATCH);
            case HTTP -> Work.CALL;
        };
        Guard guard = rightGuard(store, work);
        // A reply after a transaction has committed the offset would be lost in a kill.
        Handling handling = oneOf(
                random,
                Handling.RETRY,
                Handling.RETRY,
                Handling.RETRY,
                Handling.PAUSE_AND_RETRY,
                Handling.DEAD_LETTER,
                Handling.CANCEL_EVENT,
                guard == Guard.KAFKA_TRANSACTION ? Handling.RETRY : Handling.FAILED_REPLY);
        Extra extra = oneOf(
                random,
                Extra.NONE,
                Extra.NONE,
                Extra.NONE,
                Extra.READING_POST,
                Extra.LOG_OF_ATTEMPTS,
                store == Store.SQL && guard != Guard.NONE ? Extra.OUTBOX : Extra.NONE);
        Surroundings around = new Surroundings(
                oneOf(random, IdKind.NUMBER, IdKind.PREFIXED, IdKind.UUID),
                random.nextInt(3) == 0 ? Naming.suggestive(random) : Naming.neutral(random),
                oneOf(random, 0, 0, 0, 30, 3_000),
                oneOf(random, 1, 1, 1, 10, 80),
                random.nextBoolean(),
                oneOf(random, 200, 201));
        long pauseMs = handling == Handling.PAUSE_AND_RETRY ? oneOf(random, 1_000, 10_000) : 0;
        return new Application(store, work, Flush.AT_ONCE, guard, handling, pauseMs, extra, Flaw.NONE, around);
    }

    private Guard rightGuard(Store store, Work work) {
        return switch (work) {
            case INSERT, RUNNING_BALANCE -> oneOf(random, Guard.INBOX, Guard.UNIQUE_KEY);
            case UPSERT, OVERWRITE -> oneOf(random, Guard.NONE, Guard.INBOX);
            case ADD, DELETE, MOVE_DATE -> Guard.INBOX;
            case BATCH -> store == Store.TOPIC ? Guard.KAFKA_TRANSACTION : Guard.INBOX;
            case EVENT -> oneOf(random, Guard.KAFKA_TRANSACTION, Guard.EVENT_ID);
            case BULK -> Guard.BODY_KEY;
            case SETTLE, LAST_VALUE -> throw new IllegalStateException("Not drawn here: " + work);
            case CALL -> oneOf(random, Guard.HEADER_KEY, Guard.BODY_KEY);
        };
    }

    private Application reshaped(Application plain) {
        Work work = oneOf(random, Work.SETTLE, Work.LAST_VALUE, Work.BULK, Work.UPSERT);
        Extra extra =
                work == Work.UPSERT ? Extra.READ_ARCHIVE : plain.extra() == Extra.OUTBOX ? Extra.NONE : plain.extra();
        // Without a guard, a replay of several orders sets a value back for a moment.
        boolean getsRounds = extra != Extra.NONE || plain.handling() == Handling.FAILED_REPLY;
        Guard guard = work == Work.BULK
                ? Guard.BODY_KEY
                : work == Work.LAST_VALUE && getsRounds ? Guard.INBOX : oneOf(random, Guard.NONE, Guard.INBOX);
        Surroundings around = plain.around();
        return new Application(
                work == Work.BULK ? Store.HTTP : Store.SQL,
                work,
                Flush.AT_ONCE,
                guard,
                plain.handling(),
                plain.pauseMs(),
                extra,
                Flaw.NONE,
                new Surroundings(
                        oneOf(random, IdKind.values()),
                        around.names(),
                        around.oldRows(),
                        around.workMs(),
                        false,
                        around.status()));
    }

    private Application buffered(Application plain, Flush flush) {
        Store store = oneOf(random, plain.store(), Store.SQL, Store.TOPIC, Store.HTTP);
        Work work = switch (store) {
            case SQL, REDIS -> oneOf(random, Work.INSERT, Work.UPSERT, Work.ADD, Work.BATCH);
            case TOPIC -> oneOf(random, Work.EVENT, Work.EVENT, Work.BATCH);
            case HTTP -> oneOf(random, Work.CALL, Work.CALL, Work.BULK);
        };
        return new Application(
                store,
                work,
                flush,
                rightGuard(store, work),
                plain.handling().rejects() ? Handling.RETRY : plain.handling(),
                plain.pauseMs(),
                Extra.NONE,
                Flaw.NONE,
                plain.around());
    }

    private Application exact(Application plain, Extra extra) {
        Work work = extra == Extra.TRANSFER || extra == Extra.SMALL_FEE ? Work.ADD : Work.UPSERT;
        return new Application(
                Store.SQL,
                work,
                Flush.AT_ONCE,
                Guard.INBOX,
                plain.handling().rejects() ? Handling.RETRY : plain.handling(),
                plain.pauseMs(),
                extra,
                Flaw.NONE,
                plain.around());
    }

    private Application unrouted(Application plain) {
        return plain.with(oneOf(random, Extra.NONE, Extra.READING_POST))
                .with(plain.around().with(oneOf(random, Route.URL_CONNECTION, Route.HTTP_CLIENT)));
    }

    /** More of them than usual write to a topic, where the effects are binary too. */
    private Application binary(Application plain) {
        Application form = plain;
        for (int draws = 0; draws < 3 && form.store() != Store.TOPIC; draws++) {
            form = correct();
        }
        return form.with(
                form.around().with(oneOf(random, Encoding.AVRO, Encoding.PROTOBUF), oneOf(random, IdKind.values())));
    }

    private Application wrong(Application correct) {
        if (correct.around().route() != Route.PROXY) {
            return correct.with(Flaw.UNGUARDED_ARCHIVE);
        }
        if (correct.extra() == Extra.TRIGGER) {
            return correct.with(Guard.NONE);
        }
        if (EXACT_EXTRAS.contains(correct.extra())) {
            return correct.with(Flaw.UNGUARDED_EXTRA);
        }
        List<Application> forms = new ArrayList<>();
        IntStream.range(0, 5).forEach(_ -> forms.add(correct.with(wrongGuard(correct))));
        forms.addAll(Collections.nCopies(
                correct.extra() == Extra.READ_ARCHIVE ? 10 : 1, correct.with(Flaw.UNGUARDED_ARCHIVE)));
        if (correct.handling().rejects()) {
            forms.add(correct.with(Flaw.REJECTS_ALL));
            if (correct.store() != Store.TOPIC) {
                forms.addAll(Collections.nCopies(4, correct.with(Flaw.REJECTS_IN_DOUBT)));
            }
        } else {
            forms.addAll(Collections.nCopies(2, correct.with(Handling.SWALLOW, 0)));
            forms.addAll(Collections.nCopies(2, correct.with(Handling.PAUSE_AND_DROP, oneOf(random, 1_000, 10_000))));
        }
        if (correct.flush() != Flush.AT_ONCE) {
            forms.addAll(Collections.nCopies(4, correct.with(Flaw.COMMITS_AT_POLL)));
        }
        if (correct.flush() == Flush.WINDOW) {
            forms.addAll(Collections.nCopies(4, correct.with(Flaw.COMMITS_OPEN_WINDOW)));
        }
        if (correct.extra() == Extra.OUTBOX) {
            forms.addAll(Collections.nCopies(4, correct.with(Flaw.RELAY_GIVES_UP)));
        }
        if (correct.work() == Work.UPSERT || (correct.work() == Work.INSERT && correct.guard() == Guard.UNIQUE_KEY)) {
            forms.addAll(Collections.nCopies(2, correct.with(Flaw.ONE_KEY)));
        }
        if (correct.work() == Work.ADD && correct.store() == Store.SQL) {
            forms.addAll(Collections.nCopies(2, correct.with(Flaw.UPDATE_MATCHES_NO_ROW)));
        }
        return forms.get(random.nextInt(forms.size()));
    }

    private Guard wrongGuard(Application correct) {
        Guard any = oneOf(random, Guard.NONE, Guard.MEMORY, Guard.MARK_BEFORE, Guard.MARK_AFTER);
        if (Set.of(Work.UPSERT, Work.OVERWRITE, Work.SETTLE, Work.LAST_VALUE).contains(correct.work())) {
            return Guard.MARK_BEFORE;
        }
        return switch (correct.guard()) {
            case EVENT_ID -> oneOf(random, Guard.FRESH_EVENT_ID, Guard.FRESH_EVENT_ID, Guard.MARK_BEFORE);
            case HEADER_KEY -> oneOf(random, Guard.FRESH_HEADER_KEY, any);
            case BODY_KEY -> oneOf(random, Guard.FRESH_BODY_KEY, any);
            default -> any;
        };
    }

    private Application variant(Application wrong) {
        return switch (random.nextInt(wrong.hasEffectTable() ? 3 : 2)) {
            case 0 -> wrong.with(wrong.around().with(Naming.suggestive(random)));
            case 1 -> wrong.atATenthOfTheSpeed();
            default -> wrong.with(wrong.around().withOldRows(MANY_ROWS));
        };
    }

    private Set<ClientFault> faults(Application correct, Application wrong) {
        ClientFault error = correct.store() != Store.TOPIC
                ? ClientFault.SERVICE_ERROR
                : correct.guard() == Guard.KAFKA_TRANSACTION
                        ? ClientFault.ABORTED_TRANSACTION
                        : ClientFault.FAILED_SEND;
        ClientFault repeat = correct.store() == Store.TOPIC || random.nextInt(3) > 0
                ? ClientFault.KILL
                : ClientFault.LOSE_SERVICE_ANSWER;
        Set<ClientFault> faults = EnumSet.of(
                switch (wrong.flaw()) {
                    case REJECTS_IN_DOUBT -> ClientFault.LOSE_SERVICE_ANSWER;
                    case RELAY_GIVES_UP -> ClientFault.FAILED_SEND;
                    case REJECTS_ALL, UNGUARDED_EXTRA, COMMITS_AT_POLL, COMMITS_OPEN_WINDOW -> ClientFault.KILL;
                    default -> wrong.handling() == correct.handling() ? repeat : error;
                });
        faults.add(
                correct.handling().rejects()
                        ? error
                        : correct.extra() == Extra.OUTBOX ? ClientFault.FAILED_SEND : oneOf(random, error, repeat));
        return faults;
    }
}
