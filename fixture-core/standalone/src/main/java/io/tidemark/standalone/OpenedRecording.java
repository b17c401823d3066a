package io.tidemark.standalone;

import io.tidemark.Cluster;
import io.tidemark.ClusterRecording;
import io.tidemark.broker.text.UserText;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options {@code --open} and {@code --at}.
 *
 * @param at the time since the start of the recording; null for its end
 * @param arguments all options, which apply on top of the recorded settings
 */
record OpenedRecording(Path file, @Nullable Duration at, List<String> arguments) {
    private static final Pattern TIME = Pattern.compile("\\+?(\\d{1,15}) ?(ms|s)");

    OpenedRecording {
        for (String option : List.of("--brokers", "--controllers")) {
            if (arguments.contains(option)) {
                throw new IllegalArgumentException(
                        "Option " + option + " cannot be used with --open: the recording has the nodes");
            }
        }
    }

    static Duration time(String value) {
        Matcher time = TIME.matcher(UserText.strip(value));
        if (!time.matches()) {
            throw new IllegalArgumentException("Option --at has the value [" + value
                    + "]; expected a time as in the evidence, for example [+1240ms] or [+3s]");
        }
        long number = Long.parseLong(time.group(1));
        return time.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMillis(number);
    }

    /** Starts the cluster. The recorded members leave their groups, so that an application gets their partitions at once. */
    Cluster start() {
        ClusterRecording recording = ClusterRecording.read(file);
        Cluster cluster = recording.open(
                at == null ? recording.length() : at,
                recorded -> Options.parse(arguments, recorded).startNodes());
        try {
            cluster.groups().expireDisconnectedMembers();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }
}
