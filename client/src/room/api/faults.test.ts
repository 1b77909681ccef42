import { beforeEach, expect, test } from 'vitest';
import { createFakePageEnvironment, createRunEntry } from '../../../testing/room/fixtures.js';
import type { Room } from '../room.js';
import type { DocumentChange } from '../state/changes/changes.js';
import { createRoomDocument } from '../state/document/document.js';
import type { DoneCallback } from '../state/done-callback.js';
import { createByzantineApi } from './byzantine.js';
import { RoomFaultsApi } from './faults.js';
import { RoomApiPreconditions } from './preconditions.js';

const nodes = ['a', 'b', 'c'].map((name) => name.padEnd(26, 'x'));
const [a = '', b = ''] = nodes;
const run = createRunEntry('run', nodes, { protocol: 'pbft' });

let changes: DocumentChange[];
let byzantine: string[];
let faults: RoomFaultsApi;

beforeEach(() => {
  changes = [];
  byzantine = [];
  const room = {
    self: a,
    page: createFakePageEnvironment(),
    canControl: true,
    document: { ...createRoomDocument('maple-otter-42', a, 1), runs: [run] },
    runInView: run,
    info: () => ({ tabs: nodes.map((id) => ({ id })) }),
    change: (change: DocumentChange, done: DoneCallback) => {
      changes.push(change);
      done(null);
    },
    byzantine: {
      add: (_: unknown, node: string, strategy: string, plan: number, done: DoneCallback) => {
        byzantine.push(`${node} ${strategy} ${plan}`);
        done(null);
      },
    },
  };
  const preconditions = new RoomApiPreconditions();
  preconditions.room = room as unknown as Room;
  faults = new RoomFaultsApi(preconditions, createByzantineApi(preconditions));
});

test('replacing the list of network faults leaves Byzantine nodes unchanged', async () => {
  const cut = { kind: 'cut', from: a, to: b } as const;
  const [id] = await faults.set([cut]);
  expect(changes).toEqual([{ kind: 'faults', run: 'run', end: 'all', add: [{ id, fault: cut }] }]);
  expect(byzantine).toEqual([]);
});

test("adding a Byzantine fault sends it to the affected node and returns that node's id as the fault id", async () => {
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
