// npm packs files in place, so prepack rewrites the links in the package's guides, and postpack restores the guides.
import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { ToolError } from './process.mjs';
import { getSitePath, readSource } from './site/contents.mjs';

/** @type {string[]} */
const packed = ['README.md', 'LICENSE', ...JSON.parse(readSource('package.json')).files];
export const guides = packed.filter((file) => file.endsWith('.md'));
const originals = '.cache/packed-guides';

/**
 * Redirects each link to a file that the package lacks to the documentation that the package serves.
 * @param {string} root
 */
export function rewriteGuides(root) {
  if (existsSync(path.join(root, originals)))
    throw new ToolError(
      `an earlier npm pack did not finish. npm run postpack restores the guides from ${originals}`,
    );
  for (const guide of guides) {
    const file = path.join(root, guide);
    cpSync(file, path.join(root, originals, guide));
    const markdown = readFileSync(file, 'utf8').replaceAll(/(?<=\]\()[\w./-]+(?=[#)])/g, (href) => {
      const target = path.posix.join(guide, '..', href);
      const isPacked = packed.some(
        (entry) => `${target}/`.startsWith(`${entry}/`) || entry === target.replace(/[\w-]+(?=\.\w+$)/, '*'),
      );
      return isPacked ? href : `http://localhost:3000/docs/${getSitePath(target).replace(/\.md$/, '.html')}`;
    });
    writeFileSync(file, markdown);
  }
}

/** @param {string} root */
export function restoreGuides(root) {
  cpSync(path.join(root, originals), root, { recursive: true });
  rmSync(path.join(root, originals), { recursive: true });
}
