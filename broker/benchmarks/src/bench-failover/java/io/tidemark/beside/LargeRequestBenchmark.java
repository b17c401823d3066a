package io.tidemark.beside;

import io.tidemark.broker.protocol.ApiKey;
import io.tidemark.broker.protocol.BufferRecords;
import io.tidemark.broker.protocol.message.MetadataRequest;
import io.tidemark.broker.protocol.message.ProduceRequest;
import io.tidemark.broker.protocol.message.ProduceResponse;
import io.tidemark.broker.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Sends one Produce request of 200 MiB to a broker of Tidemark and to one of Apache Kafka, each in a process of its own
 * with the same settings. Measures the time until the response, and the longest wait of another client meanwhile.
 * Arguments: the number of requests to each broker, and the version of Apache Kafka.
 */
final class LargeRequestBenchmark {
    private static final int REQUEST_BYTES = 200 * 1024 * 1024;
    private static final int VALUE_BYTES = 1024 * 1024;
    private static final String LIMIT_BYTES = "250000000";
    private static final int PRODUCE = 9;
    private static final int METADATA = 12;

    private LargeRequestBenchmark() {}

    /** @param waitedMs the longest wait of another client while the request was sent and handled */
    private record Round(double tookMs, double waitedMs) {}

    private interface Server {
        ServerProcess start(DataFolder folder) throws Exception;
    }

    public static void main(String[] args) throws Exception {
        int requests = Integer.parseInt(args[0]);
        // Apache Kafka cannot handle several such requests with the heap of other tests.
        System.setProperty("io.tidemark.server.options", "-Xmx2g -XX:TieredStopAtLevel=1");
        List<Round> ours = measure(requests, DataFolder::serveByOurs);
        List<Round> theirs = measure(requests, folder -> {
            folder.formatByKafka();
            return folder.serveByKafka();
        });
        System.out.printf(
                "One Produce request of 200 MiB; Java %s, %d cores; ms%n",
                System.getProperty("java.version"), Runtime.getRuntime().availableProcessors());
        print("tidemark", ours);
        print("Apache Kafka " + args[1], theirs);
        System.exit(0);
    }

    private static List<Round> measure(int requests, Server server) throws Exception {
        Path parent = Files.createTempDirectory("large-request-");
        List<String> limits = List.of("socket.request.max.bytes=" + LIMIT_BYTES, "message.max.bytes=" + LIMIT_BYTES);
        try (DataFolder folder = new DataFolder(parent, true, limits);
                ServerProcess process = server.start(folder)) {
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", folder.bootstrapServers()))) {
                admin.createTopics(List.of(new NewTopic("large", 1, (short) 1)))
                        .all()
                        .get();
            }
            List<Round> rounds = new ArrayList<>();
            // The first round is a warm-up.
            for (int round = 0; round <= requests; round++) {
                Round measured = send(folder.bootstrapServers());
                if (round > 0) {
                    rounds.add(measured);
                }
            }
            return rounds;
        } finally {
            delete(parent);
        }
    }

    private static Round send(String address) throws Exception {
        ProduceRequest request = request();
        AtomicBoolean isDone = new AtomicBoolean();
        CompletableFuture<Double> longestWaitMs = CompletableFuture.supplyAsync(() -> longestWaitMs(address, isDone));
        try (RawConnection connection = new RawConnection(address)) {
            long startNanos = System.nanoTime();
            ProduceResponse response = (ProduceResponse) connection.ask(ApiKey.PRODUCE, PRODUCE, request);
            double tookMs = (System.nanoTime() - startNanos) / 1e6;
            short error =
                    response.responses().get(0).partitionResponses().get(0).errorCode();
            if (error != 0) {
                throw new IllegalStateException("The request was refused with error code " + error);
            }
            isDone.set(true);
            return new Round(tookMs, longestWaitMs.get());
        } finally {
            isDone.set(true);
        }
    }

    /** Requests metadata again and again until the large request is answered. */
    private static double longestWaitMs(String address, AtomicBoolean isDone) {
        double longestMs = 0;
        try (RawConnection connection = new RawConnection(address)) {
            while (!isDone.get()) {
                long startNanos = System.nanoTime();
                connection.ask(ApiKey.METADATA, METADATA, new MetadataRequest().setTopics(List.of()));
                longestMs = Math.max(longestMs, (System.nanoTime() - startNanos) / 1e6);
                Thread.sleep(2);
            }
            return longestMs;
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("The other client was not served", e);
        }
    }

    private static ProduceRequest request() {
        RecordBatchBuilder batch = new RecordBatchBuilder();
        long nowMs = System.currentTimeMillis();
        byte[] value = new byte[VALUE_BYTES];
        for (int bytes = 0; bytes < REQUEST_BYTES; bytes += VALUE_BYTES) {
            batch.add(nowMs, null, value);
        }
        ProduceRequest.TopicProduceData topic = new ProduceRequest.TopicProduceData().setName("large");
        topic.partitionData()
                .add(new ProduceRequest.PartitionProduceData()
                        .setIndex(0)
                        .setRecords(new BufferRecords(batch.build())));
        ProduceRequest request = new ProduceRequest().setAcks((short) 1).setTimeoutMs(30_000);
        request.topicData().add(topic);
        return request;
    }

    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    private static void print(String contender, List<Round> rounds) {
        System.out.printf(
                "%-24s n %d  response %s  longest wait of another client %s%n",
                contender,
                rounds.size(),
                figures(rounds.stream().mapToDouble(Round::tookMs).toArray()),
                figures(rounds.stream().mapToDouble(Round::waitedMs).toArray()));
    }

    private static String figures(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        double median = (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
        return String.format("%.0f (%.0f to %.0f)", median, sorted[0], sorted[sorted.length - 1]);
    }
}
