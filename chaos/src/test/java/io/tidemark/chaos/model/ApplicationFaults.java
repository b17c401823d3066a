package io.tidemark.chaos.model;

import static io.tidemark.chaos.model.Topics.INPUT;

import io.tidemark.Cluster;
import io.tidemark.assertions.PartitionAssert;
import io.tidemark.chaos.model.Design.Reading;
import io.tidemark.chaos.model.ModelRecords.Written;
import io.tidemark.state.NodeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Faults that meet applications at any step of their work. Each one ends with a healthy cluster. */
final class ApplicationFaults {
    private ApplicationFaults() {}

    static void pauseBroker(Trial trial) {
        int id = trial.pick(trial.model.brokers());
        // A paused broker cannot tell what it leads.
        noteLeaders(trial, id);
        trial.chaos("pause(" + id + ")", chaos -> chaos.pause(id));
        NodeCalls.down(trial, id, NodeState.PAUSED);
        trial.model.isDisturbed = true;
        trial.check();
        recover(trial, List.of(id));
    }

    static void killBroker(Trial trial) {
        int id = trial.pick(trial.model.brokers());
        noteLeaders(trial, id);
        trial.applications.all().forEach(Application::disturb);
        NodeCalls.kill(trial, id);
        trial.check();
        if (trial.shape.brokers() > 1 && !trial.shape.has(Shape.Option.ONE_REPLICA)) {
            InputCalls.write(trial, INPUT, 0);
            Claims claims = new Claims(trial);
            claims.partition(INPUT, 0).fails("hasIdenticalReplicas()", PartitionAssert::hasIdenticalReplicas);
            claims.check();
            trial.check();
        }
        recover(trial, List.of(id));
    }

    /** Also waits for the markers of transactions, which would otherwise be reasons that the model does not know. */
    private static void noteLeaders(Trial trial, int brokerId) {
        Topics.ALL.forEach(topic -> trial.cluster.topic(topic).awaitSettled(Wire.PATIENCE));
        trial.applications
                .all()
                .forEach(each -> trial.cluster.group(each.groupId()).snapshotIfPresent());
        trial.cluster.partitions().stream()
                .filter(partition -> partition.leader().orElse(Model.NO_NODE) == brokerId)
                .forEach(partition -> trial.applications.ledByLostBroker.add(partition.name()));
    }

    private static void recover(Trial trial, List<Integer> ids) {
        ids.forEach(id -> NodeCalls.bringBack(trial, id));
        HealCalls.awaitHealthy(trial);
        trial.model.recover();
        trial.applications.ledByLostBroker.clear();
    }

    /** Removes a member from its group, and most often lets another instance do its work meanwhile. */
    static void removeMember(Trial trial) {
        trial.withOne(
                trial.applications.all().stream()
                        .filter(Application::isSurelyMember)
                        .toList(),
                application -> {
                    Instance slow = application.current;
                    if (!slow.isAtWork()) {
                        InputCalls.write(trial);
                        trial.call(slow.name + ".poll()", slow::poll);
                    }
                    String group = application.groupId();
                    application.disturb();
                    boolean isReplaced = trial.below(4) > 0;
                    trial.chaos(
                            "group('%s').expireMember(%s.consumerId)".formatted(group, slow.name),
                            chaos -> chaos.group(group).expireMember(slow.consumerId));
                    if (application.design.reading() == Reading.SHARE) {
                        trial.chaos(
                                "group('" + group + "').expireLocks()",
                                chaos -> chaos.group(group).expireLocks());
                        // The expiry of the member may have released them.
                        trial.chaos("maybe()", chaos -> chaos.maybe());
                    }
                    if (isReplaced) {
                        trial.check();
                        ApplicationCalls.finishRecords(trial, ApplicationCalls.startInstance(trial, application));
                    }
                });
    }

    static void createInputAgain(Trial trial) {
        InputCalls.endTransactions(trial);
        int lost = trial.applications.topics.log(INPUT).of(0).size();
        trial.call("Wire.deleteTopic(cluster, '" + INPUT + "')", () -> Wire.deleteTopic(trial.cluster, INPUT));
        for (Application reader : readersOfInput(trial)) {
            reader.instances().forEach(instance -> instance.knowsDeletedTopic = true);
            reader.committed.keySet().removeIf(partition -> partition.topic().equals(INPUT));
            Wire.until(
                    "the end of the offsets of the deleted topic",
                    () -> trial.cluster
                            .group(reader.groupId())
                            .snapshotIfPresent()
                            .filter(group -> !group.committed().isEmpty())
                            .isEmpty());
        }
        trial.call("topics.create('" + INPUT + "')", () -> trial.applications.topics.create(INPUT));
        trial.applications.lastLoss = Trap.TOPIC_CREATED_AGAIN;
        replaceInput(trial, 0, lost);
    }

    /** Lets all replicas lose their newest records, as a power loss can. */
    static void truncateInput(Trial trial) {
        int partition = trial.below(trial.shape.partitions());
        ModelRecords log = trial.applications.topics.log(INPUT);
        List<Written> all = log.of(partition);
        int count = Math.min(all.size(), 1 + trial.below(2));
        List<Written> lost = all.subList(all.size() - count, all.size());
        if (lost.isEmpty() || all.stream().anyMatch(written -> written.transaction() != null)) {
            return;
        }
        List<Integer> replicas = trial.cluster.partition(INPUT, partition).isr();
        trial.applications.all().forEach(Application::disturb);
        replicas.forEach(id -> NodeCalls.kill(trial, id));
        long endOffset = lost.get(0).offset();
        replicas.forEach(id -> trial.call(
                "ApplicationFaults.truncate(cluster, %s, %s, %s)".formatted(id, partition, endOffset),
                () -> truncate(trial.cluster, id, partition, endOffset)));
        log.acknowledged.removeAll(lost);
        recover(trial, replicas);
        trial.applications.lastLoss = Trap.TRUNCATED_LOG;
        replaceInput(trial, partition, count);
    }

    static void truncate(Cluster cluster, int brokerId, int partition, long endOffset) {
        Path file = cluster.broker(brokerId)
                .logDirectory()
                .resolve(INPUT + "-" + partition)
                .resolve("00000000000000000000.log");
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            // A batch begins with its base offset, and the number of the bytes after these two fields.
            ByteBuffer batches = ByteBuffer.wrap(Files.readAllBytes(file));
            int position = 0;
            while (batches.getLong(position) < endOffset) {
                position += Long.BYTES + Integer.BYTES + batches.getInt(position + Long.BYTES);
            }
            channel.truncate(position);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Often gives new records the offsets of the lost ones, and lets the readers commit their old positions. */
    private static void replaceInput(Trial trial, int partition, int lost) {
        readersOfInput(trial).forEach(Application::disturb);
        List<Runnable> steps = List.of(() -> ApplicationCalls.commitAgain(trial), () -> {
            for (int count = trial.below(3) > 0 ? lost : trial.below(lost + 2); count > 0; count--) {
                InputCalls.write(trial, INPUT, partition);
            }
        });
        for (Runnable step : trial.shuffled(steps)) {
            if (trial.below(4) > 0) {
                trial.check();
                step.run();
            }
        }
    }

    private static List<Application> readersOfInput(Trial trial) {
        return trial.applications.all().stream()
                .filter(each -> each.reads(INPUT))
                .toList();
    }
}
