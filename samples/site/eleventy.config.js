// Builds target/site. All links are relative, so the site works below any address.
import highlight from '@11ty/eleventy-plugin-syntaxhighlight';
import Slugger from 'github-slugger';
import MarkdownIt from 'markdown-it';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { LIST, ROOT, address, groups, isCopied, javadocPage, linkedFile, links, markdown, reachableFiles, read } from './pages.js';

const relative = (path, from) => posix.relative(posix.dirname(address(from)), path);

/** Points links at the site's files, and gives headings the ids that they have on GitHub. */
function adapt({ tokens, env }) {
  for (const [token, name] of links(tokens)) {
    const link = token.attrGet(name);
    const file = linkedFile(env.file, link);
    if (file) token.attrSet(name, relative(address(file), env.file) + link.replace(/^[^#]*/, ''));
  }
  const slugger = new Slugger();
  tokens.forEach((token, i) => {
    if (token.type === 'heading_open') {
      token.attrSet('id', slugger.slug(tokens[i + 1].children.map((child) => child.content).join('')));
    }
  });
}

export default function (config) {
  const files = reachableFiles(new MarkdownIt({ html: true }));
  const order = [{ title: 'Tidemark', file: 'README.md' }, ...groups.flatMap((group) => group.pages)];
  files.filter((file) => !isCopied(file)).forEach((file, number) => {
    const text = markdown(file);
    const place = order.findIndex((page) => page.file === file);
    config.addTemplate(`page-${number}.md`, text.replace(/^---\n.*?\n---\n/s, ''), {
      file,
      title: /^# (.+)/m.exec(text)?.[1] ?? posix.basename(file),
      isListed: place >= 0,
      next: place >= 0 && order[place + 1],
      layout: 'page.njk',
      permalink: address(file),
    });
  });

  config.addPlugin(highlight);
  config.amendLibrary('md', (parser) => parser.core.ruler.push('site', adapt));
  config.addGlobalData('groups', groups);
  config.addGlobalData('list', LIST);
  config.addFilter('address', address);
  config.addFilter('from', relative);
  // Wide code and tables scroll by themselves, also with the keyboard.
  config.addTransform('scrolling', (html) => html
    .replaceAll('<pre', '<pre tabindex="0"')
    .replaceAll('<table>', '<div class="table" tabindex="0"><table>')
    .replaceAll('</table>', '</table></div>')
    .replaceAll('<th></th>', '<td></td>'));
  config.addPassthroughCopy({ 'layout/site.css': 'site.css' });

  // llms.txt is the list of pages, with links from the root to their Markdown, or to the Javadoc.
  config.on('eleventy.after', ({ directories: { output } }) => {
    const write = (path, text) => {
      mkdirSync(dirname(join(output, path)), { recursive: true });
      writeFileSync(join(output, path), text);
    };
    files.filter(isCopied).forEach((file) => cpSync(join(ROOT, file), join(output, file)));
    files.filter((file) => file.endsWith('.md')).forEach((file) => write(file, read(file)));
    write('llms.txt', read(LIST).replace(/(?<=]\()[^)#]+/g, (link) => {
      const file = linkedFile(LIST, link);
      return file ? javadocPage(file) ?? file : link;
    }));
    write('llms-full.txt', order.map((page) => read(page.file)).join('\n'));
  });

  return { dir: { input: 'layout', includes: '.', output: 'target/site' }, templateFormats: ['md'], markdownTemplateEngine: false };
}
