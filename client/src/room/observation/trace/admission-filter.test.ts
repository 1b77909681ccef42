import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { createLargeEvent } from '../../../../testing/api-fixtures.js';
import { SafetyMonitor } from '../monitor/safety-monitor.js';
import { findLeader } from '../nodes/leader.js';
import { emptyNodeTable, reduceOwnTrace } from '../nodes/node-table.js';
import { findReportedMembership } from '../nodes/run-status.js';
import { type RunMembership, TraceAdmissionFilter, TraceEventBuffer } from './trace-event-buffer.js';

const voters = ['a', 'b', 'c'];
const raft: RunMembership = {
  id: 'r',
  protocol: 'raft',
  voters,
  servers: voters,
};

function event(node: string, seq = 1, instance = 'server'): TraceEvent {
  const at = { count: seq, clock: seq, atMs: seq, wallMs: seq };
  return { type: 'timerFired', timer: 'election', node, incarnation: 1, seq, run: 'r', instance, ...at };
}

/** Returns the events that are admitted in a room with this run. */
function admitted(run: RunMembership, ...events: TraceEvent[]): readonly TraceEvent[] {
  const admission = new TraceAdmissionFilter();
  admission.followRuns([run]);
  return admission.admit(events);
}

describe('filtering of the trace events that nodes report', () => {
  test('admits server events only from servers, and client events from any node', () => {
    const [voter, client] = [event('a'), event('d', 1, 'client')];
    expect(admitted(raft, voter, event('e'), client)).toEqual([voter, client]);
  });

  test('in a gossip run, accepts server events from every node', () => {
    const emitted = [event('a'), event('d')];
    expect(admitted({ ...raft, protocol: 'gossip' }, ...emitted)).toEqual(emitted);
  });

  test('holds events back until the room document lists their run and node', () => {
    const admission = new TraceAdmissionFilter();
    const emitted = [event('d', 1), event('d', 2, 'client'), event('d', 3)];
    expect(admission.admit([...emitted, event('a')])).toEqual([]);
    expect(admission.followRuns([raft])).toEqual([event('a')]);
    expect(admission.admit([event('d', 4, 'client')])).toEqual([]);
    expect(admission.followRuns([{ ...raft, servers: [...voters, 'd'] }])).toEqual([
      ...emitted,
      event('d', 4, 'client'),
    ]);
    expect(admission.followRuns([raft])).toEqual([]);
  });

  test("buffers events up to a limit, and a flood evicts only its sender's events", () => {
    const admission = new TraceAdmissionFilter();
    admission.followRuns([raft]);
    admission.admit([event('d')]);
    expect(admission.admit([event('d', 2, 'client')])).toEqual([]);
    const flood = Array.from({ length: 5_000 }, (_, i) => event('x', i));
    admission.admit(flood);
    expect(admission.followRuns([{ ...raft, servers: [...voters, 'd', 'x'] }])).toEqual([
      event('d'),
      event('d', 2, 'client'),
      ...flood.slice(-4_094),
    ]);
  });

  test('lets a node that runs no server report that a message for its server was lost', () => {
    const lost: TraceEvent = {
      ...event('d'),
      type: 'lost',
      message: 'a:1:1',
      from: 'a',
      to: 'd',
      reason: 'no-instance',
    };
    expect(admitted(raft, lost)).toEqual([lost]);
    expect(admitted(raft, { ...lost, report: 1 })).toEqual([]);
  });

  test('accepts an event that belongs to no protocol process only if it is a runtime event', () => {
    const gap: TraceEvent = { ...event('d', 1, ''), type: 'gap', missing: 1, reports: 0 };
    const vote: TraceEvent = {
      ...event('d', 2, ''),
      type: 'note',
      code: 'vote-granted',
      data: {},
      report: 1,
    };
    expect(admitted(raft, gap, vote)).toEqual([gap]);
  });
});

describe('a non-voter that sends fabricated trace events in which it is the leader', () => {
  const observation = {
    role: 'leader',
    epoch: Number.MAX_SAFE_INTEGER,
    leader: 'x',
    firstIndex: 1,
    lastIndex: 1,
    commitIndex: 1,
    appliedIndex: 1,
    logEpochs: [],
    voters: ['x'],
    detail: {},
  };

  function receiveForgedEvents(): TraceEventBuffer {
    const buffer = new TraceEventBuffer();
    buffer.followRuns([raft]);
    for (const node of ['x', 'y']) {
      buffer.receive(node, [
        { ...event(node), type: 'state', observation: { ...observation, leader: node }, timers: {} },
        { ...event(node, 2), type: 'applied', first: 5, last: 5, digest: 'false', report: 1 },
      ]);
    }
    buffer.receive('a', [{ ...event('a'), type: 'applied', first: 5, last: 5, digest: 'true', report: 1 }]);
    return buffer;
  }

  test('does not change the observed leader or voters', () => {
    const table = reduceOwnTrace(emptyNodeTable, receiveForgedEvents().events());
    expect(findReportedMembership(table, voters).voters).toEqual(voters);
    expect(findLeader(table)).toBeNull();
  });

  test('does not cause an invariant violation', () => {
    const run = { id: 'r', protocol: 'raft', voters, options: {} };
    const safety = new SafetyMonitor(run, receiveForgedEvents().events());
    expect(safety.verdict([])?.invariants.filter(({ verdict }) => verdict === 'violated')).toEqual([]);
    expect(safety.verdict([])?.invariants.some(({ verdict }) => verdict === 'holds')).toBe(true);
  });
});

test('holds back at most 8 MiB of large events, and keeps those of other nodes', () => {
  const admission = new TraceAdmissionFilter();
  admission.admit([event('a'), ...new Array<TraceEvent>(100).fill(createLargeEvent('r'))]);
  const nodes = admission.followRuns([{ ...raft, servers: [...voters, 'n1'] }]).map(({ node }) => node);
  expect(nodes).toEqual(['a', ...new Array<string>(10).fill('n1')]);
});

test('discards the buffered events of a removed node', () => {
  const admission = new TraceAdmissionFilter();
  admission.admit([event('a'), event('b')]);
  admission.followRuns([], ['b']);
  expect(admission.followRuns([raft])).toEqual([event('a')]);
});
