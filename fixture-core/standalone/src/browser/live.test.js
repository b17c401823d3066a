// The tests run in order, on one page of one tidemark.jar.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { checkLook, launch } from './browser.js';

const JAR = process.env.TIDEMARK_JAR ?? fileURLToPath(new URL('../../target/tidemark.jar', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'tidemark-page-'));
// With long sessions, only the buttons change the ISR, also on a busy machine.
const jvm = spawn('java', [`-Djava.io.tmpdir=${folder}`, '-XX:TieredStopAtLevel=1', '-jar', JAR, '--brokers', '3',
  '--page', '--stop-with-input', '--config', 'broker.session.timeout.ms=9000'], { stdio: ['pipe', 'pipe', 'inherit'] });
const browser = await launch();
const page = await browser.newPage();
const errors = [];
const offered = new Set();
const pressed = new Set();
page.setDefaultTimeout(45_000);
page.on('pageerror', (error) => errors.push(error));
await page.goto(await printedAddress());

after(async () => {
  jvm.kill('SIGKILL');
  await browser.close();
  rmSync(folder, { recursive: true, force: true });
});

async function printedAddress() {
  for await (const line of createInterface({ input: jvm.stdout })) {
    if (line.startsWith('page.url=')) return line.slice('page.url='.length);
  }
  throw new Error(`${JAR} has ended without the address of a page`);
}

async function press(name, outcome = 'done') {
  await page.locator(`button[aria-label="${name}"][aria-disabled="false"]`).click();
  const status = page.locator('#status', { hasText: name, hasNotText: 'waiting for the cluster' });
  const answer = await status.textContent();
  assert.ok(answer.startsWith(`${name} – `) && answer.includes(outcome), answer);
  pressed.add(name);
  const names = await page.$$eval('button[aria-disabled="false"]', (all) => all.map((button) => button.ariaLabel));
  names.forEach((each) => offered.add(each));
}

const see = (selector, hasText) => page.locator(selector, { hasText }).first().waitFor({ state: 'attached' });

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

test('the clock ends the open transaction, and the page says why it cannot be committed', async () => {
  const now = async () => Date.parse(await page.locator('h2:has-text("Clock") span').textContent());
  for (const [label, minutes] of [['+1 minute', 1], ['+1 hour', 60], ['+1 day', 1440]]) {
    const before = await now();
    await press(`${label}: clock`);
    assert.ok(await now() - before >= minutes * 60_000);
  }
  await see('#transactions', 'CompleteAbort');
  await press('Commit', 'live-page');
  await see('#status.fault', 'Commit');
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

test('every button was pressed, and the stories have not touched the cluster', async () => {
  await press('Back to your cluster');
  assert.deepEqual(await page.locator('option').allTextContents(), ['demo-0', 'demo-1', 'demo-2']);
  assert.deepEqual([...offered].filter((name) => !pressed.has(name)), []);
  assert.deepEqual(errors, []);
});

test('a cluster that is closed during a story leaves no files, and the page says so', { timeout: 90_000 }, async () => {
  await press('Compaction');
  jvm.stdin.end();
  await once(jvm, 'exit');
  await see('#silence', 'is closed');
  assert.deepEqual(readdirSync(folder, { recursive: true }).filter((file) => file.endsWith('.log')), []);
});
