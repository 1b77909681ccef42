// Writes the documentation site: its pages, search index, script and stylesheet.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { build } from 'vite';
import { repositoryRoot } from '../process.mjs';
import { renderSourceFile } from './code.mjs';
import {
  findTranslation,
  footerFiles,
  getLanguage,
  getOutputPath,
  readSource,
  sidebarFiles,
} from './contents.mjs';
import { renderLayout } from './layout.mjs';
import { renderMarkdown } from './markdown.mjs';
import { generateReferences } from './references.mjs';

/**
 * Builds the documentation in an empty folder. The client must be bundled, and the command line and server compiled.
 * @param {string} outDir
 */
export async function writeDocumentation(outDir) {
  const client = path.join(repositoryRoot, 'client');
  await build({
    root: client,
    configFile: path.join(client, 'vite.docs.config.ts'),
    logLevel: 'warn',
    build: { outDir },
  });
  const bundles = [path.join(client, 'dist'), path.join(client, 'dist/editor'), outDir];
  const references = await generateReferences(bundles.map((folder) => path.join(folder, 'licenses.md')));
  /** @type {(name: string, content: string | Buffer) => void} */
  const write = (name, content) => {
    const file = path.join(outDir, name);
    mkdirSync(path.dirname(file), { recursive: true });
    // `wx` fails if two sources have the same output path.
    writeFileSync(file, content, { flag: 'wx' });
    if (typeof content === 'string') writeFileSync(`${file}.gz`, gzipSync(content));
  };

  const searchable = new Set(sidebarFiles.flatMap((file) => [file, findTranslation(file, 'ko') ?? file]));
  const files = new Set([...searchable, ...footerFiles]);
  /** @type {Map<string, import('./markdown.mjs').Page>} */
  const pages = new Map();
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (file.endsWith('.png')) {
      write(getOutputPath(file), readFileSync(path.join(repositoryRoot, file)));
      continue;
    }
    const page = renderFile(file, references);
    pages.set(file, page);
    for (const linked of page.linkedFiles) files.add(linked);
  }
  for (const page of pages.values()) write(getOutputPath(page.file), renderLayout(page, pages));
  const entries = [...pages.values()].filter(({ file }) => searchable.has(file)).flatMap(listSearchEntries);
  write('search-entries.js', `export default ${JSON.stringify(entries)};\n`);
}

/**
 * @param {string} file
 * @param {Record<string, string>} references
 */
function renderFile(file, references) {
  if (!file.endsWith('.md')) return renderSourceFile(file, readSource(file));
  // `renderMarkdown` rejects a comment that has not been replaced.
  const markdown = readSource(file).replaceAll(
    /^<!-- generated: (\w+) -->$/gm,
    (comment, name) => references[name] ?? comment,
  );
  return renderMarkdown(file, markdown);
}

/**
 * Returns a `SearchEntry` (client/docs/search.ts) for each section.
 * @param {import('./markdown.mjs').Page} page
 */
function listSearchEntries({ file, title, sections }) {
  return sections.map(({ anchor, heading, text }) => ({
    url: `${getOutputPath(file)}#${anchor}`,
    language: getLanguage(file),
    title,
    heading,
    text: text.replaceAll(/\s+/g, ' ').trim(),
  }));
}
