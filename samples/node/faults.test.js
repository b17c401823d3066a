// Injects faults of followers, transactions and connections, for clients of kafkajs.
const assert = require('node:assert');
const { after, afterEach, before, test } = require('node:test');
const { Kafka, logLevel } = require('kafkajs');
const { startCluster } = require('./cluster');

let cluster;

before(async () => {
  cluster = await startCluster('--brokers', '3', '--topic', 'orders:1:3');
});

// The reset also fails the test if one of its faults was never triggered.
afterEach(() => cluster.send('POST', '/reset'));

after(() => cluster.stop());

test('an order that times out behind a stalled follower is still written', async () => {
  const producer = kafka().producer({ retry: { retries: 0 } });
  await producer.connect();
  const { followers } = await cluster.send('GET', '/partitions/orders/0');
  // stallReplication would also stall __consumer_offsets, so that no consumer could join its group.
  const stall = await cluster.send('POST', '/faults', `stallPartition ${followers[0]} orders 0`);

  const sent = producer.send({ topic: 'orders', acks: -1, timeout: 500, messages: [{ value: 'order-1' }] });
  await assert.rejects(sent, /timed out/).finally(() => producer.disconnect());
  assert.deepStrictEqual(await readAll(), []);

  await cluster.send('POST', `/faults/${stall.id}/heal`);
  assert.deepStrictEqual(await readAll(), ['order-1']);
});

test('a committed transaction is hidden while it hangs', async () => {
  const producer = kafka().producer({ transactionalId: 'shop', idempotent: true, maxInFlightRequests: 1 });
  await producer.connect();
  for (const broker of [1, 2, 3]) {
    await cluster.send('POST', '/faults', `holdMarkers ${broker}`);
  }

  const transaction = await producer.transaction();
  await transaction.send({ topic: 'orders', messages: [{ value: 'order-1' }] });
  await transaction.commit();
  await producer.disconnect();
  const { highWatermark, lastStableOffset } = await cluster.send('GET', '/partitions/orders/0');
  assert.deepStrictEqual({ highWatermark, lastStableOffset }, { highWatermark: 1, lastStableOffset: 0 });
  assert.deepStrictEqual(await readAll(), []);

  await cluster.send('POST', '/heal');
  assert.deepStrictEqual(await readAll(), ['order-1']);
});

test('a producer whose connections are forgotten must connect again', async (t) => {
  const producer = kafka({ requestTimeout: 2000 }).producer({ retry: { retries: 1 } });
  t.after(() => producer.disconnect());
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'order-1' }] });
  const forget = await cluster.send('POST', '/faults', 'forgetConnections client=shop');

  // kafkajs keeps a connection on which a request has timed out, so its retries are lost too.
  await assert.rejects(producer.send({ topic: 'orders', messages: [{ value: 'lost' }] }), /timed out/);
  await producer.disconnect();
  await producer.connect();
  await producer.send({ topic: 'orders', messages: [{ value: 'order-2' }] });

  assert.deepStrictEqual(await readAll(), ['order-1', 'order-2']);
  assert.ok((await cluster.send('GET', `/faults/${forget.id}`)).triggerCount > 0);
});

function kafka(settings) {
  return new Kafka({ brokers: cluster.bootstrapServers, clientId: 'shop', logLevel: logLevel.NOTHING, ...settings });
}

let readers = 0;

/** Returns what a consumer with read_committed can read now: all that it has when a fetch brings nothing more. */
async function readAll() {
  const { leader } = await cluster.send('GET', '/partitions/orders/0');
  const consumer = kafka({ clientId: 'reader' }).consumer({ groupId: `reader-${++readers}`, maxWaitTimeInMs: 50 });
  await consumer.connect();
  await consumer.subscribe({ topic: 'orders', fromBeginning: true });
  const values = [];
  let countBefore = -1;
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.FETCH_START, ({ payload }) => {
      if (Number(payload.nodeId) === leader) {
        if (values.length === countBefore) {
          resolve();
        }
        countBefore = values.length;
      }
    });
    consumer.run({ eachMessage: async ({ message }) => values.push(message.value.toString()) }).catch(reject);
  });
  await consumer.disconnect();
  return values;
}
