package io.tidemark.chaos.model;

import java.util.List;
import java.util.Locale;

/** What an application reads and writes, and how it uses its clients. */
record Design(Role role, Reading reading, Commits commits, boolean readsCommitted, Buffer buffer) {
    /** Each role is one group. */
    enum Role {
        DIRECT(List.of(Topics.INPUT), Topics.OUTPUT),
        FIRST_STAGE(List.of(Topics.INPUT), Topics.INTERMEDIATE),
        SECOND_STAGE(List.of(Topics.INTERMEDIATE), Topics.OUTPUT),
        BESIDE(List.of(Topics.INPUT), ""),
        DOWNSTREAM(List.of(Topics.OUTPUT, Topics.UNRELATED), ""),
        UNRELATED(List.of(Topics.UNRELATED), "");

        final List<String> sources;
        /** Empty for none. */
        final String sink;

        Role(List<String> sources, String sink) {
            this.sources = sources;
            this.sink = sink;
        }

        String groupId() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    enum Reading {
        CLASSIC,
        CONSUMER,
        /** Assigns its partitions, seeks, and contacts its group only to commit. */
        ASSIGN,
        SHARE
    }

    enum Commits {
        SYNC,
        TRANSACTION,
        NEVER
    }

    /** What becomes of a record between {@code send} and {@code flush}. */
    enum Buffer {
        /** It arrives at once. */
        NONE,
        LINGER,
        /** Its batch is too large and is split. Only the first part arrives. */
        SPLIT
    }

    static Design draw(Trial trial, Role role) {
        Reading reading = trial.pick(List.of(Reading.values()));
        Commits commits = trial.below(8) == 0 ? Commits.NEVER : Commits.SYNC;
        if (reading != Reading.SHARE && !role.sink.isEmpty() && trial.below(3) == 0) {
            commits = Commits.TRANSACTION;
        }
        return new Design(
                role,
                reading,
                commits,
                reading != Reading.SHARE && trial.below(2) == 0,
                role.sink.isEmpty() ? Buffer.NONE : trial.pick(List.of(Buffer.values())));
    }

    String java() {
        return "new Design(Role.%s, Reading.%s, Commits.%s, %s, Buffer.%s)"
                .formatted(role, reading, commits, readsCommitted, buffer);
    }
}
