package io.tidemark.chaos.internal.engine.traffic;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives the steps of an application short and distinct names, such as {@code INSERT payment}, {@code COMMIT} or {@code send to bills}. */
public final class StepNames {
    static final String FURTHER_COMMIT = "END_TXN of ";

    private static final int LONGEST = 36;
    private static final String COMMIT = "COMMIT";
    private static final String OF = "COMMIT of ";
    private static final String TABLE = "(?:[\\w$\"`\\P{ASCII}]++\\.)*+[\"`]?(?<table>[\\w$\\P{ASCII}]++)";
    private static final Pattern WRITE =
            Pattern.compile("(?i)(?:^|\\bas ?\\(|\\) )(?<verb>insert|update|delete|merge|replace|call)"
                    + "(?: (?:ignore|into|from|only))*+ " + TABLE);
    private static final Pattern QUERY = Pattern.compile("(?is)^[( ]*+(?:select|with)\\b.*?\\bfrom " + TABLE);

    /** The short names of the requests to Kafka that name no topic. */
    public static final Map<String, String> OF_KAFKA = Map.of(
            "FETCH", "fetch",
            "OFFSET_COMMIT", "offset commit",
            "TXN_OFFSET_COMMIT", "offsets of the transaction",
            "END_TXN", "Kafka commit",
            "SHARE_ACKNOWLEDGE", "acknowledgement");

    private final Map<Step, String> names = new LinkedHashMap<>();

    /** @param steps in the order of their execution. Of two steps with one name, the second gets a number */
    public StepNames(Collection<Step> steps) {
        boolean hasOneCommit = steps.stream().filter(Step::isCommitOfService).count() == 1;
        Map<String, Integer> counts = new HashMap<>();
        for (Step step : steps) {
            String name = inChain(step, hasOneCommit && step.isCommitOfService() ? COMMIT : alone(step));
            int count = counts.merge(name, 1, Integer::sum);
            names.put(step, count == 1 ? name : name + " #" + count);
        }
    }

    /** Returns the steps in the order of their execution. */
    public List<Step> steps() {
        return List.copyOf(names.keySet());
    }

    public String of(Step step) {
        String name = names.get(step);
        return name != null ? name : inChain(step, alone(step));
    }

    private static String inChain(Step step, String name) {
        return name + step.nameInChain().substring(step.name().length());
    }

    private static String alone(Step step) {
        String prefix = "request to " + step.target() + " (";
        if (step.isSend()) {
            return "send to " + step.target();
        }
        if (step.role() == Step.Role.END && step.name().startsWith(FURTHER_COMMIT)) {
            return "Kafka commit of " + step.name().substring(FURTHER_COMMIT.length());
        }
        if (!step.isToService() || !step.name().startsWith(prefix)) {
            return OF_KAFKA.getOrDefault(step.name(), step.name().replaceFirst("^the ", ""));
        }
        String statement = step.name().substring(prefix.length(), step.name().length() - 1);
        return step.isCommitOfService() && statement.startsWith(OF)
                ? OF + ofStatement(statement.substring(OF.length()))
                : ofStatement(statement);
    }

    private static String ofStatement(String statement) {
        Matcher write = WRITE.matcher(statement);
        Matcher query = QUERY.matcher(statement);
        if (write.find()) {
            return write.group("verb").toUpperCase(Locale.ROOT) + " " + write.group("table");
        }
        return query.find() ? "SELECT " + query.group("table") : beginningOf(statement);
    }

    /** Cuts a long statement after a word, because half a secret would not be recognized. */
    private static String beginningOf(String statement) {
        int end = statement.indexOf(' ', LONGEST);
        return end < 0 ? statement : statement.substring(0, end) + "...";
    }
}
