// Builds the pages of a release in target/release, and checks that they give its version and its repository.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { forRelease } from './release.js';

const SITE = 'target/release';
const RELEASE = { version: '7.8.9', site: 'https://pages.example.com/tidemark' };
const REPOSITORY = `${RELEASE.site}/maven`;

rmSync(SITE, { recursive: true, force: true });
execSync(`npx eleventy --quiet --output=${SITE}`, { env: { ...process.env, RELEASE_VERSION: RELEASE.version, RELEASE_SITE: RELEASE.site } });

const read = (path) => readFileSync(join(SITE, path), 'utf8');
/** Returns what a reader sees of a file, without the tags that colour its code. */
const textOf = (path) => (path.endsWith('.html') ? read(path).replace(/<[^>]+>/g, '').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&quot;', '"') : read(path));
const files = readdirSync(SITE, { recursive: true }).filter((path) => /\.(html|md|txt)$/.test(path));
const matches = (pattern) => files.flatMap((path) => [...textOf(path).matchAll(pattern)].map(([text]) => ({ path, text })));

test('no file names a snapshot, or tells a user to install Tidemark', () => {
  assert.deepEqual(matches(/\d-SNAPSHOT|mavenLocal|Install Tidemark|Install it from|TIDEMARK_REPOSITORY|not on Maven Central yet/g), []);
});

test('each coordinate of Tidemark has the version', () => {
  const coordinates = matches(/tidemark-[\w-]+(<\/artifactId>\s*<version>|:)\d[\w.-]*/g);

  assert.ok(coordinates.length > 20);
  assert.deepEqual(coordinates.filter(({ text }) => !text.endsWith(RELEASE.version)), []);
});

test('the pages on installing name the repository', () => {
  for (const path of ['index.html', 'README.md', 'llms-full.txt', 'samples/docs/versions.html']) {
    assert.ok(textOf(path).includes(`<url>${REPOSITORY}</url>`), path);
  }
  assert.ok(read('samples/docs/other-languages.html').includes(`href="${RELEASE.site}/tidemark.jar"`));
});

test('each complete build has the repository', () => {
  const builds = matches(/<project\b[^]+?<\/project>|^repositories {[^]+?mavenCentral/gm).filter(({ text }) => !text.includes('tidemark-parent'));

  assert.ok(builds.length > 5);
  assert.deepEqual(builds.filter(({ text }) => !text.includes(REPOSITORY)).map(({ path }) => path), []);
});

test('a passage that was reworded fails the build', () => {
  assert.throws(() => forRelease('README.md', '# Tidemark\n', RELEASE), /README\.md has no passage/);
});
