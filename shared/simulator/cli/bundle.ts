import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { applySourceEdit, type SourceEdit, SourceEditError } from '../mutants/index.js';

/** A self-contained module for Node, in a temporary folder. */
export type Bundle = { readonly moduleUrl: string; readonly remove: () => void };

export const repositoryRoot = path.join(
  createRequire(import.meta.url).resolve('@quorate/simulator/package.json'),
  '../../..',
);

/**
 * Bundles a TypeScript module and its imports, applying the edits to the copy. `entry` and the edits' files are
 * relative to the repository's root. Rejects if an edit does not match exactly once in the bundled code.
 */
export async function bundleForNode(entry: string, edits: readonly SourceEdit[] = []): Promise<Bundle> {
  // Vite is slow to load, and most commands do not need it.
  const { build, normalizePath } = await import('vite');
  const { prosePlugin } = await import(
    pathToFileURL(path.join(repositoryRoot, 'client/prose/compile.mjs')).href
  );
  const unapplied = new Set(edits);
  const getId = ({ file }: SourceEdit): string => normalizePath(path.join(repositoryRoot, `${file}.ts`));
  const transform = {
    // The bundler applies the filter natively, which saves a call into JavaScript for every other module.
    filter: { id: edits.map(({ file }) => `**/${path.posix.normalize(file)}.ts`) },
    handler(code: string, id: string): string {
      const own = edits.filter((edit) => getId(edit) === id);
      for (const edit of own) unapplied.delete(edit);
      return own.reduce(applySourceEdit, code);
    },
  };
  const bundles = path.join(repositoryRoot, '.cache', 'bundles');
  mkdirSync(bundles, { recursive: true });
  const outDir = mkdtempSync(bundles + path.sep);
  await build({
    configFile: false,
    logLevel: 'error',
    root: repositoryRoot,
    ssr: { noExternal: true, resolve: { conditions: ['source'] } },
    plugins: [prosePlugin, edits.length > 0 && { name: 'edit', enforce: 'pre', transform }],
    build: {
      ssr: path.join(repositoryRoot, entry),
      outDir,
      rolldownOptions: { output: { entryFileNames: 'bundle.mjs' } },
    },
  });
  const [missed] = unapplied;
  if (missed !== undefined) throw new SourceEditError(`${entry} does not import ${missed.file}.`);
  return {
    moduleUrl: pathToFileURL(path.join(outDir, 'bundle.mjs')).href,
    remove: () => rmSync(outDir, { recursive: true }),
  };
}
