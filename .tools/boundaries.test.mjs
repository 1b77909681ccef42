import { describe, expect, it } from 'vitest';
import { findForbiddenImports, readSources } from './boundaries.mjs';
import { repositoryRoot } from './process.mjs';

describe('the module boundary check', () => {
  it("finds no violation in the project's source files", () => {
    expect(findForbiddenImports(readSources(repositoryRoot, ['shared/src', 'client/src']))).toEqual([]);
  });

  it.each([
    [
      "that bypasses another folder's index.ts",
      'shared/src/runtime/run.ts',
      "import { a } from '../core/ids.js';",
    ],
    [
      'that bypasses index.ts and spans several lines',
      'shared/src/runtime/run.ts',
      "import type {\n  A,\n} from '../core/ids.js';",
    ],
    [
      'that bypasses index.ts in a re-export',
      'shared/src/runtime/index.ts',
      "export * from '../core/ids.js';",
    ],
    [
      'that bypasses index.ts dynamically',
      'client/src/views/app.ts',
      "const a = import('../room/roster.js');",
    ],
    [
      "of another protocol's internals",
      'shared/src/consensus/pbft/a.ts',
      "import { a } from '../raft/log.js';",
    ],
    [
      'from a client folder into a higher layer',
      'client/src/mesh/link.ts',
      "import { a } from '../room/index.js';",
    ],
    [
      'from a room folder into a higher layer',
      'client/src/room/tabs/roster.ts',
      "import { a } from '../remote-commands/remote-commands.js';",
    ],
  ])('reports a violation for an import %s', (_what, file, source) => {
    const faces = ['shared/src/core', 'shared/src/consensus/raft', 'client/src/room'];
    const files = new Map([
      ...faces.map((face) => /** @type {const} */ ([`${face}/index.ts`, ''])),
      [file, source],
    ]);
    expect(findForbiddenImports(files)).toHaveLength(1);
  });

  it.each([
    ["through a folder's index.ts", 'shared/src/runtime/run.ts', "import { a } from '../core/index.js';"],
    ['within one folder', 'shared/src/core/quorum.ts', "import { a } from './ids.js';"],
    ['in a test', 'shared/src/runtime/run.test.ts', "import { a } from '../core/ids.js';"],
    [
      'from a client folder into a lower layer',
      'client/src/views/app.ts',
      "import { a } from '../room/index.js';",
    ],
  ])('allows an import %s', (_what, file, source) => {
    const files = new Map([
      ['shared/src/core/index.ts', ''],
      ['client/src/room/index.ts', ''],
      [file, source],
    ]);
    expect(findForbiddenImports(files)).toEqual([]);
  });
});
