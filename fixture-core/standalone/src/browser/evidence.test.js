import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { checkLook, launch } from './browser.js';

// EvidenceTest keeps the first page current, and ConsumerBugIT writes the second.
const CORE = new URL('../../../', import.meta.url);
const MANY_FAULTS = new URL('src/test/resources/io/tidemark/evidence/cluster.html', CORE).href;
const MANY_PARTITIONS = new URL('target/evidence/cluster.html', CORE).href;

const browser = await launch();
const page = await browser.newPage();
after(() => browser.close());

test('every tooltip can be read with the keyboard, and the unfolded page is accessible', async () => {
  await page.goto(MANY_FAULTS);
  for (const summary of await page.locator('summary').all()) await summary.press('Enter');

  const visible = await page.locator('details[open] li').allTextContents();
  const tooltips = await page.locator('svg title').allTextContents();
  assert.ok(tooltips.length > 20);
  assert.deepEqual(tooltips.filter((tooltip) => !visible.includes(tooltip)), []);
  await checkLook(page, 'evidence-faults');
});

test('of 24 partitions, the failed one is on the first screen and the rest is folded', async () => {
  await page.goto(MANY_PARTITIONS);
  await checkLook(page, 'evidence-partitions');

  assert.ok((await page.locator('svg text', { hasText: /^invoices-0$/ }).boundingBox()).y < 750);
  const folded = [page.getByText('at org.junit.').first(), page.locator('td', { hasText: /^audit-15$/ }).first()];
  for (const part of folded) assert.equal(await part.isVisible(), false);
  for (const summary of await page.locator('summary').all()) await summary.click();
  for (const part of folded) assert.equal(await part.isVisible(), true);
});

// Axe cannot judge the colours in a chart. 3:1 would do for shapes, but these colours also carry text.
test('the colours of the chart have a contrast of 4.5:1, light and dark', async () => {
  await page.goto(MANY_FAULTS);
  for (const colorScheme of ['light', 'dark']) {
    await page.emulateMedia({ colorScheme });
    const paper = await luminance('paper');
    assert.equal(paper > 0.5, colorScheme === 'light');
    for (const name of [1, 2, 3, 4, 5, 6].map((id) => `broker${id}`).concat('red', 'orange', 'purple', 'pale')) {
      const ratio = (await luminance(name) + 0.05) / (paper + 0.05);
      assert.ok(Math.max(ratio, 1 / ratio) >= 4.5, `${name} in ${colorScheme}`);
    }
  }
});

/** Returns the relative luminance of a colour of the style sheet, as WCAG defines it. */
async function luminance(name) {
  const hex = await page.evaluate((key) => getComputedStyle(document.body).getPropertyValue(key), `--${name}`);
  const [red, green, blue] = hex.match(/\w\w/g).map((pair) => parseInt(pair, 16) / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
