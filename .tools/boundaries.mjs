// Checks the module boundaries that TypeScript's project references cannot enforce: the layering within one
// project, and imports that bypass a folder's index.ts.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';

/**
 * Folders whose subfolders are layered. Each subfolder may import only from those listed before it.
 * @type {Readonly<Record<string, readonly string[]>>}
 */
const layerOrders = {
  'client/src': [
    'api',
    'framing',
    'browser',
    'mesh',
    'node',
    'room',
    'recordings',
    'quiz',
    'network-check',
    'strings',
    'views',
    'simulated-room',
    'action-log',
    'challenges',
    'live',
  ],
  'client/src/room': [
    'tools',
    'document',
    'tabs',
    'control-plane',
    'trace',
    'data-plane',
    'remote-commands',
    'api',
  ],
};

/**
 * Returns a message for each import that breaks the rules on which folder may import from which. Tests and
 * their simulated components are exempt.
 * @param {ReadonlyMap<string, string>} files path (with /, relative to the root) → source
 */
export function findForbiddenImports(files) {
  /** @type {string[]} */
  const violations = [];
  for (const [file, source] of files) {
    const from = moduleOf(file);
    if (from === undefined || /\.test\.tsx?$|\/virtual-[^/]+$|^client\/src\/simulated-room\//.test(file))
      continue;
    for (const target of relativeImports(file, source)) {
      const to = moduleOf(target);
      if (to !== from && files.has(`${to}/index.ts`) && target !== `${to}/index.ts`)
        violations.push(`${file} imports ${target}: outside ${to} only its index.ts may be imported`);
      for (const [folder, order] of Object.entries(layerOrders)) {
        const [here, there] = [subfolderOf(folder, file), subfolderOf(folder, target)];
        if (order.includes(here) && order.indexOf(there) > order.indexOf(here))
          violations.push(
            `${file} imports ${target}: ${here} is a lower layer than ${there} and must not depend on it`,
          );
      }
    }
  }
  return violations;
}

/**
 * Reads all TypeScript sources below the given folders.
 * @param {string} root
 * @param {readonly string[]} folders relative to it
 */
export function readSources(root, folders) {
  /** @type {Map<string, string>} */
  const files = new Map();
  for (const folder of folders) {
    for (const entry of readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })) {
      const file = path.join(folder, entry);
      if (!/\.tsx?$/.test(file) || file.includes('node_modules')) continue;
      files.set(file.split(path.sep).join('/'), readFileSync(path.join(root, file), 'utf8'));
    }
  }
  return files;
}

/**
 * Returns the module folder that a file belongs to, or undefined if the file is in none.
 * @param {string} file
 */
function moduleOf(file) {
  return /^(?:shared\/src\/(?:consensus\/)?[^/]+|client\/src\/[^/]+)(?=\/)/.exec(file)?.[0];
}

/**
 * @param {string} file
 * @param {string} source
 */
function relativeImports(file, source) {
  const imports = source.matchAll(/\b(?:from|import)\s*\(?\s*'(\.{1,2}\/[^']+)'/g);
  return [...imports].map(([, specifier = '']) =>
    path.posix.join(path.posix.dirname(file), specifier).replace(/\.js$/, '.ts'),
  );
}

/**
 * Returns the direct subfolder of `folder` that contains the file, or an empty string if there is none.
 * @param {string} folder
 * @param {string} file
 */
function subfolderOf(folder, file) {
  return file.startsWith(`${folder}/`) ? (file.slice(folder.length + 1).match(/^([^/]+)\//)?.[1] ?? '') : '';
}
