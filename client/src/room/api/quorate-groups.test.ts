import { beforeEach, describe, expect, test } from 'vitest';
import { createRunEntry } from '../../../testing/room/run-entry.js';
import { createFakePageEnvironment } from '../../../testing/room/virtual-page.js';
import { QuorateError } from '../../api/error.js';
import type { TabInfo } from '../../api/types.js';
import { SafetyMonitor } from '../../monitor/safety-monitor.js';
import type { NodeHandle, RequestOutcome } from '../../node/index.js';
import type { NodeAction } from '../control-plane/remote-command.js';
import type { DocumentChange } from '../document/changes.js';
import {
  createRoomDocument,
  findActiveRunForNode,
  findDisplayedRun,
  type RunEntry,
} from '../document/document.js';
import type { Room } from '../room.js';
import type { DoneCallback } from '../tools/done.js';
import { TraceEventBuffer } from '../trace/trace-event-buffer.js';
import { Quorate } from './quorate.js';

const node = (n: number): string => `node${n}`.padEnd(26, 'x');

const group = (number: number, ...nodes: number[]): RunEntry =>
  createRunEntry(`run${number}`, nodes.map(node), { group: number, paused: true });
const one = group(1, 0, 1, 2);
const two: RunEntry = {
  ...group(2, 3, 4, 5),
  revealed: [{ node: node(3), strategy: 'silent', ended: false }],
};

/** The common envelope fields of a trace event. */
const at = { incarnation: 1, seq: 1, count: 1, report: 1, instance: 'server', clock: 1, atMs: 1, wallMs: 1 };

const tab = (n: number): TabInfo => ({
  id: node(n),
  name: `tab ${n}`,
  self: n === 0,
  host: n === 0,
  coHost: false,
  watching: false,
  link: 'direct',
  presence: 'here',
  // One node in each group was crashed manually.
  nodeState: n === 1 || n === 4 ? 'crashed' : 'running',
  hidden: false,
  browser: '',
  roundTripMs: null,
});

let changes: DocumentChange[];
let orders: [node: string, action: NodeAction][];
let requested: unknown[];
/** The reply that the fake cluster gives to this tab's requests. */
let answer: RequestOutcome;
let refusal: QuorateError | null;
let buffer: TraceEventBuffer;
let summaries: TraceEventBuffer;

beforeEach(() => {
  changes = [];
  orders = [];
  requested = [];
  answer = { ok: true, result: new Uint8Array() };
  refusal = null;
  buffer = new TraceEventBuffer(100);
  summaries = new TraceEventBuffer(100);
});

/**
 * Creates the scripting API for tab number `self`, which may control the cluster. Its room has eight tabs and
 * two running groups.
 */
function enter(self: number, picked: string | null = null, runs: RunEntry[] = [one, two]): Quorate {
  const document = { ...createRoomDocument('maple-otter-42', node(0), 1), runs };
  const nodeHandle: Pick<NodeHandle, 'alive' | 'control'> = {
    alive: true,
    control: (run, action, done) => {
      requested.push([run, action]);
      done(answer);
    },
  };
  for (const source of [buffer, summaries]) source.followRuns(runs);
  const quorate = new Quorate();
  quorate.enableSafetyChecks(() => new SafetyMonitor());
  const room = {
    self: node(self),
    canControl: true,
    document,
    nodeHandle,
    run: findActiveRunForNode(document, node(self)),
    runInView: findDisplayedRun(document, node(self), picked),
    info: () => ({ tabs: Array.from({ length: 8 }, (_, n) => tab(n)) }),
    isUp: (id: string) => id !== node(1) && id !== node(4),
    links: { ensureServerLinks: () => undefined },
    reachability: { inOrderOfJoining: (nodes: readonly string[]) => [...nodes] },
    byzantine: { endAll: (_: RunEntry, done: DoneCallback) => done(null) },
    trace: {
      buffer,
      summaries,
      evidence: { provenByzantineNodes: () => new Set() },
      followForScript: () => undefined,
    },
    onChange: () => () => undefined,
    page: createFakePageEnvironment(),
    change: (change: DocumentChange, done: DoneCallback) => {
      changes.push(change);
      done(null);
    },
    sendCommand: (to: string, action: NodeAction, done: DoneCallback) => {
      orders.push([to, action]);
      done(refusal);
    },
  };
  quorate.attach(room as unknown as Room);
  return quorate;
}

describe('controlling a room that is split into several clusters (groups)', () => {
  test("a command acts on the displayed group unless another group's run id is passed", async () => {
    const quorate = enter(0);
    await quorate.resume();
    await enter(0, 'run2').resume();
    await quorate.pause('run2');
    await quorate.speed.set(0.5, 'run2');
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

  test('rejects single-stepping a node that is not in the group', async () => {
    const quorate = enter(0);
    await quorate.step({ node: node(2), fire: 'election' });
    expect(orders).toMatchObject([[node(2), { kind: 'fire' }]]);
    await expect(quorate.step({ node: node(3), fire: 'election' })).rejects.toMatchObject({
      code: 'unknown-node',
    });
  });

  test('clears faults in one group without restarting crashed nodes in another', async () => {
    await enter(0).clearFaults();
    expect(orders).toEqual([[node(1), 'restart']]);
    expect(changes).toEqual([{ kind: 'pause', run: 'run1', paused: false, until: null }]);
  });

  test('a run starts only after its crashed voters have been restarted successfully', async () => {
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

test('excludes a Byzantine node from the safety check of its own group only', () => {
  const quorate = enter(0);
  buffer.receive(node(0), [{ type: 'started', recovered: false, node: node(0), run: 'run1', ...at }]);
  expect(quorate.safety('run1')?.excluded).toEqual([]);
  expect(quorate.safety('run2')?.excluded).toEqual([node(3)]);
});

describe('membership changes in a group', () => {
  test("updates the room's list of servers when a membership change adds and removes voters", async () => {
    const voters = [0, 1, 6].map(node);
    await enter(0).reconfigure(voters);
    expect(requested).toEqual([['run1', { kind: 'reconfigure', voters }]]);
    expect(changes).toEqual([
      { kind: 'addServers', run: 'run1', servers: [node(6)] },
      { kind: 'retireServers', run: 'run1', nodes: [node(2)] },
    ]);
  });

  test("forwards a membership change from a tab outside the group to the group's leader, once one is elected", async () => {
    const action = { kind: 'transferLeadership', to: node(3) } as const;
    const log = { firstIndex: 1, lastIndex: 1, commitIndex: 1, appliedIndex: 1, logEpochs: [] };
    const observation = { role: 'leader', epoch: 1, leader: node(5), ...log, detail: {} };
    for (const [i, self] of [0, 7].entries()) {
      const done = enter(self, 'run2').transferLeadership(action.to);
      expect(orders).toEqual([]);
      summaries.receive(node(5), [
        { type: 'state', observation, timers: {}, node: node(5), run: 'run2', ...at, report: i + 1 },
      ]);
      await done;
      expect(orders.splice(0)).toEqual([[node(5), { kind: 'control', run: 'run2', action }]]);
    }
    expect(requested).toEqual([]);
  });

  test("takes new voters off the room's list of servers if the change fails, but not if it times out", async () => {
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

test('rejects requests with a `watching` error when the tab is in no group', async () => {
  const quorate = enter(7);
  expect(quorate.status()).toMatchObject({ run: 'run1', group: 'Group 1', isMember: false, role: null });
  await expect(quorate.submit({ op: 'get', path: '/a' })).rejects.toMatchObject({ code: 'watching' });
});
