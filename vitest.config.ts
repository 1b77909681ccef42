import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { normalizePath, type Plugin } from 'vite';
import { defineConfig, type TestProjectConfiguration } from 'vitest/config';
import { compiledClientFolder } from './scripts/vitest-setup.mjs';

// `shared/testing/suite.ts` gives tests the same two facts, but is not compiled yet when Vitest loads this file.
const isSweep = Boolean(process.env['QUORATE_SWEEP_SEED']);
const isFull = isSweep || process.env['QUORATE_FULL'] === '1';

const readSource = (file: string) => readFileSync(path.join(import.meta.dirname, file), 'utf8');

function listTests(folder: string): string[] {
  return readdirSync(path.join(import.meta.dirname, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.test\.(?:tsx?|mjs)$/.test(name) && !/^(?:dist|node_modules)\b/.test(name))
    .map((name) => normalizePath(path.join(folder, name)));
}

/** Whether a file imports `shared/testing/seeds.ts` or fast-check, directly or through test helpers. */
function isSeeded(file: string, visited = new Set<string>()): boolean {
  if (visited.has(file) || !existsSync(path.join(import.meta.dirname, file))) return false;
  visited.add(file);
  return [...readSource(file).matchAll(/ from '([^']+)';/g)].some(([, source = '']) => {
    const imported = source.startsWith('.') ? path.posix.join(file, '..', source) : source;
    if (/^fast-check$|shared\/testing\/seeds\b/.test(imported)) return true;
    return /\/test(?:ing)?\//.test(imported) && isSeeded(imported.replace(/\.js$/, '.ts'), visited);
  });
}

/** Returns patterns for the test files that this run omits. `shared/testing/seeds.ts` describes sweeps. */
function listOmittedTests(): string[] {
  if (!isSweep) return ['**/*.sweep.test.ts', ...(isFull ? [] : ['**/*.full.test.{ts,mjs}'])];
  return ['shared', 'client', 'signaling-server', 'e2e', 'scripts']
    .flatMap(listTests)
    .filter((file) => !file.endsWith('.sweep.test.ts') && !isSeeded(file));
}

/** Returns the client's test files whose source matches a pattern. */
function findClientTests(pattern: RegExp): string[] {
  return listTests('client').filter((file) => pattern.test(readSource(file)));
}

/**
 * Test files that need their own copy of every module. All other files share a module cache within their project,
 * because loading and optimising the modules takes longer than most tests. They must restore whatever they change.
 */
const isolated = [
  ...findClientTests(/vi\.(?:mock|doMock|resetModules)\(/),
  // These tests change state that a module keeps for the lifetime of a page.
  'client/src/**/{features,group-choice}.test.ts',
  // These tests measure retained memory.
  'shared/fuzz/**/*.test.ts',
  // These tests use real sockets or processes, whose events could arrive during a later file.
  'client/src/net/browser/**/*.test.ts',
  'signaling-server/src/**/*.test.ts',
  'e2e/bench/**/*.full.test.ts',
  'scripts/**/*.test.mjs',
];

/** Tests that replace browser globals. They can leave effects behind that fail without those globals. */
const stubbed = findClientTests(/vi\.stubGlobal\(|\/testing\/live\//);

const shared = normalizePath(path.join(import.meta.dirname, 'shared'));

/** Makes the tests in `shared` import its compiled modules, as the other packages' tests do. */
const compiledShared: Plugin = {
  name: 'compiled-shared',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith('.')) return null;
    const file = path.posix.relative(shared, path.posix.join(importer, '..', source));
    const isCompiled = /^(?:src|testing)\/.+\.js$/.test(file) && !file.includes('/test/');
    return isCompiled ? `${shared}/dist/${file}` : null;
  },
};

const client = normalizePath(path.join(import.meta.dirname, 'client'));

/** Makes tests import the client's compiled modules. `vi.mock` cannot replace the imports of those modules. */
const compiledClient: Plugin = {
  name: 'compiled-client',
  enforce: 'pre',
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith('.')) return null;
    const file = path.posix.relative(client, path.posix.join(importer, '..', source));
    return /^(?:src|testing)\/.+\.js$/.test(file) ? `${compiledClientFolder}/${file}` : null;
  },
};

/** Defines a project whose files share one module cache in each worker. */
function defineSharedProject(name: string, include: string[], exclude: string[]): TestProjectConfiguration {
  return { extends: true, plugins: [compiledClient], test: { name, include, exclude, isolate: false } };
}

export default defineConfig({
  plugins: [compiledShared],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    projects: [
      defineSharedProject(
        'pure',
        [
          'shared/{src,mutants,cli,testing}/**/*.test.ts',
          'client/{src,testing}/**/*.test.{ts,tsx}',
          'e2e/bench/**/*.test.ts',
        ],
        [...isolated, ...stubbed],
      ),
      defineSharedProject('stubbed', stubbed, isolated),
      { extends: true, test: { name: 'isolated', include: isolated } },
    ],
    exclude: ['**/node_modules/**', '**/dist/**', ...listOmittedTests()],
    environment: 'node',
    globalSetup: 'scripts/vitest-setup.mjs',
    setupFiles: 'scripts/vitest-before-file.mjs',
    server: { deps: { external: [/\/shared\/dist\//, /\/compiled-client\//] } },
    pool: 'threads',
    maxWorkers: 2,
    testTimeout: isFull ? 600_000 : 60_000,
    hookTimeout: 30_000,
    allowOnly: false,
    cache: false,
  },
});
