import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { checkLook, launch } from './browser.js';

// RunReportTest writes this page.
const REPORT = new URL('../../../../chaos/target/pages/report.html', import.meta.url).href;

const browser = await launch();
const page = await browser.newPage();
after(() => browser.close());

test('the report of a run begins with the harm, and shows the markup of users as text', async () => {
  await page.goto(REPORT);
  for (const summary of await page.locator('summary').all()) await summary.press('Enter');

  assert.match(await page.locator('h2').first().textContent(), /^Harm/);
  assert.equal(await page.locator('img, script').count(), 0);
  assert.equal((await page.locator('main').innerText()).match(/<img src=x/g).length, 4);
  await checkLook(page, 'report');
});
