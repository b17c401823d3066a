package io.tidemark.broker.simulation.oracle;

import io.tidemark.broker.metadata.ConfigResource;
import io.tidemark.broker.metadata.MetadataImage;
import io.tidemark.broker.record.CompressionType;
import io.tidemark.broker.record.RecordBatch;
import io.tidemark.broker.simulation.world.ClientRecords;
import io.tidemark.broker.simulation.world.Coverage;
import io.tidemark.broker.simulation.world.Feature;
import io.tidemark.broker.simulation.world.InvariantViolation;
import io.tidemark.broker.simulation.world.World;

/** Checks that a producer's batch is stored with the codec of its topic, or else with the producer's (INV-98). */
final class CodecCheck {
    private CodecCheck() {}

    static void check(World world, MetadataImage image, PartitionModel model, RecordBatch batch) {
        if (!world.has(Feature.COMPRESSION)
                || batch.isControl()
                || model.name.topic().startsWith("__")) {
            return;
        }
        CompressionType sent = ClientRecords.codec(world, model.at(batch.baseOffset()));
        String config =
                image.configsOf(ConfigResource.topic(model.name.topic())).getOrDefault("compression.type", "producer");
        String expected = config.equals("producer") ? sent.typeName() : config.replace("uncompressed", "none");
        CompressionType stored = batch.compressionType();
        if (!batch.isValid() || !stored.typeName().equals(expected)) {
            throw new InvariantViolation("[INV-98] " + batch + " of " + model + " is stored with " + stored
                    + "; expected a valid batch with " + expected);
        }
        if (stored != CompressionType.NONE) {
            world.trace().cover(stored == sent ? Coverage.COMPRESSED_BATCH_COMMITTED : Coverage.BATCH_RECOMPRESSED);
        }
    }
}
