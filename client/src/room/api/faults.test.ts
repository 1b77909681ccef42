import { beforeEach, expect, test } from 'vitest';
import type { DocumentChange } from '../document/changes.js';
import { createDocument } from '../document/document.js';
import type { Room } from '../room.js';
import { createRunEntry } from '../testing/run-entry.js';
import { createVirtualPage } from '../testing/virtual-page.js';
import type { Done } from '../tools/done.js';
import { RoomByzantine } from './byzantine.js';
import { RoomFaults } from './faults.js';
import { RoomAccess } from './room-access.js';

const nodes = ['a', 'b', 'c'].map((name) => name.padEnd(26, 'x'));
const [a = '', b = ''] = nodes;
const run = createRunEntry('run', nodes, { protocol: 'pbft' });

let changes: DocumentChange[];
let byzantine: string[];
let faults: RoomFaults;

beforeEach(() => {
  changes = [];
  byzantine = [];
  const room = {
    page: createVirtualPage(),
    canControl: true,
    document: { ...createDocument('maple-otter-42', a, 1), runs: [run] },
    runInView: run,
    info: () => ({ tabs: nodes.map((id) => ({ id })) }),
    change: (change: DocumentChange, done: Done) => {
      changes.push(change);
      done(null);
    },
    byzantine: {
      add: (_: unknown, node: string, strategy: string, plan: number, done: Done) => {
        byzantine.push(`${node} ${strategy} ${plan}`);
        done(null);
      },
    },
  };
  const access = new RoomAccess();
  access.room = room as unknown as Room;
  faults = new RoomFaults(access, new RoomByzantine(access));
});

test('replaces network faults without affecting Byzantine behaviour', async () => {
  const cut = { kind: 'cut', from: a, to: b } as const;
  const [id] = await faults.set([cut]);
  expect(changes).toEqual([{ kind: 'faults', run: 'run', end: 'all', add: [{ id, fault: cut }] }]);
  expect(byzantine).toEqual([]);
});

test("forwards a Byzantine fault to its node and returns the node's id as the fault id", async () => {
  const cut = { kind: 'cut', from: a, to: b } as const;
  const byzantineNode = { kind: 'byzantine', node: b, strategy: 'silent' } as const;
  expect((await faults.set([byzantineNode, cut]))[1]).toBe(b);
  expect(await faults.add({ ...byzantineNode, plan: 7 })).toBe(b);
  expect([changes.length, byzantine]).toEqual([1, [`${b} silent 1`, `${b} silent 7`]]);
  // Setting only a Byzantine fault leaves the network faults unchanged.
  await faults.set([byzantineNode]);
  expect(changes).toHaveLength(1);
});

test('rejects an unknown node or fault id without changing anything', async () => {
  const stranger = { kind: 'cut', from: 'z', to: '*' } as const;
  await expect(faults.set([stranger])).rejects.toMatchObject({ code: 'unknown-node' });
  await expect(faults.add({ kind: 'byzantine', node: 'z', strategy: 'silent' })).rejects.toMatchObject({
    code: 'unknown-node',
  });
  await expect(faults.remove('nothing')).rejects.toMatchObject({ code: 'bad-fault' });
  expect([changes, byzantine]).toEqual([[], []]);
});
