import { defineConfig } from 'vitest/config';
import { prosePlugin } from './client/prose/compile.mjs';
import { isCompiled, redirectToCompiled } from './scripts/vitest-setup.mjs';

// `shared/protocols/testing/suite.ts` gives tests the same two facts, but is not compiled yet when Vitest loads this file.
const isSweep = Boolean(process.env['QUORATE_SWEEP_SEED']);
const isFull = isSweep || process.env['QUORATE_FULL'] === '1';

/** Files that get their own copy of every module. The others share a module cache, and must restore what they change. */
const isolated = [
  '**/*.isolated.*',
  // These tests measure retained memory, or use real sockets or processes whose events could arrive during a later file.
  '{shared/simulator/fuzzers,client/src/net/browser,signaling-server,e2e/bench/server-cluster,scripts}/**/*.test.{ts,mjs}',
];

/** Files that stub browser globals. They can leave effects behind that fail without those globals. */
const page = ['**/*.page.*'];

const plugins = isCompiled ? [redirectToCompiled('client')] : [];

export default defineConfig({
  plugins: [prosePlugin, isCompiled && redirectToCompiled('shared')],
  ssr: isCompiled ? {} : { resolve: { conditions: ['source', 'node'] } },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  test: {
    projects: [
      {
        extends: true,
        plugins,
        test: {
          name: 'pure',
          include: ['**/*.test.{ts,tsx}'],
          exclude: [...isolated, ...page],
          isolate: false,
        },
      },
      { extends: true, plugins, test: { name: 'page', include: page, isolate: false } },
      // `vi.mock` cannot replace the imports of a compiled module.
      { extends: true, test: { name: 'isolated', include: isolated } },
    ],
    exclude: [
      '**/{node_modules,dist,.git,.cache}/**',
      ...(process.env['QUORATE_QUICK'] === '1' ? ['**/*.integration.test.*'] : []),
      ...(isFull ? [] : ['**/*.full.test.*']),
      ...(isSweep ? [] : ['**/*.sweep.test.*']),
    ],
    tags: [{ name: 'seeded', description: 'A sweep repeats these tests with fresh seeds.' }],
    globalSetup: 'scripts/vitest-setup.mjs',
    setupFiles: 'scripts/vitest-before-file.mjs',
    server: { deps: { external: [/\/shared\/\w+\/dist\//, /\/compiled-client\//] } },
    pool: 'threads',
    maxWorkers: 2,
    testTimeout: isFull ? 600_000 : 60_000,
    hookTimeout: 30_000,
    // The default of one second is too short on a busy machine.
    expect: { poll: { timeout: 15_000 } },
    allowOnly: false,
    cache: false,
  },
});
