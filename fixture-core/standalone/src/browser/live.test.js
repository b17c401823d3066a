// The tests run in order, on one page of one tidemark.jar.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkLook, launch } from './browser.js';
import { printedBy, userOf } from './live.js';

const JAR = process.env.TIDEMARK_JAR ?? fileURLToPath(new URL('../../target/tidemark.jar', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'tidemark-page-'));
// With long sessions, only the buttons change the ISR, also on a busy machine.
const jvm = spawn('java', [`-Djava.io.tmpdir=${folder}`, '-XX:TieredStopAtLevel=1', '-jar', JAR, '--brokers', '3',
  '--page', '--stop-with-input', '--config', 'broker.session.timeout.ms=9000'], { stdio: ['pipe', 'pipe', 'inherit'] });
const browser = await launch();
const page = await browser.newPage();
const { button, see, awaitDone, press: pressOnly, seeTransactionButtons } = userOf(page);
const errors = [];
const offered = new Set();
const pressed = new Set();
page.setDefaultTimeout(45_000);
page.on('pageerror', (error) => errors.push(error));
const printed = printedBy(jvm);
const control = await printed('control.url');
await page.goto(await printed('page.url'));

after(async () => {
  jvm.kill('SIGKILL');
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
});

async function post(path, body) {
  const response = await fetch(control + path, { method: 'POST', body });
  assert.ok(response.ok, await response.text());
}

async function press(name) {
  await pressOnly(name);
  pressed.add(name);
  const names = await page.$$eval('button[aria-disabled="false"]', (all) => all.map((each) => each.ariaLabel));
  names.forEach((each) => offered.add(each));
}

async function checkStill(name) {
  await page.getByLabel('Keep updating').uncheck();
  await checkLook(page, name);
  await page.getByLabel('Keep updating').check();
}

test('records and transactions go to the selected partition', async () => {
  await press('Create a topic');
  await page.getByLabel('Show and write to').selectOption('demo-1');
  await see('#records', 'Records of demo-1');
  await press('Write a record');
  await see('#records tr', /record 1all consumers/);
  await press('Open a transaction');
  await press('Commit');
  await see('#records tr', /record 2all consumers/);
  await press('Open a transaction');
  await press('Abort');
  await see('#records tr', /record 3.*aborted/);
  await press('Open a transaction');
  await see('#transactions tr', /Ongoing.*demo-1/);
  await see('#chart', 'held up by transaction live-page');
  await checkStill('live');
});

test('the clock ends the open transaction, and only a new one can be opened', async () => {
  const now = async () => Date.parse(await page.locator('h2:has-text("Clock") span').textContent());
  for (const [label, minutes] of [['+1 minute', 1], ['+1 hour', 60], ['+1 day', 1440]]) {
    const before = await now();
    await press(`${label}: clock`);
    assert.ok(await now() - before >= minutes * 60_000);
  }
  await see('#transactions', 'CompleteAbort');
  await seeTransactionButtons('Open a transaction');
});

test('a press that the cluster refuses is reported as a failure', async () => {
  // Without updates, the page keeps a button that is outdated.
  await page.route('**/view?*', (route) => route.fulfill({ status: 409, body: 'No update' }));
  await see('#silence', 'No update');
  await post('/brokers/1/pause');
  await button('Pause: broker 1').click();

  await see('#status.fault', 'is not available now');
  await post('/brokers/1/resume');
  await page.unroute('**/view?*');
});

test('a stall over HTTP is shown, and a commit says that it waits for it', async () => {
  await press('Open a transaction');
  const { coordinator } = await (await fetch(`${control}/transactions/live-page`)).json();
  const follower = coordinator % 3 + 1;
  await post('/faults', `maybe stallPartition ${follower} demo 1`);
  await press(`End stall: broker ${follower}`);
  await button(`Stall: broker ${follower}`).waitFor();
  await post('/faults', `maybe stallReplication ${follower}`);
  await see('#controls li', `A change of it would wait for broker ${follower}`);
  const answer = page.waitForResponse('**/press?button=Commit&*');
  await button('Commit').click();

  await see('#status', `Commit – waiting for broker ${follower} to copy __transaction_state-`);
  await button(`End stall: broker ${follower}`).click();
  assert.equal(await (await answer).text(), 'done');
  await see('#transactions', 'CompleteCommit');
  await seeTransactionButtons('Open a transaction');
});

test('buttons are disabled while the page is out of reach, and say so at a click', async () => {
  await page.route('**/view?*', (route) => route.abort());
  await button('Kill: broker 1', false).click({ force: true });

  await see('#others', 'Kill: broker 1 – click ignored: the button is not available now');
  await page.unroute('**/view?*');
  await button('Kill: broker 1').waitFor();
  assert.ok(await page.getByLabel('Show and write to').isEnabled());
});

test('a click is ignored, and reported, if its button still waits or has changed under the pointer', async () => {
  const { promise: sent, resolve } = Promise.withResolvers();
  await page.route('**/press?*', resolve);
  await button('Write a record').dblclick();
  await see('#others', 'Write a record – click ignored: an earlier click still waits');
  await (await sent).continue();
  await awaitDone('Write a record');
  await page.unroute('**/press?*');

  await button('Pause: broker 1').hover();
  await page.mouse.down();
  await post('/brokers/1/pause');
  await button('Resume: broker 1').waitFor();
  await page.mouse.up();
  await see('#others', 'Resume: broker 1 – click ignored: the button changed under the pointer');
  await post('/brokers/1/resume');
});

test('each node can be paused, cut, stalled and killed, and comes back', async () => {
  await page.getByText('The chart as text').click();
  for (const node of ['broker 1', 'broker 2', 'broker 3', 'controller 1001']) {
    const [role, id] = node.split(' ');
    await press(`Pause: ${node}`);
    await see('#controls h2', `${node} paused`);
    await press(`Resume: ${node}`);
    await press(`Cut: ${node}`);
    await press(`End cut: ${node}`);
    await see('#chart', `no longer cuts node ${id} off`);
    if (role === 'broker') {
      await press(`Stall: ${node}`);
      await press(`End stall: ${node}`);
      await see('#chart', `no longer stalls the replication to broker ${id}`);
    }
    await press(`Kill: ${node}`);
    await see('#controls h2', `${node} killed`);
    await press(`Start: ${node}`);
    await see('#controls h2', `${node} running`);
    await press('Heal nodes and links');
  }
  assert.equal(await page.locator('#chart details[open]').count(), 1, 'updates leave details open');
  assert.equal(await page.locator(':focus').textContent(), 'Heal nodes and links');
  await page.getByText('The chart as text').click();
  await press('Kill: broker 2');
  await see('#partitions tr', /broker 2out of sync/);
  await checkStill('live-killed');
  await press('Heal nodes and links');
  await see('#controls h2', 'broker 2 running');
});

test('a suspended JVM is reported, and the page continues with it', async () => {
  jvm.kill('SIGSTOP');
  try {
    await see('#silence', 'suspend only the thread');
  } finally {
    jvm.kill('SIGCONT');
  }
  await page.locator('#silence').waitFor({ state: 'hidden' });
});

for (const [story, selector, ending] of [
  ['A stalled follower', '#events', 'ISR [1, 2]'],
  ['The high watermark', '#chart', 'high watermark 5'],
  ['Compaction', '#records .gap', '7'],
  ['Partition assignment', '#groups tr', /^cat\d+(orders-\d\s*){6}$/],
]) {
  test(`the story "${story}" runs to its end`, async () => {
    await press(story);
    const next = page.locator('#story button');
    while (await next.textContent() !== 'The end') await press(await next.textContent());
    await see(selector, ending);
    await checkStill(story);
  });
}

test('the stall of a story is shown, and the page can end it', async () => {
  await press('A stalled follower');
  const next = page.locator('#story button');
  await press(await next.textContent());
  await press(await next.textContent());

  await press('End stall: broker 3');
  await see('#chart', 'high watermark 5');
});

test('every button was pressed, and the stories have not touched the cluster', async () => {
  await press('Back to your cluster');
  assert.deepEqual(await page.locator('option').allTextContents(), ['demo-0', 'demo-1', 'demo-2']);
  await see('#records', 'Records of demo-1');
  assert.deepEqual([...offered].filter((name) => !pressed.has(name)), []);
  assert.deepEqual(errors, []);
});

test('a reset cancels a button that waits, whose report stays in sight, and keeps the chosen partition', async () => {
  const { followers } = await (await fetch(`${control}/partitions/demo/1`)).json();
  await post('/faults', `maybe stallPartition ${followers[0]} demo 1`);
  await see('#faults li', `maybe stallPartition ${followers[0]} demo 1`);
  await button('Open a transaction').click();
  await see('#status', `waiting for broker ${followers[0]} to copy demo-1`);
  const size = page.viewportSize();
  await page.setViewportSize({ width: 360, height: 800 });
  assert.ok((await page.locator('#status').boundingBox()).width > 300, 'the status has the width of a narrow window');
  await page.setViewportSize(size);
  await press('Write a record');
  await see('#others', 'Open a transaction – waiting for');
  await checkStill('live-waiting');

  await post('/reset');

  await see('#status.fault', 'Open a transaction – cancelled by a reset');
  await see('#faults', 'None.');
  assert.deepEqual(await (await fetch(`${control}/transactions`)).json(), []);
  await press('Create a topic');
  await see('#records', 'Records of demo-1');
});

test('a cluster that is closed during a story leaves no files, and the page says so', { timeout: 90_000 }, async () => {
  await press('Compaction');
  jvm.stdin.end();
  await once(jvm, 'exit');
  await see('#silence', 'is closed');
  assert.equal(await page.locator('button[aria-disabled="false"], select:enabled').count(), 0);
  await checkLook(page, 'live-closed');
  assert.deepEqual(readdirSync(folder, { recursive: true }).filter((file) => file.endsWith('.log')), []);
});
