package io.tidemark.chaos.internal.engine.traffic;

import io.tidemark.broker.protocol.ApiKey;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the requests of a step ask for. Both names of the step are printed from it. */
public sealed interface Action {
    /** Returns the name in the name of a trial. Users paste it and files store it, so it is equal in each release. */
    String fullName(String target);

    /** Returns the name in a sentence, such as {@code INSERT payment} or {@code send to bills}. */
    String shortName(String target);

    /** A request to Kafka. */
    record ToKafka(ApiKey api) implements Action {
        @Override
        public String fullName(String topic) {
            return api == ApiKey.PRODUCE ? "PRODUCE to " + topic : api.name();
        }

        @Override
        public String shortName(String topic) {
            return switch (api) {
                case PRODUCE -> "send to " + topic;
                case FETCH -> "fetch";
                case OFFSET_COMMIT -> "offset commit";
                case TXN_OFFSET_COMMIT -> "offsets of the transaction";
                case END_TXN -> "Kafka commit";
                case SHARE_ACKNOWLEDGE -> "acknowledgement";
                default -> api.name();
            };
        }
    }

    /** The commit of a Kafka transaction that has another topic than the first transaction of the application. */
    record FurtherCommit(String topic) implements Action {
        @Override
        public String fullName(String none) {
            return "END_TXN of " + topic;
        }

        @Override
        public String shortName(String none) {
            return "Kafka commit of " + topic;
        }
    }

    /** An SQL statement, a command of Redis or an HTTP request, without its values. */
    record Statement(String text) implements Action {
        private static final int MAX_LENGTH = 36;
        private static final String TABLE = "(?:[\\w$\"`\\P{ASCII}]++\\.)*+[\"`]?(?<table>[\\w$\\P{ASCII}]++)";
        private static final Pattern WRITE =
                Pattern.compile("(?i)(?:^|\\bas ?\\(|\\) )(?<verb>insert|update|delete|merge|replace|call)"
                        + "(?: (?:ignore|into|from|only))*+ " + TABLE);
        private static final Pattern QUERY = Pattern.compile("(?is)^[( ]*+(?:select|with)\\b.*?\\bfrom " + TABLE);

        private static final Pattern ADDITION =
                Pattern.compile("(?i)\\b(\\w+)[\"`]? ?= ?[\"`\\w.]*?\\b\\1[\"`]? ?[+-]|^[hz]?(incr|decr)");

        /** The verb of an SQL statement in upper case, and its table without a schema. */
        private record Access(String verb, String table) {}

        /** Returns what an SQL statement writes, or else what it reads; empty for any other request. */
        private Optional<Access> access() {
            Matcher write = WRITE.matcher(text);
            if (write.find()) {
                return Optional.of(new Access(write.group("verb").toUpperCase(Locale.ROOT), write.group("table")));
            }
            Matcher query = QUERY.matcher(text);
            return query.find() ? Optional.of(new Access("SELECT", query.group("table"))) : Optional.empty();
        }

        /** Returns true if it is about a place. A request of HTTP is a place as a whole, and a command of Redis ends with its key. */
        boolean names(String place) {
            return access().map(sql -> sql.table().equalsIgnoreCase(place))
                    .orElseGet(() -> text.equals(place) || text.endsWith(" " + place));
        }

        public boolean hasVerb(String verb) {
            return access().filter(sql -> sql.verb().equals(verb)).isPresent();
        }

        /** Returns true if it adds to a stored number, as {@code set n = n + ?} and {@code INCR} do. */
        public boolean adds() {
            return ADDITION.matcher(text).find();
        }

        @Override
        public String fullName(String service) {
            return "request to " + service + " (" + text + ")";
        }

        /** Cuts a long statement after a word, because half a secret would not be recognized. */
        @Override
        public String shortName(String service) {
            int end = text.indexOf(' ', MAX_LENGTH);
            return access().map(sql -> sql.verb() + " " + sql.table())
                    .orElse(end < 0 ? text : text.substring(0, end) + "...");
        }
    }

    /** The commit of a database transaction, which its last change tells from other ones. */
    record Commit(Statement lastChange) implements Action {
        @Override
        public String fullName(String service) {
            return "request to " + service + " (COMMIT of " + lastChange.text() + ")";
        }

        @Override
        public String shortName(String service) {
            return "COMMIT of " + lastChange.shortName(service);
        }
    }

    /** A request in an unknown protocol, which only its number tells from other ones. */
    record Numbered(int number) implements Action {
        @Override
        public String fullName(String service) {
            return "the " + shortName(service);
        }

        @Override
        public String shortName(String service) {
            String suffix = switch (number / 10 % 10 == 1 ? 0 : number % 10) {
                case 1 -> "st";
                case 2 -> "nd";
                case 3 -> "rd";
                default -> "th";
            };
            return number + suffix + " request to " + service;
        }
    }
}
