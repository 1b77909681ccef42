import { expect, test } from 'vitest';
import { createNodeTable } from '../../../../testing/api-fixtures.js';
import type { NodeInput } from '../../../room/observation/nodes/node-table.js';
import { isSilentOutage } from './current-state.js';
import { applyNodeInput } from './narration.js';
import { emptyNarration, type Narration } from './narration-state.js';

test.each([
  [1, true],
  [2, false],
])(
  'whether an outage was only silence, if the node returns in incarnation %i: %s',
  (incarnation, isSilent) => {
    const nodeTable = createNodeTable({ a: {} });
    const first = nodeTable.get('a')?.summary ?? expect.fail('no report');
    const inputs: readonly NodeInput[] = [
      { type: 'contact', node: 'a', contact: 'crashed' },
      { type: 'contact', node: 'a', contact: 'responding' },
      { type: 'trace', event: { ...first, incarnation, seq: 2 } },
    ];
    const narration = inputs.reduce<Narration>(
      (before, input, atMs) => applyNodeInput({}, before, input, { atMs, seenMs: atMs }),
      { ...emptyNarration, nodeTable },
    );
    expect(isSilentOutage(narration, 'a', 0)).toBe(isSilent);
  },
);
