// Collects the documentation from all over the repository, and builds it with VitePress.
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { gzipSync } from 'node:zlib';
import { normalizePath } from 'vite';
import { repositoryRoot, runPackageCommand, ToolError } from '../process.mjs';
import { findTranslation, getSitePath, readSource, sidebarFiles, unsearchedFiles } from './contents.mjs';
import { translations } from './languages.mjs';
import { rewriteLinks } from './markdown.mjs';
import { generateReferences } from './references.mjs';

/**
 * Builds the documentation in an empty folder. The client must be bundled, and the command line and server compiled.
 * @param {string} outDir
 */
export async function writeDocumentation(outDir) {
  const root = `${outDir}-source`;
  process.once('exit', () => rmSync(root, { recursive: true, force: true }));
  await writeSources(root);
  const args = ['build', root, '--outDir', outDir];
  const code = await runPackageCommand('vitepress', 'vitepress', args, { output: 'stderr' });
  if (code !== 0) throw new ToolError('the documentation could not be built: see above');
  for (const name of readdirSync(outDir, { recursive: true, encoding: 'utf8' })) {
    const file = path.join(outDir, name);
    if (/\.(?:js|css|html)$/.test(name)) writeFileSync(`${file}.gz`, gzipSync(readFileSync(file)));
  }
}

/**
 * Writes a VitePress project with the sidebar's pages and every file that they link to.
 * @param {string} root
 */
async function writeSources(root) {
  /** @type {(name: string, content: string) => void} */
  const write = (name, content) => {
    mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
    // `wx` fails if two sources have the same path on the site.
    writeFileSync(path.join(root, name), content, { flag: 'wx' });
  };
  const config = path.relative(path.join(root, '.vitepress'), path.join(import.meta.dirname, 'config.mjs'));
  write('.vitepress/config.mjs', `export { default } from '${normalizePath(config)}';`);
  write('public/icon.svg', readSource('client/public/icon.svg'));

  const references = await generateReferences();
  /** @type {(comment: string, name: string) => string} */
  const getReference = (comment, name) => {
    if (references[name] === undefined) throw new Error(`nothing generates ${comment}`);
    return references[name];
  };
  const listed = sidebarFiles.flatMap((file) => [
    file,
    ...Object.keys(translations).flatMap((code) => findTranslation(file, code) ?? []),
  ]);
  const files = new Set(listed);
  // The loop also visits the files that it adds.
  for (const file of files) {
    const name = getSitePath(file);
    if (name.endsWith('.md')) {
      const source = readSource(file).replaceAll(/^<!-- generated: ([\w-]+) -->$/gm, getReference);
      const { markdown, linkedFiles } = rewriteLinks(
        file,
        file === 'docs/glossary.md' ? convertTermsToSections(source) : source,
      );
      const settings = listed.includes(file)
        ? `search: ${!unsearchedFiles.includes(file)}`
        : 'search: false\nnext: false';
      write(name, `---\n${settings}\n---\n${markdown}`);
      for (const linked of linkedFiles) files.add(linked);
    } else if (name.endsWith('.txt')) {
      // The byte order mark declares the encoding, which a static host may not do.
      write(`public/${name}`, `\ufeff${readSource(file)}`);
    } else cpSync(path.join(repositoryRoot, file), path.join(root, name));
  }
}

/**
 * Turns each row of the glossary's tables into a section. The search then ranks a term's definition first, and the
 * page fits a phone.
 * @param {string} markdown
 */
function convertTermsToSections(markdown) {
  return markdown
    .replaceAll(/^\| (?:English|---) \|.*$/gm, '')
    .replaceAll(/^\| (.+?) \| (.+?) \| (.+) \|$/gm, '### $1 · $2\n\n$3\n');
}
