// Uses the schema registry with Confluent's own client and serdes.
const assert = require('node:assert');
const { after, before, test } = require('node:test');
const { create, createFileRegistry, createMutableRegistry, fromBinary } = require('@bufbuild/protobuf');
const { FileDescriptorProtoSchema } = require('@bufbuild/protobuf/wkt');
const confluent = require('@confluentinc/schemaregistry');
const { startCluster } = require('./cluster');

const { VALUE } = confluent.SerdeType;
const AMOUNT = { name: 'amount', type: 'int' };

let cluster;

// Each client has its own cache, so a new one has to ask the registry.
const client = () => new confluent.SchemaRegistryClient({ baseURLs: [cluster.schemaRegistryUrl] });
const avro = (name, ...fields) => ({ schemaType: 'AVRO', schema: JSON.stringify({ type: 'record', name, fields }) });

// cluster.js does not publish the port of a registry in a container.
if (!process.env.TIDEMARK_IMAGE) {
  before(async () => {
    cluster = await startCluster('--schema-registry', '0');
  });

  after(() => cluster.stop());

  test('Avro with a reference is read by its id', async () => {
    await client().register('price', avro('Price', AMOUNT));
    const references = [{ name: 'Price', subject: 'price', version: 1 }];
    await client().register('orders-value', { ...avro('Order', { name: 'price', type: 'Price' }), references });

    const serializer = new confluent.AvroSerializer(client(), VALUE, { useLatestVersion: true });
    const bytes = await serializer.serialize('orders', { price: { amount: 30 } });

    const order = await new confluent.AvroDeserializer(client(), VALUE, {}).deserialize('orders', bytes);
    assert.strictEqual(order.price.amount, 30);
  });

  test('JSON is read by the GUID in a header', async () => {
    const headers = {};
    const settings = { autoRegisterSchemas: true, schemaIdSerializer: confluent.HeaderSchemaIdSerializer };
    const bytes = await new confluent.JsonSerializer(client(), VALUE, settings).serialize('bills', { sum: 3 }, headers);

    const deserializer = new confluent.JsonDeserializer(client(), VALUE, { validate: true });
    assert.strictEqual(headers.__value_schema_id.length, 17);
    assert.deepStrictEqual(await deserializer.deserialize('bills', bytes, headers), { sum: 3 });
  });

  test('two Protobuf messages of one file share an id and differ by their index', async () => {
    const schema = 'syntax = "proto3"; message A { int32 n = 1; } message B { int32 n = 1; map<string, A> all = 2; }';
    await client().register('file', { schemaType: 'PROTOBUF', schema });
    const serialized = await client().getLatestSchemaMetadata('file', 'serialized');
    const file = fromBinary(FileDescriptorProtoSchema, Buffer.from(serialized.schema, 'base64'));
    const registry = createMutableRegistry(createFileRegistry(file, () => undefined));
    const serializer = new confluent.ProtobufSerializer(client(), VALUE, { autoRegisterSchemas: true, registry });

    const a = await serializer.serialize('a', create(registry.getMessage('A'), { n: 1 }));
    const b = await serializer.serialize('b', create(registry.getMessage('B'), { all: { x: { n: 2 } } }));

    assert.strictEqual(a.readInt32BE(1), b.readInt32BE(1));
    assert.deepStrictEqual([a[5], b[5], b[6]], [0, 2, 2]);
    const deserializer = new confluent.ProtobufDeserializer(client(), VALUE, {});
    assert.strictEqual((await deserializer.deserialize('a', a)).$typeName, 'A');
    assert.strictEqual((await deserializer.deserialize('b', b)).all.x.n, 2);
  });

  test('levels and deletions have their error codes', async () => {
    await client().register('refunds', avro('Refund'));
    const changed = avro('Refund', AMOUNT);

    assert.strictEqual(await client().testSubjectCompatibility('refunds', changed), false);
    await assert.rejects(client().register('refunds', changed), { status: 409, errorCode: 40901 });
    await client().updateCompatibility('refunds', 'FORWARD');
    await client().register('refunds', changed);
    assert.strictEqual(await client().getVersion('refunds', changed), 2);
    await assert.rejects(client().deleteSubject('refunds', true), { errorCode: 40405 });
    assert.deepStrictEqual(await client().deleteSubject('refunds'), [1, 2]);
  });
}
