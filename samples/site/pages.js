// The pages of the site: the README, the list in samples/docs/README.md, and every file that these link to.
// A file is named by its path from the root of the repository.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { forRelease } from './release.js';

export const ROOT = fileURLToPath(new URL('../..', import.meta.url));
export const LIST = 'samples/docs/README.md';

const { RELEASE_VERSION: version, RELEASE_SITE: site } = process.env;

/** Returns the text of a file: as it is in the checkout, or for the release that the environment names. */
export function read(file) {
  const text = readFileSync(join(ROOT, file), 'utf8');
  return version ? forRelease(file, text, { version, site }) : text;
}

export const isCopied = (file) => /\.(png|svg|gif|jpg)$/.test(file);
const isFolder = (file) => statSync(join(ROOT, file)).isDirectory();

/** The packages and single types that the table in versions.md lists as API. The script `javadoc` reads the same rows. */
const API = new Set(read('samples/docs/versions.md').match(/^\| (packages|single types) \|.*/gm).join().match(/io\.tidemark[\w.]*/g));

/** Returns the path of the Javadoc page for the source file of a type or package of the API, and null for any other file. */
export function javadocPage(file) {
  const [, folder, name] = /\/src\/main\/java\/(.+)\/([\w-]+)\.java$/.exec(file) ?? [];
  const javaPackage = folder?.replaceAll('/', '.');
  if (name === 'package-info') return API.has(javaPackage) ? `api/${folder}/package-summary.html` : null;
  if (!API.has(javaPackage) && !API.has(`${javaPackage}.${name}`)) return null;
  const source = read(file);
  return /^public /m.test(source) && !/^ \* @hidden/m.test(source) ? `api/${folder}/${name}.html` : null;
}

/** The groups of the list, each with its title and its pages. A section without pages, such as the glossary, is no group. */
export const groups = read(LIST).split(/^## /m).slice(1).map((text) => ({
  title: text.split('\n')[0],
  pages: [...text.matchAll(/^- \[(.+?)]\((\S+)\):/gm)].map(([, title, link]) => ({ title, file: linkedFile(LIST, link) })),
})).filter((group) => group.pages.length > 0);

/** Returns the file that a link leads to, or null if it stays on the page or leaves the site. */
export function linkedFile(from, link) {
  if (/^(#|[a-z]+:)/.test(link)) return null;
  const file = posix.join(posix.dirname(from), link.split('#')[0]).replace(/\/$/, '');
  if (file.startsWith('..') || !existsSync(join(ROOT, file))) {
    throw new Error(`${from} links to [${link}], which is not in the repository. Correct the link.`);
  }
  return file;
}

/**
 * Returns the path of a file in the site. For the source of an API type, that is its Javadoc.
 * No name begins with a dot, because many servers hide such files.
 */
export function address(file) {
  if (isCopied(file)) return file;
  const path = file.endsWith('.md') ? file.replace(/README\.md$/, 'index.md').replace(/md$/, 'html') : javadocPage(file) ?? `source/${file}.html`;
  return path.replace(/(^|\/)\./g, '$1dot-');
}

/** Returns a file as Markdown: a page as it is, source code in a block, and a folder as a list of its files. */
export function markdown(file) {
  if (file.endsWith('.md')) return read(file);
  const name = posix.basename(file);
  const head = `# ${name}\n\nThis is \`${file}\` in the repository.\n\n`;
  if (isFolder(file)) return head + filesIn(file).map((path) => `- [${path}](${name}/${path})\n`).join('');
  const language = /\.(java|js|json|xml|yml|kts?)$/.exec(file)?.[1] ?? 'text';
  return `${head}~~~~~~${language}\n${read(file).trimEnd()}\n~~~~~~\n`;
}

function filesIn(folder) {
  return readdirSync(join(ROOT, folder))
    .filter((name) => !/^(\..*|target|build|node_modules|package-lock\.json|package-info\.java)$/.test(name))
    .flatMap((name) => (isFolder(`${folder}/${name}`) ? filesIn(`${folder}/${name}`).map((path) => `${name}/${path}`) : name));
}

/** Returns the tokens of markdown-it that are links or pictures, each with the attribute that has its target. */
export function links(tokens) {
  return tokens.flatMap((token) => token.children ?? [])
    .flatMap((token) => ['href', 'src'].filter((name) => token.attrGet(name)).map((name) => [token, name]));
}

/** Returns all files that can be reached from the README, except those that the Javadoc shows. */
export function reachableFiles(parser) {
  const files = new Set(['README.md', LIST]);
  for (const file of files) {
    for (const [token, name] of isCopied(file) ? [] : links(parser.parse(markdown(file), {}))) {
      files.add(linkedFile(file, token.attrGet(name)) ?? file);
    }
  }
  return [...files].filter((file) => !javadocPage(file));
}
