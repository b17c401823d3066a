package io.tidemark.chaos.generated;

import io.tidemark.Cluster;
import io.tidemark.chaos.exactlyonce.ExactlyOnce;
import io.tidemark.chaos.exactlyonce.ExactlyOnceVerdict;
import io.tidemark.chaos.exactlyonce.StrictRun;
import io.tidemark.requests.ClientFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One strict verdict on a generated application, with a cluster of its own and real clients. */
final class RealRun implements Truth, AutoCloseable {
    private static final String UNDECODED = "undecoded values in ";
    private static final Pattern LINE = Pattern.compile("\\.allowing\\(\"([^\"]*)\"\\)");

    private final Cluster cluster;
    private final RealDatabase database;
    private final RealServices services;
    private final Encoding encoding;

    /** A query of the oracle on the thread of an instance would raise a question, which lets no harm pass whatever the judge sees. */
    private final ScheduledThreadPoolExecutor queries = new ScheduledThreadPoolExecutor(1);

    private RealRun(Cluster cluster, RealDatabase database, RealServices services, Encoding encoding) {
        this.encoding = encoding;
        this.cluster = cluster;
        this.database = database;
        this.services = services;
        queries.prestartCoreThread();
    }

    @Override
    public void close() {
        queries.shutdown();
    }

    static Judgement verify(DatabaseServer server, Design design, Application form, Set<String> allowed)
            throws Exception {
        var builder = Cluster.builder().brokers(1).topic(Naming.INPUT, topic -> topic.partitions(2));
        Stream.of(form.names().topic(), form.rejections(), Naming.RELAYED).forEach(builder::topic);
        try (Cluster cluster = builder.start();
                RealDatabase database = server.direct();
                RealServices services = new RealServices(form);
                RealRun run =
                        new RealRun(cluster, database, services, form.around().encoding())) {
            database.create(Table.allOf(form).values());
            if (form.extra() == Application.Extra.TRIGGER) {
                ((SqlDatabase) database)
                        .createTrigger(
                                Table.allOf(form).get(form.target()),
                                Table.allOf(form).get(Naming.POINTS));
            }
            return run.judge(server, design, form, allowed);
        }
    }

    private Judgement judge(DatabaseServer server, Design design, Application form, Set<String> allowed)
            throws Exception {
        Oracle oracle = new Oracle(form, this);
        Queue<RuntimeException> errors = new LinkedBlockingQueue<>();
        ExactlyOnce test = ExactlyOnce.on(cluster);
        if (form.work() == Application.Work.SETTLE) {
            test.beforeEachInput(number -> {
                // The oracle reads on the same connection.
                synchronized (oracle) {
                    database.write(form.stateFor(number));
                }
            });
        }
        if (form.extra() == Application.Extra.READ_ARCHIVE) {
            test.reading(Naming.ARCHIVE, this::archived);
        }
        if (form.flush() == Application.Flush.WINDOW) {
            test.closingWindows(Duration.ofMillis(form.flush().periodMs));
        }
        Set<String> waived = new TreeSet<>(allowed);
        if (encoding != Encoding.JSON) {
            // A user thinks of the main topics, and adds a decoder for another one when the verdict asks for it.
            test.decoding(Naming.INPUT, encoding::toJson).decoding(form.names().topic(), encoding::toJson);
            for (String topic : List.of(form.rejections(), Naming.RELAYED)) {
                if (waived.remove(UNDECODED + topic)) {
                    test.decoding(topic, encoding::toJson);
                }
            }
        }
        ExactlyOnceVerdict verdict = StrictRun.of(test.from(Naming.INPUT)
                .group("booking")
                .seed(design.seed())
                .records(0)
                .withoutAbortedInput()
                .inputRecord(number -> new ProducerRecord<>(
                        Naming.INPUT,
                        form.order(number).customer(),
                        encoding.encode(form.order(number).row())))
                .only(design.faults().toArray(ClientFault[]::new))
                .atLeastOnceIn(form.repeatableTopics().toArray(String[]::new))
                .allowing(waived.toArray(String[]::new))
                .pipeline(
                        1,
                        instance -> new RealInstance(
                                form,
                                () -> new RealBackend(instance, server, services, form.around()),
                                oracle.witness(),
                                errors)));
        if (!errors.isEmpty()) {
            throw new IllegalStateException("The application has ended by itself: " + errors, errors.peek());
        }
        Set<String> lines = new TreeSet<>();
        verdict.questions().forEach(question -> lines.add(question.difference()));
        verdict.findings().stream()
                .flatMap(finding -> finding.evidence().stream())
                .flatMap(line -> LINE.matcher(line).results())
                .forEach(line -> lines.add(line.group(1)));
        boolean hasTriedAll = verdict.findings().isEmpty()
                && !verdict.report().contains("no fault was tried")
                && lines.stream().noneMatch(line -> line.startsWith(UNDECODED));

        return new Judgement(
                verdict.conclusion(),
                lines,
                hasTriedAll,
                "on " + server.product + ", " + verdict.report(),
                oracle.harm(Judgement.passes(verdict.conclusion())));
    }

    @Override
    public List<Order> orders() {
        List<Order> orders = new ArrayList<>();
        cluster.topic(Naming.INPUT)
                .forEachRecord(
                        true,
                        (record, partition) -> orders.add(Order.of(
                                encoding.decode(record.value()),
                                new Order.Origin(partition, record.offset(), record.timestampMs()))));
        return orders;
    }

    @Override
    public List<Map<String, String>> rows(Table table) {
        return CompletableFuture.supplyAsync(() -> database.rows(table), queries)
                .join();
    }

    @Override
    public long oldRows(Table table) {
        return CompletableFuture.supplyAsync(() -> database.oldRows(table), queries)
                .join();
    }

    @Override
    public List<Map<String, String>> messages(String topic) {
        return cluster.topic(topic).readCommittedRecords().stream()
                .map(record -> encoding.decode(record.value()))
                .toList();
    }

    @Override
    public List<Map<String, String>> charges() {
        return services.charges.made();
    }

    @Override
    public List<String> archived() {
        return services.archived.texts();
    }
}
