const assert = require('node:assert');
const { after, before, test } = require('node:test');
const { Kafka, logLevel } = require('kafkajs');
const { startCluster } = require('./cluster');

let cluster;

before(async () => {
  cluster = await startCluster('--brokers', '3', '--topic', 'orders:1:3', '--config', 'min.insync.replicas=2');
});

after(() => cluster.stop());

test('an acknowledged order survives the death of the leader', async () => {
  const kafka = new Kafka({ brokers: cluster.bootstrapServers, logLevel: logLevel.NOTHING });
  const producer = kafka.producer();
  await producer.connect();
  await producer.send({ topic: 'orders', acks: -1, messages: [{ value: 'order-1' }] });

  const { leader } = await cluster.send('GET', '/partitions/orders/0');
  const killed = await cluster.send('POST', `/brokers/${leader}/kill`);

  await producer.send({ topic: 'orders', acks: -1, messages: [{ value: 'order-2' }] });
  await producer.disconnect();
  // Docker accepts connections for a killed broker and closes them. A new kafkajs client then tries no other address.
  const survivors = cluster.bootstrapServers.filter((address) => address !== killed.address);
  assert.deepStrictEqual(await read(survivors, 2), ['order-1', 'order-2']);
  const partition = await cluster.send('GET', '/partitions/orders/0');
  assert.notStrictEqual(partition.leader, leader);
  assert.strictEqual(partition.highWatermark, 2);
});

async function read(brokers, count) {
  const consumer = new Kafka({ brokers, logLevel: logLevel.NOTHING }).consumer({ groupId: 'billing' });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  const values = [];
  await new Promise((resolve, reject) => {
    consumer
      .run({
        eachMessage: async ({ message }) => {
          values.push(message.value.toString());
          if (values.length === count) {
            resolve();
          }
        },
      })
      .catch(reject);
  });
  await consumer.disconnect();
  return values;
}
