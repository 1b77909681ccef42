import { beforeEach, describe, expect, test } from 'vitest';
import { QuorateError } from '../../api/error.js';
import type { TabInfo } from '../../api/types.js';
import type { Lab, LabOutcome } from '../../node/index.js';
import type { Change } from '../document/changes.js';
import { createDocument, type RunEntry, runInView, runOf } from '../document/document.js';
import type { OrderAction } from '../news/order.js';
import type { Room } from '../room.js';
import { runEntry } from '../testing/run-entry.js';
import { quietPage } from '../testing/virtual-page.js';
import type { Done } from '../tools/done.js';
import { Telemetry } from '../trace/telemetry.js';
import { Quorate } from './quorate.js';

const node = (n: number): string => `node${n}`.padEnd(26, 'x');

const group = (number: number, ...nodes: number[]): RunEntry =>
  runEntry(`run${number}`, nodes.map(node), { group: number, paused: true });
const one = group(1, 0, 1, 2);
const two: RunEntry = {
  ...group(2, 3, 4, 5),
  revealed: [{ node: node(3), strategy: 'silent', ended: false }],
};

/** Where a node's event stands in its trace. */
const at = { life: 1, seq: 1, count: 1, report: 1, instance: 'server', clock: 1, atMs: 1, wallMs: 1 };

const tab = (n: number): TabInfo => ({
  id: node(n),
  name: `tab ${n}`,
  self: n === 0,
  host: n === 0,
  coHost: false,
  watching: false,
  link: 'direct',
  presence: 'here',
  // Crashed by button, one of each group.
  lab: n === 1 || n === 4 ? 'crashed' : 'running',
  hidden: false,
  browser: '',
  roundTripMs: null,
});

let changes: Change[];
let orders: [node: string, action: OrderAction][];
let asked: unknown[];
/** A cluster's answer to this tab's own node. */
let answer: LabOutcome;
let refusal: QuorateError | null;
let telemetry: Telemetry;
let summaries: Telemetry;

beforeEach(() => {
  changes = [];
  orders = [];
  asked = [];
  answer = { ok: true, result: new Uint8Array() };
  refusal = null;
  telemetry = new Telemetry(100);
  summaries = new Telemetry(100);
});

/** The API of node `self` in a room of eight where two groups run; the host drives. */
function enter(self: number, picked: string | null = null, runs: RunEntry[] = [one, two]): Quorate {
  const document = { ...createDocument('maple-otter-42', node(0), 1), runs };
  const lab: Pick<Lab, 'alive' | 'control'> = {
    alive: true,
    control: (run, action, done) => {
      asked.push([run, action]);
      done(answer);
    },
  };
  for (const told of [telemetry, summaries]) told.followRuns(runs);
  const quorate = new Quorate();
  const room = {
    self: node(self),
    mayDrive: true,
    document,
    lab,
    run: runOf(document, node(self)),
    runInView: runInView(document, node(self), picked),
    info: () => ({ tabs: Array.from({ length: 8 }, (_, n) => tab(n)) }),
    isUp: (id: string) => id !== node(1) && id !== node(4),
    links: { askServers: () => undefined, inOrderOfJoining: (nodes: readonly string[]) => [...nodes] },
    lies: { endAll: (_: RunEntry, done: Done) => done(null) },
    trace: {
      telemetry,
      summaries,
      evidence: { provedLiars: () => new Set() },
      lookForAWhile: () => undefined,
    },
    onChange: () => () => undefined,
    page: quietPage(),
    change: (change: Change, done: Done) => {
      changes.push(change);
      done(null);
    },
    order: (to: string, action: OrderAction, done: Done) => {
      orders.push([to, action]);
      done(refusal);
    },
  };
  quorate.attach(room as unknown as Room);
  return quorate;
}

describe('what drives the lab', () => {
  test('acts on the group that this tab looks at, or on the one that is named', async () => {
    const quorate = enter(0);
    await quorate.resume();
    await enter(0, 'run2').resume();
    await quorate.pause('run2');
    await quorate.pace.set(0.5, 'run2');
    await quorate.faults.set([{ kind: 'cut', from: '*', to: '*' }], 'run2');
    expect(changes.map((change) => ('run' in change ? change.run : null))).toEqual([
      'run1',
      'run2',
      'run2',
      'run2',
      'run2',
    ]);
    await expect(quorate.pause('run3')).rejects.toMatchObject({ code: 'not-running' });
  });

  test('steps at a node of that group, and at no other', async () => {
    const quorate = enter(0);
    await quorate.step({ node: node(2), fire: 'election' });
    expect(orders).toMatchObject([[node(2), { kind: 'fire' }]]);
    await expect(quorate.step({ node: node(3), fire: 'election' })).rejects.toMatchObject({
      code: 'unknown-node',
    });
  });

  test('calms one group: what has crashed in another stays so', async () => {
    await enter(0).calm();
    expect(orders).toEqual([[node(1), 'restart']]);
    expect(changes).toEqual([{ kind: 'pause', run: 'run1', paused: false, until: null }]);
  });

  test('starts whole: voters that had crashed are back, or nothing starts', async () => {
    const quorate = enter(0, null, []);
    await quorate.start({ protocol: 'raft', voters: [0, 1, 2].map(node) });
    await quorate.groups.split([[1, 2, 3].map(node)]);
    expect(orders).toEqual([
      [node(1), 'restart'],
      [node(4), 'restart'],
      [node(1), 'restart'],
    ]);
    expect(changes.map(({ kind }) => kind)).toEqual(['start', 'split']);
    refusal = new QuorateError('unreachable', 'out of reach');
    await expect(quorate.start({ protocol: 'raft', voters: [0, 1, 2].map(node) })).rejects.toBe(refusal);
    expect(changes).toHaveLength(2);
  });
});

test('who lies in one group is left out of the verdict on that one alone', () => {
  const quorate = enter(0);
  telemetry.heard(node(0), [{ type: 'started', recovered: false, node: node(0), run: 'run1', ...at }]);
  expect(quorate.safety('run1')?.leftOut).toEqual([]);
  expect(quorate.safety('run2')?.leftOut).toEqual([node(3)]);
});

describe('the voters of a group', () => {
  test('are changed by its own node; who comes is added first, and who goes leaves the group after', async () => {
    const voters = [0, 1, 6].map(node);
    await enter(0).reconfigure(voters);
    expect(asked).toEqual([['run1', { kind: 'reconfigure', voters }]]);
    expect(changes).toEqual([
      { kind: 'addServers', run: 'run1', servers: [node(6)] },
      { kind: 'retireServers', run: 'run1', nodes: [node(2)] },
    ]);
  });

  test('are asked of the one that leads by who is in another group, or in none, as soon as there is one', async () => {
    const action = { kind: 'transferLeadership', to: node(3) } as const;
    const log = { firstIndex: 1, lastIndex: 1, commitIndex: 1, appliedIndex: 1, logReigns: [] };
    const observation = { role: 'leader', reign: 1, leader: node(5), ...log, detail: {} };
    for (const [i, self] of [0, 7].entries()) {
      const done = enter(self, 'run2').transferLeadership(action.to);
      expect(orders).toEqual([]);
      summaries.heard(node(5), [
        { type: 'state', observation, timers: {}, node: node(5), run: 'run2', ...at, report: i + 1 },
      ]);
      await done;
      expect(orders.splice(0)).toEqual([[node(5), { kind: 'control', run: 'run2', action }]]);
    }
    expect(asked).toEqual([]);
  });

  test('let go whom they could not take, where it is sure that they did not', async () => {
    const voters = [0, 1, 6].map(node);
    const left = { kind: 'retireServers', run: 'run1', nodes: [node(6)] };
    answer = { ok: false, error: 'not-caught-up' };
    await expect(enter(0).reconfigure(voters)).rejects.toMatchObject({ code: 'not-caught-up' });
    expect(changes.at(-1)).toEqual(left);
    changes = [];
    answer = { ok: false, error: 'timeout' };
    await expect(enter(0).reconfigure(voters)).rejects.toMatchObject({ code: 'timeout' });
    expect(changes.map(({ kind }) => kind)).toEqual(['addServers']);
  });
});

test('a tab in no group sends nothing, and says why', async () => {
  const quorate = enter(7);
  expect(quorate.status()).toMatchObject({ run: 'run1', group: 'Group 1', takesPart: false, role: null });
  await expect(quorate.submit({ op: 'get', path: '/a' })).rejects.toMatchObject({ code: 'watching' });
  await expect(quorate.inputs()).rejects.toMatchObject({ code: 'watching' });
});
