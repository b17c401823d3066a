// Injects faults of followers, transactions and connections, for kcat, which uses librdkafka.
const assert = require('node:assert');
const { spawn, spawnSync } = require('node:child_process');
const { once } = require('node:events');
const readline = require('node:readline');
const { after, afterEach, before, describe, test } = require('node:test');
const { startCluster } = require('./cluster');

const hasKcat = spawnSync('kcat', ['-V']).status === 0;

describe('librdkafka', { skip: !process.env.CI && !hasKcat && 'kcat is not installed' }, () => {
  let cluster;

  before(async () => {
    cluster = await startCluster('--brokers', '3', '--topic', 'orders:1:3');
  });

  // The reset also fails the test if one of its faults was never triggered.
  afterEach(() => cluster.send('POST', '/reset'));

  after(() => cluster.stop());

  test('an order that times out behind a stalled follower is still written', async () => {
    const { followers } = await cluster.send('GET', '/partitions/orders/0');
    const stall = await cluster.send('POST', '/faults', `stallReplication ${followers[0]}`);

    assert.throws(() => write('order-1', 'acks=all', 'request.timeout.ms=500', 'retries=0'), /timed out/i);
    assert.strictEqual(readAll(), '');

    await cluster.send('POST', `/faults/${stall.id}/heal`);
    assert.strictEqual(readAll(), 'order-1\n');
  });

  test('a committed transaction is hidden while it hangs', async () => {
    for (const broker of [1, 2, 3]) {
      await cluster.send('POST', '/faults', `holdMarkers ${broker}`);
    }

    write('order-1', 'transactional.id=shop');
    assert.strictEqual(readAll('isolation.level=read_uncommitted'), 'order-1\n');
    assert.strictEqual(readAll('isolation.level=read_committed'), '');

    await cluster.send('POST', '/heal');
    assert.strictEqual(readAll('isolation.level=read_committed'), 'order-1\n');
  });

  test('a consumer with a short socket timeout replaces a forgotten connection', { timeout: 50_000 }, async (t) => {
    // With the default socket.timeout.ms, the consumer would get no record for a minute.
    const consumer = spawn('kcat', options(['-C', '-u', '-q', '-E'], ['client.id=billing', 'socket.timeout.ms=2000']));
    t.after(() => consumer.kill('SIGKILL') && once(consumer, 'exit'));
    const lines = readline.createInterface({ input: consumer.stdout })[Symbol.asyncIterator]();
    write('order-1');
    assert.strictEqual((await lines.next()).value, 'order-1');

    const forget = await cluster.send('POST', '/faults', 'forgetConnections client=billing');
    write('order-2');

    assert.strictEqual((await lines.next()).value, 'order-2');
    assert.ok((await cluster.send('GET', `/faults/${forget.id}`)).triggerCount > 0);
  });

  function write(value, ...settings) {
    run(options(['-P'], settings), value);
  }

  function readAll(...settings) {
    return run(options(['-C', '-e', '-q'], ['fetch.wait.max.ms=50', ...settings]));
  }

  function options(mode, settings) {
    const brokers = cluster.bootstrapServers.join(',');
    return [...mode, '-b', brokers, '-t', 'orders', ...settings.flatMap((setting) => ['-X', setting])];
  }
});

function run(options, input) {
  const { status, stdout, stderr } = spawnSync('kcat', options, { input, encoding: 'utf8', timeout: 60_000 });
  if (status !== 0) {
    throw new Error(`kcat has ended with ${status}: ${stderr}`);
  }
  return stdout;
}
