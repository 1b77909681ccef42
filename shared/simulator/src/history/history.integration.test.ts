import { assert, nextFloat, seedRandom, shuffled } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { listProtocolNames } from '@quorate/protocols/manifest';
import { isFull } from '@quorate/protocols/testing/suite.js';
import { maxBreakpoints } from '@quorate/runtime';
import { parseEvidence } from '@quorate/runtime/evidence';
import { getSupportedStrategies, maxFaults, parseFault } from '@quorate/runtime/faults';
import { encodeOperation } from '@quorate/runtime/store';
import type { TraceEvent } from '@quorate/runtime/trace';
import { deriveNodeId } from '@quorate/runtime/wire';
import { describe, expect, it } from 'vitest';
import { createSimulatedIdentity, verifySimulatedSignature } from '../cluster/crypto.js';
import { findSimulatedProtocol } from '../simulated.js';
import type { SimulatedProtocol } from '../verification.js';
import { applyAction, type SimulationAction } from './actions.js';
import {
  ClusterHistory,
  type HistoryListeners,
  omitAction,
  rewindBranch,
  undoLastAction,
} from './history.js';
import { InteractiveCluster } from './interactive-cluster.js';
import { maxMessageLatencyMs } from './trace-buffer.js';

const identities = ['Ada', 'Minji', 'Jun', 'Sam', 'Noor'].map(createSimulatedIdentity);
const ids = identities.map(({ id }) => id);
const [ada = '', minji = '', jun = '', sam = '', client = ''] = ids;
const voters = [ada, minji, jun, sam];

/** Returns the options of a cluster with four voters and one client. */
function optionsFor(name: string, options: object = {}) {
  const protocol = findSimulatedProtocol(name);
  assert(protocol !== null, 'the protocol is registered');
  const protocolOptions = protocol.parseOptions(options);
  return { room: 'room', run: 'run', protocol, protocolOptions, identities, voters, seed: 1 };
}

/** Returns a history that has had time to elect a leader. */
function start(name = 'raft', listeners: HistoryListeners = {}): ClusterHistory {
  const history = new ClusterHistory(optionsFor(name), listeners);
  history.advance(2_000);
  return history;
}

function submit({ kind }: SimulatedProtocol, node: string, value: string): SimulationAction {
  const operation = kind === 'log' ? encodeOperation({ op: 'put', path: '/x', value }) : encodeValue(value);
  return { type: 'propose', node, operation };
}

function cutOff(node: string): SimulationAction {
  const faults = [
    parseFault({ kind: 'cut', from: node, to: '*' }),
    parseFault({ kind: 'cut', from: '*', to: node }),
  ];
  return { type: 'addFaults', faults: faults.map((fault, i) => ({ id: `cut${i}`, fault })) };
}

const leaderOf = ({ cluster }: ClusterHistory): string => cluster.leader?.id ?? expect.fail('no leader');
const traceOf = ({ trace }: ClusterHistory): string => JSON.stringify(trace.all);

/** Returns actions of every kind that can affect a protocol. */
function scriptFor(protocol: SimulatedProtocol): readonly SimulationAction[] {
  const strategies = getSupportedStrategies(protocol);
  const read = encodeOperation({ op: 'get', path: '/x' });
  const drop = parseFault({ kind: 'drop', from: '*', to: '*', rate: 0.1 });
  const slowClock = parseFault({ kind: 'clock', node: jun, rate: 0.9 });
  const hold = { action: 'hold', on: { event: 'send' }, nodes: [jun] } as const;
  const disturbances: readonly SimulationAction[] = [
    { type: 'addFaults', faults: [drop, slowClock].map((fault) => ({ id: fault.kind, fault })) },
    { type: 'crash', node: minji },
    { type: 'restart', node: minji },
    { type: 'addBreakpoint', id: 'hold', breakpoint: hold },
    { type: 'removeBreakpoints', ids: ['hold'] },
    { type: 'setSpeed', speed: 0.5 },
    { type: 'pause' },
    { type: 'resume' },
  ];
  return disturbances.flatMap((disturbance, i): SimulationAction[] => [
    { type: 'removeByzantine', node: ada },
    ...strategies
      .filter((_, at) => at % disturbances.length === i % strategies.length)
      .map((strategy) => ({ type: 'addByzantine', node: ada, strategy, plan: 1 }) as const),
    protocol.kind === 'log' && i % 3 === 2
      ? { type: 'read', node: client, operation: read }
      : submit(protocol, ids[i % ids.length] ?? client, `value ${i}`),
    disturbance,
  ]);
}

describe('a cluster restored from a checkpoint', () => {
  it.each([
    ...listProtocolNames().map((name) => [name, {}] as const),
    ...(isFull ? [['multi-paxos', { leaseReads: true }] as const] : []),
  ])('has the trace of the uninterrupted run with a Byzantine node: %s %j', (name, options) => {
    const trace: string[] = [];
    const cluster = new InteractiveCluster(optionsFor(name, options), {
      onTrace: (events) => trace.push(JSON.stringify(events)),
    });
    const { scheduler } = cluster;
    const script = scriptFor(cluster.options.protocol);
    script.forEach((action, i) => {
      const perform = () => applyAction(cluster, action, (result) => trace.push(JSON.stringify(result)));
      scheduler.schedule(1_000 + (1_200 * i) / script.length, perform);
    });
    const endMs = 3_000;
    const random = seedRandom(1);
    const points = [0.5, 1_050, 1_201, 1_502, 1_651, 1_960, 2_101].map((atMs) => {
      // Stop a few events later, while the messages and writes that an action caused are pending.
      scheduler.advanceTo(atMs);
      cluster.runUntil(atMs + 40, () => nextFloat(random) < 0.3);
      return { checkpoint: cluster.checkpoint(), length: trace.length };
    });
    scheduler.advanceTo(endMs);
    const [expected, violations] = [trace.splice(0), [...cluster.monitor.violations]];
    expect(expected.join()).toContain('"delivered"');
    for (const { checkpoint, length } of shuffled(random, points).slice(0, isFull ? undefined : 3)) {
      checkpoint.restore();
      scheduler.advanceTo(endMs);
      expect(trace.splice(0)).toEqual(expected.slice(length));
      expect(cluster.monitor.violations).toEqual(violations);
    }
  });
});

describe('ClusterHistory', () => {
  it('returns to any earlier point of any branch with the trace that it had then', () => {
    const history = start();
    const visit = () => ({ branch: history.branch, trace: traceOf(history) });
    const visited = [visit()];
    for (const action of scriptFor(history.cluster.options.protocol).slice(0, 12)) {
      history.perform(action);
      history.advance(333);
      visited.push(visit());
    }
    history.seek(rewindBranch(history.branch, 3_100));
    history.perform(cutOff(sam));
    history.advance(1_500);
    visited.push(visit());
    for (const { branch, trace } of shuffled(seedRandom(1), visited)) {
      expect(history.seek(branch)).toBe(true);
      expect([history.branch, traceOf(history) === trace]).toEqual([branch, true]);
    }
  });

  it('replays a branch over several calls to `seek`, without calling listeners', () => {
    const original = start();
    original.perform({ type: 'crash', node: leaderOf(original) });
    original.advance(5_000, () => original.cluster.leader !== null);
    original.perform(submit(original.cluster.options.protocol, client, 'pizza'));
    original.advance(1_000);
    const unexpected = () => expect.fail('a listener was called');
    const copy = new ClusterHistory(optionsFor('raft'), { onTrace: unexpected, onResult: unexpected });
    const progress: number[] = [];
    while (!copy.seek(original.branch, 1_000)) progress.push(copy.nowMs);
    expect(progress.slice(0, 3)).toEqual([1_000, 2_000, 3_000]);
    expect(traceOf(copy) === traceOf(original)).toBe(true);
  });

  it('undoes the last action that is not a pause', () => {
    const history = start();
    const leader = leaderOf(history);
    expect(undoLastAction(history.branch)).toBeNull();
    history.perform({ type: 'crash', node: leader });
    history.advance(2_000);
    history.perform({ type: 'pause' });
    history.seek(undoLastAction(history.branch) ?? expect.fail('nothing to undo'));
    expect([history.branch, leaderOf(history)]).toEqual([{ actions: [], nowMs: 2_000 }, leader]);
  });

  it('omits one action and replays the later ones', () => {
    const history = start();
    const leader = leaderOf(history);
    history.perform(cutOff(leader));
    history.advance(2_000);
    history.perform({ type: 'crash', node: client });
    expect(leaderOf(history)).not.toBe(leader);
    const { branch, cluster } = history;
    history.seek(omitAction(branch, branch.actions[0] ?? expect.fail('no action')));
    expect([history.nowMs, leaderOf(history), cluster.node(client).up]).toEqual([4_000, leader, false]);
  });

  it('keeps a bounded number of checkpoints', () => {
    const history = start();
    history.perform({ type: 'pause' });
    for (let second = 0; second < 300; second++) history.advance(1_000);
    expect(history.checkpointCount).toBe(192);
    for (let i = 0; i < 50; i++) {
      history.seek(rewindBranch(history.branch, history.nowMs - 1));
      history.perform({ type: 'crash', node: client });
    }
    expect(history.checkpointCount).toBe(224);
  });

  it('does not record an action that fails', () => {
    const history = start();
    const step = { kind: 'deliver', message: 'none' } as const;
    expect(history.perform({ type: 'step', node: ada, step })).toBe('not-paused');
    expect(() => history.perform({ type: 'crash', node: 'nobody' })).toThrow(RangeError);
    expect(() => history.perform({ type: 'setSpeed', speed: 0 })).toThrow(RangeError);
    expect([history.branch.actions, history.cluster.speed]).toEqual([[], 1]);
  });

  it('rejects more faults or breakpoints than a run may have', () => {
    const history = start();
    const fault = parseFault({ kind: 'delay', from: '*', to: '*' });
    const faults = Array.from({ length: maxFaults + 1 }, (_, i) => ({ id: `delay${i}`, fault }));
    expect(() => history.perform({ type: 'setFaults', faults })).toThrow(RangeError);
    history.perform({ type: 'setFaults', faults: faults.slice(1) });
    expect(() => history.perform(cutOff(ada))).toThrow(RangeError);
    const breakpoint = { action: 'hold', on: { event: 'send' } } as const;
    for (let i = 0; i < maxBreakpoints; i++)
      history.perform({ type: 'addBreakpoint', id: `${i}`, breakpoint });
    expect(() => history.perform({ type: 'addBreakpoint', id: 'extra', breakpoint })).toThrow(RangeError);
  });
});

describe('the stored trace', () => {
  it('keeps the messages sent just before a pause, however long the pause lasts', () => {
    const emitted: TraceEvent[] = [];
    const history = start('raft', { onTrace: (events) => emitted.push(...events) });
    history.advance(10_000);
    const sinceMs = history.nowMs - maxMessageLatencyMs;
    history.perform({ type: 'pause' });
    history.advance(10_000);
    const [sent = [], kept = []] = [emitted, history.trace.all].map((events) =>
      events.filter(({ type }) => type === 'sent'),
    );
    expect(kept).toEqual(expect.arrayContaining(sent.filter(({ wallMs }) => wallMs > sinceMs)));
    expect(kept.length).toBeGreaterThan(0);
    expect(kept.length).toBeLessThan(sent.length / 2);
  });

  it('keeps the deliveries of log entries, and of messages that were in flight when slow motion ended', () => {
    const emitted: TraceEvent[] = [];
    const history = start('raft', { onTrace: (events) => emitted.push(...events) });
    const idsOf = (events: readonly TraceEvent[], type: 'arrived' | 'delivered') =>
      events.flatMap((event) => (event.type === type ? [event.message] : []));
    const waiting = (events: readonly TraceEvent[]) =>
      idsOf(events, 'arrived').filter((id) => !idsOf(events, 'delivered').includes(id));
    const countCopies = (events: readonly TraceEvent[]) =>
      events.filter((event) => event.type === 'delivered' && event.info.entries > 0).length;
    history.perform({ type: 'setSpeed', speed: 1 / 20 });
    while (waiting(emitted).length === 0) history.advance(50);
    history.perform({ type: 'setSpeed', speed: 1 });
    history.perform(submit(history.cluster.options.protocol, client, 'tea'));
    history.advance(8_000);
    expect(waiting(history.trace.all)).toEqual([]);
    expect(countCopies(history.trace.all)).toBe(countCopies(emitted));
  });
});

describe('an interactive cluster', () => {
  it('answers a request at every node, including one that is only a client', () => {
    const results: boolean[] = [];
    const history = start('raft', { onResult: (_action, { ok }) => results.push(ok) });
    for (const node of ids) history.perform(submit(history.cluster.options.protocol, node, node));
    expect(history.advance(2_000, () => results.length === ids.length)).toBe(true);
    expect(results).not.toContain(false);
    expect(history.cluster.observed(client)).toBeNull();
  });

  it('starts a server on a client that becomes a voter', () => {
    const results: boolean[] = [];
    const history = start('raft', { onResult: (_action, { ok }) => results.push(ok) });
    history.perform({ type: 'reconfigure', node: ada, voters: ids });
    history.advance(3_000);
    expect([results, history.cluster.observed(client)?.voters?.length]).toEqual([[true], 5]);
  });

  it('shows messages in transit in slow motion, and delivers one by one while paused', () => {
    const history = start();
    const { cluster } = history;
    const follower = voters.find((id) => id !== leaderOf(history)) ?? expect.fail('no follower');
    const waiting = () => cluster.node(follower).runtime?.run('run')?.waitingMessages() ?? [];
    history.perform({ type: 'setSpeed', speed: 1 / 20 });
    expect(history.advance(10_000, () => waiting().length > 0)).toBe(true);
    history.perform({ type: 'pause' });
    history.advance(5_000);
    const [message = ''] = waiting();
    expect(history.perform({ type: 'step', node: follower, step: { kind: 'deliver', message } })).toBeNull();
    history.advance(100);
    const events = history.trace.all.filter((event) => 'message' in event && event.message === message);
    expect(events.map(({ type }) => type)).toEqual(['sent', 'arrived', 'delivered']);
  });

  it('pauses every node at a breakpoint, and removes the breakpoint on resuming', () => {
    const history = start();
    const { cluster } = history;
    const breakpoint = { action: 'pause', on: { event: 'candidacy' } } as const;
    history.perform({ type: 'addBreakpoint', id: 'b', breakpoint });
    history.perform({ type: 'crash', node: leaderOf(history) });
    history.advance(5_000);
    expect(cluster.nodes.filter(({ runtime }) => runtime?.paused)).toHaveLength(4);
    expect(cluster.observed(cluster.breakpoints[0]?.hitBy ?? '')?.role).toBe('candidate');
    history.perform({ type: 'resume' });
    expect([history.advance(5_000, () => cluster.leader !== null), cluster.breakpoints]).toEqual([true, []]);
  });

  it('crashes a node at a breakpoint only once', () => {
    const history = start();
    const leader = history.cluster.node(leaderOf(history));
    const breakpoint = { action: 'crash', on: { event: 'send' }, nodes: [leader.id] } as const;
    history.perform({ type: 'addBreakpoint', id: 'b', breakpoint });
    expect(history.advance(1_000, () => !leader.up)).toBe(true);
    history.perform({ type: 'restart', node: leader.id });
    expect(history.advance(2_000, () => !leader.up)).toBe(false);
  });

  it('continues after a violation, with evidence that anyone can verify', () => {
    const history = start('pbft');
    const { cluster } = history;
    const { protocol } = cluster.options;
    const primary = leaderOf(history);
    const colluders = [primary, voters.find((id) => id !== primary) ?? ''];
    for (const node of colluders) {
      expect(cluster.byzantineNodes.size).toBe(0);
      history.perform({ type: 'addByzantine', node, strategy: 'colluding', plan: 1 });
    }
    for (const node of [...ids, ...ids]) {
      history.perform(submit(protocol, node, `${history.nowMs}`));
      history.advance(200);
    }
    expect(cluster.violation?.step).toBeLessThan(cluster.monitor.steps);
    const event = history.trace.all.find((each) => each.type === 'evidence') ?? expect.fail('no evidence');
    const { signer, publicKey, statements } =
      parseEvidence(event, { room: 'room', run: 'run', protocol, voters }) ?? expect.fail('invalid evidence');
    expect(deriveNodeId(publicKey)).toBe(signer);
    const [first, second] = statements;
    expect(verifySimulatedSignature(publicKey, first.bytes, first.signature)).toBe(true);
    expect(verifySimulatedSignature(publicKey, second.bytes, second.signature)).toBe(true);
    expect(verifySimulatedSignature(publicKey, first.bytes, second.signature)).toBe(false);
  });
});
