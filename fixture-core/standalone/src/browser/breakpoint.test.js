// The tests run in order, on the page of one JUnit test with page = true, while that test changes its cluster.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkLook, launch } from './browser.js';
import { printedBy, userOf } from './live.js';

// .ci/pages writes the file class-path.
const TARGET = fileURLToPath(new URL('../../../../fixture-junit5/target/', import.meta.url));
const classPath = [`${TARGET}test-classes`, `${TARGET}classes`, readFileSync(`${TARGET}class-path`, 'utf8').trim()];
const folder = mkdtempSync(join(tmpdir(), 'tidemark-page-'));
const jvm = spawn('java', [`-Djava.io.tmpdir=${folder}`, '-XX:TieredStopAtLevel=1', '-Xmx256m', '-XX:+ExitOnOutOfMemoryError',
  '-cp', classPath.join(delimiter), 'io.tidemark.junit5.PageAtBreakpoint'], { cwd: folder, stdio: ['pipe', 'pipe', 'inherit'] });
const printed = printedBy(jvm);
const browser = await launch();
const page = await browser.newPage();
const { button, see, awaitDone, press, seeTransactionButtons } = userOf(page);
const errors = [];
page.setDefaultTimeout(45_000);
page.on('pageerror', (error) => errors.push(error));
await page.goto(await printed('page.url'));

after(async () => {
  jvm.kill('SIGKILL');
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
});

async function run(...commands) {
  for (const command of commands) {
    jvm.stdin.write(`${command}\n`);
    await printed('done');
  }
}

async function checkStill(name) {
  await page.getByLabel('Keep updating').uncheck();
  await checkLook(page, name);
  await page.getByLabel('Keep updating').check();
}

test('the partition stays chosen, marked and in sight when a topic is created before it', async () => {
  await run('create orders 1');
  await see('#records', 'Records of orders-0');
  await run('create audit 8');
  await see('option', 'audit-7');
  await press('Write a record');

  await see('#records', /Records of orders-0.*record 1all consumers/s);
  assert.match(await page.locator('tr.chosen').first().textContent(), /^orders-0/);
  const row = await page.locator('tr.chosen').last().boundingBox();
  const frame = await page.locator('#partitions .scroll').boundingBox();
  assert.ok(row.y > frame.y && row.y + row.height <= frame.y + frame.height + 1, 'the table is scrolled to it');
  await page.reload();
  await see('#records', 'Records of orders-0');
});

test('no other partition takes the place of a deleted one', async () => {
  await page.getByLabel('Show and write to').selectOption('audit-3');
  await see('#records', 'Records of audit-3');
  await run('delete audit');

  await see('#controls div', /audit-3.*no longer exists/);
  await button('Write a record', false).waitFor();
  await seeTransactionButtons();
  await page.getByLabel('Show and write to').selectOption('orders-0');
  await button('Write a record').waitFor();
});

test('a hidden secret is marked, and the word of an application is not', async () => {
  await run('write orders {"password":"hunter2-xyz","visibility":"hidden"}');

  await see('#records td', '{"password":"secret hidden","visibility":"hidden"}');
  assert.deepEqual(await page.locator('#records td mark').allTextContents(), ['secret hidden']);
  assert.doesNotMatch(await page.content(), /hunter2/);
});

test('a group shows its lag', async () => {
  await run('commit orders 0');
  await see('#groups tr', /^orders-002$/);
  await run('commit orders 1');
  await see('#groups tr', /^orders-011$/);
});

test('the faults of the test are shown, and can be ended', async () => {
  await run('stall 3', 'isolate 2');

  await see('#controls li', 'stallReplication(3)');
  await button('End cut: broker 2').waitFor();
  assert.equal(await page.getByText('End cut').count(), 1);
  await press('End cut: broker 2');
  await press('End stall: broker 3');
  await press('Heal nodes and links');
  assert.equal(await page.locator('#controls li').count(), 0);
});

test('a transaction that the test has ended can only be opened again', async () => {
  await press('Open a transaction');
  await seeTransactionButtons('Commit', 'Abort');
  await run('fence live-page');
  await seeTransactionButtons('Open a transaction');
});

test('a commit beside a stalled broker says what it waits for, and is done when that has left the ISR', async () => {
  await press('Open a transaction');
  const coordinator = Number(await page.locator('#transactions td', { hasText: 'broker' }).textContent()
    .then((text) => text.slice('broker '.length)));
  const follower = coordinator % 3 + 1;
  await run(`stall ${follower}`);
  await button('Commit').click();

  await see('#status', `Commit – waiting for broker ${follower} to copy __transaction_state-`);
  await see('#controls li', 'Its next state is written');
  await seeTransactionButtons();
  await checkStill('live-commit');
  await awaitDone('Commit', 120_000);
  await press('Heal nodes and links');
  await see('#transactions', 'CompleteCommit');
  await seeTransactionButtons('Open a transaction');
});

test('a double click on Kill does not start the broker again', async () => {
  const kill = await button('Kill: broker 1').elementHandle();
  await kill.hover();
  await page.mouse.down();
  await page.mouse.up();
  await awaitDone('Kill: broker 1');
  assert.equal(await kill.textContent(), 'Start');
  await kill.hover();
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });

  assert.equal(await page.locator('#status').textContent(), 'Kill: broker 1 – done');
  await see('#others', 'Start: broker 1 – click ignored: it was the second of a double click');
});

test('groups and transactions are not called absent while their coordinators are down', async () => {
  await press('Kill: broker 2');
  await press('Kill: broker 3');

  await see('#groups', 'Groups may be missing: the coordinator is down');
  await see('#transactions', 'Transactions may be missing: the coordinator is down');
  assert.equal(await page.locator('#groups, #transactions').getByText('None.').count(), 0);
  await seeTransactionButtons();
  await press('Heal nodes and links');
  await see('#groups', 'billing');
});

test('after a reset, the transaction is no longer open', async () => {
  await press('Open a transaction');
  await run('reset', 'create orders 1');

  await seeTransactionButtons('Open a transaction');
  await press('Open a transaction');
  await press('Abort');
});

test('a compressed log that is larger than the heap shows its newest records', async () => {
  await run('flood orders 3000');

  await see('#records tr', /^3001.*xxx/);
  assert.equal(await page.locator('#records td:first-child').count(), 20);
});

test('the test continues and passes', async () => {
  jvm.stdin.end();
  const [status] = await once(jvm, 'exit');

  assert.equal(status, 0);
  assert.deepEqual(errors, []);
});
