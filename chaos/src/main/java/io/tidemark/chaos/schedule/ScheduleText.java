package io.tidemark.chaos.schedule;

import io.tidemark.broker.text.UserText;
import io.tidemark.chaos.schedule.Schedule.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the text that {@link Schedule#toString()} returns. */
final class ScheduleText {
    private static final Pattern STEP =
            Pattern.compile("(?:at (\\d{1,18}) ms|when ([\\w-]+))( maybe)? (\\w+)((?: \\S+)*+)");
    private static final Pattern SPACES = Pattern.compile("[ \\t]+");

    private static final char NO_BREAK_SPACE = '\u00A0';

    private ScheduleText() {}

    static Schedule parse(String text) {
        List<Step> steps = new ArrayList<>();
        int number = 0;
        for (String line : text.lines().map(UserText::strip).toList()) {
            number++;
            if (!line.isEmpty() && !line.startsWith("#")) {
                steps.add(step(line, number));
            }
        }
        return Schedule.of(steps);
    }

    private static Step step(String line, int number) {
        Matcher step = STEP.matcher(SPACES.matcher(line).replaceAll(" "));
        if (!step.matches() && line.indexOf(NO_BREAK_SPACE) >= 0) {
            // Only now, because the id of a group may contain one.
            return step(line.replace(NO_BREAK_SPACE, ' '), number);
        }
        if (!step.matches()) {
            throw new IllegalArgumentException("Line " + number + " is not an entry of a schedule: [" + line
                    + "]; expected for example [at 200 ms kill 2] or [when half-is-out maybe cut 1 2]");
        }
        List<String> arguments = step.group(5).isEmpty()
                ? List.of()
                : List.of(step.group(5).substring(1).split(" ", -1));
        try {
            return new Step(
                    step.group(1) == null ? -1 : Long.parseLong(step.group(1)),
                    step.group(2) == null ? "" : step.group(2),
                    step.group(3) != null,
                    FaultType.ofText(step.group(4)),
                    arguments);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("Line " + number + " [" + line + "]: " + e.getMessage(), e);
        }
    }
}
