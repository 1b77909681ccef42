import { beforeEach, expect, test } from 'vitest';
import type { Change } from '../document/changes.js';
import { createDocument } from '../document/document.js';
import type { Room } from '../room.js';
import { runEntry } from '../testing/run-entry.js';
import { quietPage } from '../testing/virtual-page.js';
import type { Done } from '../tools/done.js';
import { RoomFaults } from './faults.js';
import { RoomLies } from './lies.js';
import { RoomAccess } from './room-access.js';

const nodes = ['a', 'b', 'c'].map((name) => name.padEnd(26, 'x'));
const [a = '', b = ''] = nodes;
const run = runEntry('run', nodes, { protocol: 'pbft' });

let changes: Change[];
let lies: string[];
let faults: RoomFaults;

beforeEach(() => {
  changes = [];
  lies = [];
  const room = {
    page: quietPage(),
    mayDrive: true,
    document: { ...createDocument('maple-otter-42', a, 1), runs: [run] },
    runInView: run,
    info: () => ({ tabs: nodes.map((id) => ({ id })) }),
    change: (change: Change, done: Done) => {
      changes.push(change);
      done(null);
    },
    lies: {
      add: (_: unknown, node: string, strategy: string, plan: number, done: Done) => {
        lies.push(`${node} ${strategy} ${plan}`);
        done(null);
      },
    },
  };
  const access = new RoomAccess();
  access.room = room as unknown as Room;
  faults = new RoomFaults(access, new RoomLies(access));
});

test('replaces network faults without affecting Byzantine behaviour', async () => {
  const cut = { kind: 'cut', from: a, to: b } as const;
  const [id] = await faults.set([cut]);
  expect(changes).toEqual([{ kind: 'faults', run: 'run', end: 'all', add: [{ id, fault: cut }] }]);
  expect(lies).toEqual([]);
});

test("forwards a Byzantine fault to its node and returns the node's id as the fault id", async () => {
  const cut = { kind: 'cut', from: a, to: b } as const;
  const liar = { kind: 'byzantine', node: b, strategy: 'silent' } as const;
  expect((await faults.set([liar, cut]))[1]).toBe(b);
  expect(await faults.add({ ...liar, plan: 7 })).toBe(b);
  expect([changes.length, lies]).toEqual([1, [`${b} silent 1`, `${b} silent 7`]]);
  // Setting only a Byzantine fault leaves the network faults unchanged.
  await faults.set([liar]);
  expect(changes).toHaveLength(1);
});

test('rejects an unknown node or fault id without changing anything', async () => {
  const stranger = { kind: 'cut', from: 'z', to: '*' } as const;
  await expect(faults.set([stranger])).rejects.toMatchObject({ code: 'unknown-node' });
  await expect(faults.add({ kind: 'byzantine', node: 'z', strategy: 'silent' })).rejects.toMatchObject({
    code: 'unknown-node',
  });
  await expect(faults.remove('nothing')).rejects.toMatchObject({ code: 'bad-fault' });
  expect([changes, lies]).toEqual([[], []]);
});
