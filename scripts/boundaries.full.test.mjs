import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { findImportViolations } from './boundaries/check.mjs';

const files = {
  // Allowed imports.
  'client/src/app/main.ts': "import '../ui/Button.js';",
  'client/src/ui/Button.test.tsx': "import '../app/main.js';",
  'shared/protocols/src/core/index.ts': "export * from './ids.js';",
  'shared/protocols/src/core/ids.ts': 'export type Id = string;',
  'shared/protocols/src/common/index.ts': "import '../core/index.js';",
  'shared/grader/src/sdk/index.ts': 'export type Program = string;',
  'shared/simulator/mutants/index.ts': '',
  'client/src/editor/mount.ts': "import '../../../shared/grader/src/sdk/index.js';",
  'client/src/app/lazy.ts': "import('../editor/mount.js');",
  'shared/protocols/src/zab/index.ts': "import '../common/index.js';",
  // Forbidden imports.
  'client/src/protocols/raft/view.ts': "import '../zab/view.js';",
  'client/src/protocols/zab/view.ts': '',
  'client/src/ui/Button.tsx':
    "export const Button = () => <a onClick={() => import('../workbench/home.js')} />;",
  'client/src/workbench/home.ts': "import './missing.js';",
  'client/src/cluster/a.ts': "import type { B } from './b.js'; export type A = B[];",
  'client/src/cluster/b.ts': "import type { A } from './a.js'; export type B = { a: A };",
  'client/src/editor/groups/group.ts': "import './test/fixture.js';",
  'client/src/editor/groups/test/fixture.ts': '',
  'client/src/activities/lab/driver.ts': "import '../../course/raft/unit.js';",
  'client/src/course/raft/unit.ts': "import '../pbft/unit.js';",
  'client/src/course/pbft/unit.ts': '',
  'client/src/misc/helper.ts': "import '../cluster/a.js';",
  'shared/protocols/src/raft/index.ts': "import '../zab/index.js';",
  'shared/runtime/src/util/index.ts': "import '../../../grader/src/sdk/index.js';",
  'client/src/net/deep.ts': "import '../../../shared/protocols/src/core/ids.js';",
  'client/src/net/bugs.ts': "import '../../../shared/simulator/mutants/index.js';",
  'client/src/app/eager.ts': "import '../editor/mount.js';",
};

it('reports an example of each kind of forbidden import, and no allowed import', async () => {
  const root = mkdtempSync(path.join(os.tmpdir(), 'quorate-boundaries-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [file, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(root, file)), { recursive: true });
    writeFileSync(path.join(root, file), content);
  }
  expect(await findImportViolations(root, ['client', 'shared'])).toEqual([
    'folder-has-no-layer: client/src/misc/helper.ts -> client/src/cluster/a.ts',
    'grader-only-on-demand: client/src/app/eager.ts -> client/src/editor/mount.ts',
    'independent-protocols: client/src/protocols/raft/view.ts -> client/src/protocols/zab/view.ts',
    'layers: client/src/activities/lab/driver.ts -> client/src/course/raft/unit.ts',
    'layers: client/src/course/raft/unit.ts -> client/src/course/pbft/unit.ts',
    'layers: client/src/ui/Button.tsx -> client/src/workbench/home.ts',
    'layers: shared/protocols/src/raft/index.ts -> shared/protocols/src/zab/index.ts',
    'layers: shared/runtime/src/util/index.ts -> shared/grader/src/sdk/index.ts',
    'no-cycles: client/src/cluster/a.ts -> client/src/cluster/b.ts',
    'no-cycles: client/src/cluster/b.ts -> client/src/cluster/a.ts',
    'no-test-code-in-src: client/src/editor/groups/group.ts -> client/src/editor/groups/test/fixture.ts',
    'no-tools-in-src: client/src/net/bugs.ts -> shared/simulator/mutants/index.ts',
    'no-unresolved-imports: client/src/workbench/home.ts -> ./missing.js',
    'packages-only-through-index: client/src/net/deep.ts -> shared/protocols/src/core/ids.ts',
  ]);
});
