// Checks target/site in Chromium. Links are checked on all pages. Of the generated pages (source files and Javadoc), one
// of each kind is opened, or all with ALL=1; with TURNS=20 and TURN=7, the seventh of each twenty.
// SCREENSHOTS=folder keeps a picture of each. CHROMIUM names the browser.
import axe from 'axe-core';
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, test } from 'node:test';
import { chromium } from 'playwright-core';
import { address, groups } from './pages.js';

const SITE = 'target/site';
// Not the root of the host, so that an absolute link is found.
const BASE = 'http://localhost/tidemark/';
const GENERATED = /^(source|api)\//;
const ONE_OF_EACH_KIND = /\/(OrdersTest\.java|samples\/spring|KafkaCluster|io\/tidemark\/package-summary|ClusterExtension)\.html|^(api\/)?index\.html/;
const SCREENS = {
  desktop: { viewport: { width: 1280, height: 900 }, colorScheme: 'light' },
  phone: { viewport: { width: 360, height: 740 }, colorScheme: 'dark' },
};

const read = (path) => readFileSync(join(SITE, path), 'utf8');
const pathOf = (url) => decodeURIComponent(new URL(url).pathname).replace('/tidemark/', '').replace(/(^|\/)$/, '$1index.html');
const exists = (url) => url.startsWith(BASE) && existsSync(join(SITE, pathOf(url)));
const pages = readdirSync(SITE, { recursive: true }).filter((path) => path.endsWith('.html')).sort();
const turns = Number(process.env.TURNS ?? 1);
const hasItsTurn = (path) => pages.indexOf(path) % turns === Number(process.env.TURN ?? 0) % turns;
const isCheckedFully = (path) => (Boolean(process.env.ALL) && hasItsTurn(path)) || ONE_OF_EACH_KIND.test(path);

const executablePath = process.env.CHROMIUM ?? process.env.PATH.split(delimiter).map((folder) => join(folder, 'chromium')).find(existsSync);
assert.ok(executablePath, 'There is no chromium on the PATH. Install it, or set CHROMIUM to the path of a browser.');
const browser = await chromium.launch({ executablePath, args: ['--disable-gpu'] });
after(() => browser.close());

async function openTab(screen) {
  const tab = await browser.newPage(screen);
  await tab.route('**', (route) => {
    const url = route.request().url();
    return route.fulfill(exists(url) ? { path: join(SITE, pathOf(url)) } : { status: 404 });
  });
  return tab;
}

test('the site has every page of the list, and the files of llms.txt', () => {
  const listed = groups.flatMap((group) => group.pages).map((page) => address(page.file));
  const linked = [...read('llms.txt').matchAll(/]\(([^\s)#]+)/g)].map(([, link]) => link);

  assert.ok(listed.length > 20);
  assert.deepEqual(groups.flatMap((group) => group.pages).filter((page) => !linked.includes(page.file)), []);
  assert.deepEqual([...listed, ...linked].filter((path) => !exists(BASE + path)), []);
});

test('every link inside the site leads to a file and a heading', async () => {
  const tab = await browser.newPage();
  const parsed = new Map(await tab.evaluate((texts) => texts.map(([path, html]) => {
    const page = new DOMParser().parseFromString(html, 'text/html');
    const values = (name) => [...new Set([...page.querySelectorAll(`[${name}]`)].map((node) => node.getAttribute(name)))];
    return [path, { ids: values('id'), links: [...values('href'), ...values('src')] }];
  }), pages.map((path) => [path, read(path)])));
  const hasTarget = ({ href, hash }) => exists(href) && (!hash || parsed.get(pathOf(href))?.ids.includes(decodeURIComponent(hash.slice(1))));

  const dead = [...parsed].flatMap(([path, { links }]) => links
    .filter((link) => !/^[a-z]+:/.test(link) && !hasTarget(new URL(link, BASE + path)))
    .map((link) => `${path} -> ${link}`));

  assert.equal(dead.join('\n'), '');
});

test('a link to the source of an API type leads to its Javadoc', async () => {
  const tab = await openTab(SCREENS.desktop);
  await tab.goto(`${BASE}samples/docs/first-test.html`);

  await tab.locator('article').getByRole('link', { name: 'Evidence', exact: true }).click();

  await tab.waitForURL(`${BASE}api/io/tidemark/evidence/Evidence.html`);
  const shownAsSource = pages.flatMap((path) => /^source\/.*\/src\/main\/java\/(.+)\.java\.html$/.exec(path)?.[1] ?? []);
  assert.deepEqual(shownAsSource.filter((type) => exists(`${BASE}api/${type}.html`)), []);
});

test('the search leads to a page', async () => {
  const tab = await openTab(SCREENS.phone);
  await tab.goto(`${BASE}samples/docs/clusters.html`);

  await tab.getByPlaceholder('Search').fill('kroxylicious');
  await tab.locator('#search').getByRole('link', { name: 'Run an existing suite' }).first().click();

  await tab.waitForURL(`${BASE}samples/docs/existing-suite.html*`);
});

test('pages fit the screen and pass the rules of axe for WCAG 2.1 AA', async (t) => {
  const opened = pages.filter((path) => (isCheckedFully(path) || !GENERATED.test(path)) && !read(path).includes('index-redirect-page'));
  const problems = [];
  const tab = await openTab();
  tab.on('pageerror', (error) => problems.push(`${tab.url()}: ${error}`));
  await tab.addInitScript(axe.source);
  for (const path of opened) {
    await tab.goto(BASE + path);
    for (const [name, { viewport, colorScheme }] of Object.entries(SCREENS)) {
      await tab.setViewportSize(viewport);
      await tab.emulateMedia({ colorScheme });
      if (process.env.SCREENSHOTS) await tab.screenshot({ path: join(process.env.SCREENSHOTS, name, `${path.replaceAll('/', '-')}.png`) });
      const found = await tab.evaluate(problemsOfPage, isCheckedFully(path));
      problems.push(...found.map((problem) => `${path} (${name}): ${problem}`));
    }
  }

  t.diagnostic(`opened ${opened.length} of ${pages.length} pages on each screen`);
  assert.equal(problems.join('\n'), '');
});

/** Runs in the browser. The frame and the colours are the same on all pages, and take most of the time to check. */
async function problemsOfPage(isFull) {
  const { violations } = await window.axe.run(isFull ? document : 'article', {
    runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'],
    rules: { 'color-contrast': { enabled: isFull } },
    resultTypes: ['violations'],
    preload: false,
  });
  const tooWide = [...document.querySelectorAll('html, main')].filter((node) => node.scrollWidth > node.clientWidth);
  return [
    ...violations.map(({ help, nodes }) => `${help}: ${nodes[0].html.slice(0, 120).replaceAll('\n', ' ')}`),
    ...tooWide.map((node) => `${node.localName} needs ${node.scrollWidth} px, but has ${node.clientWidth}`),
  ];
}
