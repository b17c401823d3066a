import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import axe from 'axe-core';
import { chromium } from 'playwright-core';

const WIDTHS = { light: 1280, dark: 700 };

/** Starts the Chromium that CHROMIUM names, or the one on the PATH. */
export function launch() {
  const executablePath = execFileSync('which', [process.env.CHROMIUM ?? 'chromium'], { encoding: 'utf8' }).trim();
  return chromium.launch({ executablePath, args: ['--disable-gpu'] });
}

/** Checks a page with axe, light and wide and then dark and narrow. SCREENSHOTS may name a folder for pictures. */
export async function checkLook(page, name) {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  for (const [colorScheme, width] of Object.entries(WIDTHS)) {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 900 });
    await page.evaluate(() => window.scrollTo(0, 0));
    if (process.env.SCREENSHOTS) {
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/${name}-${colorScheme}.png`, fullPage: true });
    }
    const violations = await page.evaluate(async () =>
      (await window.axe.run({ resultTypes: ['violations'], preload: false })).violations
        .map((rule) => `${rule.id}: ${rule.nodes[0].html} ${rule.nodes[0].failureSummary}`));
    assert.deepEqual(violations, []);
    const overflowing = await page.$$eval('html, .scroll, pre', (all) =>
      all.filter((each) => each.scrollWidth > each.clientWidth + 1).map((each) => each.innerHTML.slice(0, 100)));
    assert.deepEqual(overflowing, []);
  }
}
