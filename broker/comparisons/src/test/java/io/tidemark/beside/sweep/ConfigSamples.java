package io.tidemark.beside.sweep;

import io.tidemark.beside.AdminScript;
import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.message.DescribeConfigsResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The variables {@code $topicConfig}, {@code $groupConfig} and {@code $brokerConfig} of the scenes: a config that Kafka
 * describes, with a value. Numbers are often next to the value of a related config, which may be their bound.
 */
final class ConfigSamples {
    private static final List<String> VALUES = List.of(
            "-2", "-1", "0", "1", "2", "0.5", "1000", "2147483647", "2147483648", "true", "FALSE", "", " 7 ", "x");

    private final Map<String, List<Config>> byVariable = new HashMap<>();
    private final List<Config> numbers = new ArrayList<>();

    private record Config(String name, String value) {}

    ConfigSamples(AdminScript kafka) throws IOException {
        read(kafka, "topicConfig", "resourceType: 2, resourceName: 'records'");
        read(kafka, "groupConfig", "resourceType: 32, resourceName: 'any'");
        read(kafka, "brokerConfig", "resourceType: 4, resourceName: '1'");
        // A broker may resolve or open what the other configs name: hosts, files and classes.
        byVariable.get("brokerConfig").removeIf(config -> !config.value.matches("-?\\d+(\\.\\d+)?|true|false"));
    }

    private void read(AdminScript kafka, String variable, String resource) throws IOException {
        var answer = (DescribeConfigsResponse)
                kafka.ask(ApiKey.DESCRIBE_CONFIGS, "{resources: [{" + resource + ", configurationKeys: null}]}");
        List<Config> configs = new ArrayList<>();
        for (var described : answer.results().get(0).configs()) {
            Config config = new Config(described.name(), String.valueOf(described.value()));
            if (!described.readOnly()) {
                configs.add(config);
            }
            if (config.value.matches("-?\\d+")) {
                numbers.add(config);
            }
        }
        configs.sort(Comparator.comparing(Config::name));
        numbers.sort(Comparator.comparing(Config::name));
        byVariable.put(variable, configs);
    }

    boolean has(String variable) {
        return byVariable.containsKey(variable);
    }

    String next(String variable, SplittableRandom random) {
        Config config = Generator.pick(random, byVariable.get(variable));
        String ending = config.name.replaceFirst(".*\\.(\\w+\\.\\w+)$", "$1");
        List<Config> related =
                numbers.stream().filter(other -> other.name.endsWith(ending)).toList();
        String value = config.value;
        if (random.nextInt(3) == 0) {
            value = Generator.pick(random, VALUES);
        } else if (!related.isEmpty()) {
            value = String.valueOf(Long.parseLong(Generator.pick(random, related).value) + random.nextInt(-1, 2));
        }
        return "name: '" + config.name + "', value: '" + value + "'";
    }
}
