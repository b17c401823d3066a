package io.tidemark.chaos.internal.numbered;

import io.tidemark.Cluster;
import io.tidemark.chaos.internal.engine.content.RecordDecoding;
import io.tidemark.chaos.internal.engine.instances.Instances;
import io.tidemark.chaos.internal.engine.instances.SourceCalls;
import io.tidemark.chaos.internal.engine.plan.FaultSelection;
import io.tidemark.chaos.internal.engine.result.Policy;
import io.tidemark.chaos.internal.engine.run.DatabaseLogins;
import io.tidemark.chaos.internal.engine.run.Program;
import io.tidemark.chaos.internal.numbered.described.Observation.Content;
import io.tidemark.chaos.internal.numbered.described.OutputFormat;
import io.tidemark.chaos.internal.numbered.described.Promise;
import io.tidemark.chaos.internal.numbered.twins.Allowances;
import io.tidemark.chaos.internal.numbered.twins.Rounds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * What a test of numbered input asks for. Immutable.
 *
 * @param chain the topics between the applications of a chain
 * @param effects null if the outputs are described
 * @param isTransactional false if the report is not to point out steps outside of a transaction
 * @param inputRecords returns the records for a number; null for the number as text
 * @param preparation writes the state that an input needs; null for none
 */
public record Description(
        Cluster cluster,
        List<String> inputs,
        List<String> chain,
        List<Description.Target> outputs,
        Description.@Nullable Effects effects,
        String group,
        int records,
        int keys,
        boolean hasAbortedInput,
        boolean isTransactional,
        boolean hasScript,
        @Nullable InputRecords inputRecords,
        @Nullable LongConsumer preparation,
        SourceCalls.@Nullable Source source,
        FaultSelection selection,
        Instances.Setup setup,
        List<Description.Stage> stages,
        Policy policy) {
    /** One application of a chain. */
    public record Stage(int instances, Program.Factory factory) {}

    /** The settings of a test that does not describe its outputs. */
    public record Effects(
            Rounds rounds,
            Allowances allowances,
            DatabaseLogins logins,
            Map<String, Callable<? extends Iterable<?>>> readers,
            Map<String, RecordDecoding.Decoder> decoders,
            @Nullable Duration windowStep) {}

    /** Makes the input. */
    @FunctionalInterface
    public interface InputRecords {
        /** @param running returns an instance that is running */
        List<ProducerRecord<byte[], byte[]>> of(long number, Supplier<Program> running);

        /** Says which fields it varies, once it has made a record; nothing if the test has chosen them. */
        default Optional<String> describe() {
            return Optional.empty();
        }
    }

    /**
     * One output: some topics, or a sink.
     *
     * @param isImplied true for topics that the test names beside a sink, without a promise of their own
     */
    public record Target(
            String name,
            List<String> topics,
            @Nullable Supplier<List<Content>> sink,
            OutputFormat format,
            Promise promise,
            boolean isImplied) {}

    public List<String> outputTopics() {
        return outputs.stream()
                .flatMap(output -> output.topics().stream())
                .distinct()
                .toList();
    }

    /** Returns the topics between the applications of a chain, and then those of the output. */
    List<String> writtenTopics() {
        return Stream.concat(chain.stream(), outputTopics().stream()).toList();
    }

    long seed() {
        return setup.seed();
    }

    Duration patience() {
        return setup.patience();
    }
}
