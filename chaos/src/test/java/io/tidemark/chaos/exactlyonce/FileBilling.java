package io.tidemark.chaos.exactlyonce;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A program that writes a line to a file for each record. With {@code commit-last} it skips records that are already in
 * the file and commits after writing, which is correct. With {@code commit-first} it commits before writing, which
 * loses records. So does {@code mark-first}, which notes a record in a second file, works, and then writes it. With
 * {@code crash-once} it is correct, but fails at its first start.
 */
final class FileBilling {
    private static final long WORK_MS = 20;

    private FileBilling() {}

    /** @param arguments bootstrap servers, input, group, the file, and the mode */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Path file = Path.of(arguments[3]);
        boolean commitsFirst = arguments[4].equals("commit-first");
        boolean marksFirst = arguments[4].equals("mark-first");
        Path crashed = file.resolveSibling("crashed");
        if (arguments[4].equals("crash-once") && Files.notExists(crashed)) {
            Files.createFile(crashed);
            throw new IllegalStateException("no price list");
        }
        Path seen = marksFirst ? file.resolveSibling("seen") : file;
        Set<String> written = new HashSet<>(Files.readAllLines(seen));
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", arguments[0],
                "group.id", arguments[2],
                "isolation.level", "read_committed",
                "enable.auto.commit", "false",
                "auto.offset.reset", "earliest",
                "max.poll.records", "5");
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(arguments[1]));
            while (true) {
                ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
                if (commitsFirst) {
                    consumer.commitSync();
                }
                for (ConsumerRecord<String, String> record : records) {
                    if (written.add(record.value())) {
                        if (marksFirst) {
                            Files.writeString(seen, record.value() + "\n", StandardOpenOption.APPEND);
                            Thread.sleep(WORK_MS);
                        }
                        Files.writeString(file, record.value() + "\n", StandardOpenOption.APPEND);
                    }
                }
                if (!commitsFirst && !records.isEmpty()) {
                    consumer.commitSync();
                }
            }
        }
    }
}
