import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { repositoryRoot, ToolError } from '../process.mjs';

/** @typedef {import('./mutants.mjs').RoomMutant} RoomMutant */

/**
 * Bundles the room simulation and the production code that it runs for Node, optionally with a mutant
 * applied.
 * @param {RoomMutant | null} mutant
 * @returns {Promise<string>} the bundle's path
 */
export async function bundleRoomSimulation(mutant) {
  const edited = mutant === null ? null : path.join(repositoryRoot, 'client', 'src', `${mutant.file}.ts`);
  return bundleForNode(
    'testing/room-fuzzer/run-room.ts',
    path.join('rooms', mutant?.name ?? 'original'),
    (code, id) => (mutant !== null && id === edited ? applyMutant(code, mutant) : null),
  );
}

/**
 * Bundles part of the client for Node.
 * @param {string} entry within `client`
 * @param {string} name the output folder within `.cache`
 * @param {(code: string, id: string) => string | null} transform
 * @returns {Promise<string>} the bundle's path
 */
export async function bundleForNode(entry, name, transform = () => null) {
  const { build } = await import('vite');
  const folder = path.join(repositoryRoot, '.cache', name);
  mkdirSync(folder, { recursive: true });
  await build({
    configFile: false,
    logLevel: 'error',
    root: repositoryRoot,
    resolve: { conditions: ['source'] },
    ssr: { noExternal: true, resolve: { conditions: ['source'] } },
    plugins: [{ name: 'edit', enforce: 'pre', transform }],
    build: {
      ssr: path.join(repositoryRoot, 'client', entry),
      outDir: folder,
      emptyOutDir: true,
      rolldownOptions: { output: { entryFileNames: 'bundle.mjs' } },
    },
  });
  return path.join(folder, 'bundle.mjs');
}

/**
 * @param {string} code
 * @param {RoomMutant} mutant
 */
export function applyMutant(code, { name, find, replace }) {
  const parts = code.split(find);
  if (parts.length !== 2)
    throw new ToolError(
      `${name}: its find text occurs ${parts.length - 1} times in the source, but must occur once`,
    );
  return parts.join(replace);
}
