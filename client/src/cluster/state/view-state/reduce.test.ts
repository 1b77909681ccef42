import type { Observation, SequenceNumberProgress } from '@quorate/protocols/core';
import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { describe, expect, it, test } from 'vitest';
import { protocolViews } from '../../../protocols/registry.js';
import { localToClusterTime } from './clock.js';
import { findDivergentNodes } from './digests.js';
import { getInboxMessages } from './flights.js';
import { applyEventsToViewState } from './reduce.js';
import {
  emptyViewState,
  maxCompletedMessages,
  maxEventLogItems,
  maxInFlightMessages,
  type ViewState,
} from './state.js';
import { countMissingEvents } from './trace-counts.js';

const observation: Observation = {
  role: 'follower',
  epoch: 3,
  leader: 'b',
  firstIndex: 1,
  lastIndex: 5,
  commitIndex: 4,
  appliedIndex: 4,
  logEpochs: [[1, 3]],
  detail: {},
};
const info = { kind: 'AppendEntries', epoch: 3, entries: 1, summary: {} };

let seq = 0;
function event(node: string, body: TraceEventBody, at: Partial<TraceEvent> = {}): TraceEvent {
  seq += 1;
  const where = {
    node,
    incarnation: 1,
    seq,
    count: seq,
    run: 'r1',
    instance: 'server',
    clock: seq,
    atMs: 0,
    wallMs: 1000,
  };
  return { ...body, ...where, ...at } as TraceEvent;
}

function feed(
  state: ViewState,
  events: readonly TraceEvent[],
  nowMs = 1000,
  rules = protocolViews.raft.trace,
): ViewState {
  return applyEventsToViewState(rules, state, { run: 'r1', events, nowMs });
}

const keyframe = (speed: number, paused = false): TraceEventBody => ({
  type: 'keyframe',
  observation,
  digest: 'd',
  timers: {},
  speed,
  paused,
});

describe('applyEventsToViewState', () => {
  it('returns equal states for equal inputs and does not modify the previous state', () => {
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1))]);
    const frozen = structuredClone(start);
    const next = [event('a', { type: 'sent', message: 'a:1:1', to: 'b', info, bytes: 9 })];
    expect(feed(start, next)).toEqual(feed(start, next));
    expect(start).toEqual(frozen);
  });

  it('reuses the objects of nodes that have not changed', () => {
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1)), event('b', keyframe(1))]);
    const after = feed(start, [event('a', { type: 'state', observation, timers: {} })]);
    expect(after.nodes.get('b')).toBe(start.nodes.get('b'));
    expect(after.nodes.get('a')).not.toBe(start.nodes.get('a'));
  });

  it('ignores events of another run and resets the state when a new run starts', () => {
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1))]);
    expect(feed(start, [event('c', keyframe(1), { run: 'r0' })]).nodes.has('c')).toBe(false);
    expect(
      applyEventsToViewState(protocolViews.raft.trace, start, { run: 'r2', events: [], nowMs: 1 }).nodes.size,
    ).toBe(0);
  });

  it('tracks a message as it is sent, queued at its receiver and delivered', () => {
    const sent = event('a', { type: 'sent', message: 'm', to: 'b', info, bytes: 9 });
    const arrived = event('b', { type: 'arrived', message: 'm', from: 'a', info, dueAtMs: 40 }, { atMs: 10 });
    const delivered = event('b', { type: 'delivered', message: 'm', from: 'a', info }, { wallMs: 1040 });
    const waiting = feed(feed(emptyViewState('r1'), [event('a', keyframe(1)), sent]), [arrived]);
    expect(getInboxMessages(waiting, 'b').map((flight) => flight.id)).toEqual(['m']);
    expect(waiting.flights.get('m')?.endMs).toBe(30);
    const done = feed(waiting, [delivered]);
    expect(done.flights.size).toBe(0);
    expect(done.completed.map((flight) => [flight.end, flight.from, flight.to])).toEqual([
      ['delivered', 'a', 'b'],
    ]);
  });

  it('does not show a message as in flight if its delivery was reported before its sending', () => {
    const sent = event('a', { type: 'sent', message: 'm', to: 'b', info, bytes: 9 });
    const delivered = event('b', { type: 'delivered', message: 'm', from: 'a', info });
    const state = feed(feed(emptyViewState('r1'), [delivered]), [sent]);
    expect(state.flights.size).toBe(0);
    expect(state.completed).toMatchObject([{ id: 'm', from: 'a', to: 'b', end: 'delivered' }]);
  });

  it('records why a message was lost and never dates the loss before the sending', () => {
    const sent = event('a', { type: 'sent', message: 'm', to: 'b', info, bytes: 9 }, { wallMs: 1000 });
    const lost = event(
      'b',
      { type: 'lost', message: 'm', from: 'a', to: 'b', reason: 'cut' },
      { wallMs: 990 },
    );
    const [flight] = feed(emptyViewState('r1'), [sent, lost]).completed;
    expect(flight?.reason).toBe('cut');
    expect(flight?.endMs).toBeGreaterThanOrEqual(flight?.sentMs ?? Number.POSITIVE_INFINITY);
  });

  it('marks the messages queued at a node as lost when it crashes', () => {
    const arrived = event('b', { type: 'arrived', message: 'm', from: 'a', info, dueAtMs: 40 });
    const view = feed(emptyViewState('r1'), [arrived, event('b', { type: 'crashed', why: 'closed' })]);
    expect(getInboxMessages(view, 'b')).toEqual([]);
    expect(view.completed[0]?.reason).toBe('crashed');
    expect(view.nodes.get('b')?.nodeState).toBe('crashed');
  });

  it('shows only the latest incarnation’s inbox, although the trace lacks the crash and the start', () => {
    const arrive = (message: string, incarnation: number): TraceEvent =>
      event('b', { type: 'arrived', message, from: 'a', info, dueAtMs: 40 }, { incarnation });
    const arrivals = [arrive('lost', 1), arrive('m1', 2), arrive('late', 1), arrive('m2', 2)];
    const view = feed(emptyViewState('r1'), [event('b', keyframe(1)), ...arrivals]);
    expect(getInboxMessages(view, 'b').map(({ id }) => id)).toEqual(['m1', 'm2']);
  });

  it('keeps a node crashed when a late event from an earlier incarnation arrives', () => {
    const later = { incarnation: 2 };
    const crashed = event('a', { type: 'crashed', why: 'closed' }, later);
    const view = feed(emptyViewState('r1'), [event('a', keyframe(1), later), crashed]);
    const after = feed(view, [event('a', { type: 'state', observation, timers: {} })]);
    expect(after.nodes.get('a')?.nodeState).toBe('crashed');
  });

  it('logs a crash once even if both the member list and the node’s trace report it', () => {
    const timers = { election: { setAtMs: 0, dueAtMs: 200 } };
    const start = feed(emptyViewState('r1'), [event('a', { ...keyframe(1), timers } as TraceEventBody)]);
    const gone = applyEventsToViewState(protocolViews.raft.trace, start, {
      run: 'r1',
      events: [],
      nowMs: 1500,
      down: ['a'],
    });
    expect(gone.nodes.get('a')).toMatchObject({ nodeState: 'crashed', timers: {}, sinceMs: 500 });
    const reported = event('a', { type: 'crashed', why: 'closed' }, { wallMs: 1600 });
    const again = applyEventsToViewState(protocolViews.raft.trace, gone, {
      run: 'r1',
      events: [reported],
      nowMs: 1600,
      down: ['a'],
    });
    expect(again.eventLog.filter((item) => item.code === 'crashed')).toHaveLength(1);
    const back = event('a', { type: 'started', recovered: true }, { incarnation: 2, wallMs: 1700 });
    const up = applyEventsToViewState(protocolViews.raft.trace, again, {
      run: 'r1',
      events: [back],
      nowMs: 1700,
      down: [],
    });
    expect(up.nodes.get('a')?.nodeState).toBe('running');
  });

  it('records a restart once even if both the member list and the node’s trace report it', () => {
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1))]);
    const reported = ({ narration }: ViewState) => narration.events.map(({ kind }) => kind);
    const gone = applyEventsToViewState(protocolViews.raft.trace, start, {
      run: 'r1',
      events: [],
      nowMs: 1500,
      down: ['a'],
    });
    expect(gone.narration.nodeTable.get('a')?.kind).toBe('crashed');
    const again = applyEventsToViewState(protocolViews.raft.trace, gone, {
      run: 'r1',
      events: [],
      nowMs: 1600,
      down: [],
    });
    expect(again.narration.nodeTable.get('a')?.kind).toBe('unknown');
    expect(reported(again)).toEqual(['crashed']);
    const begun = event('a', { type: 'started', recovered: true }, { incarnation: 2, wallMs: 1700 });
    expect(reported(feed(again, [begun], 1700))).toEqual(['crashed', 'restarted']);
  });

  it('does not count a crashed node as running when its tab is reopened', () => {
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1))]);
    const closed = { run: 'r1', events: [], nowMs: 1500, down: ['a'] };
    const gone = applyEventsToViewState(protocolViews.raft.trace, start, closed);
    const reopened = feed(gone, [
      event('a', { type: 'started', recovered: true }, { incarnation: 2 }),
      event('a', { type: 'crashed', why: 'closed' }, { incarnation: 2 }),
    ]);
    expect(reopened.narration.nodeTable.get('a')?.kind).toBe('crashed');
  });

  it('displays the state of a node’s protocol server, not that of its client', () => {
    const client = event('a', keyframe(1), { instance: 'client' });
    expect(feed(emptyViewState('r1'), [client]).nodes.get('a')?.observation ?? null).toBeNull();
  });

  it('scales cluster time by the speed and stops it while paused', () => {
    const slow = feed(emptyViewState('r1'), [event('a', keyframe(0.1))]);
    expect(localToClusterTime(slow.clock, 1500) - localToClusterTime(slow.clock, 1000)).toBeCloseTo(50);
    const pause = event('a', { type: 'speed', speed: 0.1, paused: true }, { wallMs: 2000 });
    const paused = feed(slow, [pause], 2000);
    expect(localToClusterTime(paused.clock, 9000)).toBe(localToClusterTime(paused.clock, 2000));
  });

  it('converts a node’s timers to the shared view clock', () => {
    const timers = { election: { setAtMs: 500, dueAtMs: 700 } };
    const start = feed(emptyViewState('r1'), [event('a', keyframe(1))]);
    const view = feed(start, [
      event('a', { type: 'state', observation, timers }, { atMs: 600, wallMs: 1000 }),
    ]);
    const now = localToClusterTime(view.clock, 1000);
    expect(view.nodes.get('a')?.timers['election']).toEqual({ setMs: now - 100, dueMs: now + 100 });
  });

  it('maps events from machines with different wall clocks onto one clock', () => {
    const view = feed(emptyViewState('r1'), [
      event('a', keyframe(1), { wallMs: 1000 }),
      event('b', keyframe(1), { wallMs: 900_000 }),
    ]);
    const crashes = ['a', 'b'].map((node, i) =>
      event(node, { type: 'crashed', why: 'x' }, { wallMs: i === 0 ? 1250 : 900_250 }),
    );
    const after = feed(view, crashes, 1250);
    expect(after.nodes.get('a')?.sinceMs).toBe(after.nodes.get('b')?.sinceMs);
  });

  it('merges equivalent events into one line of the event log', () => {
    const follows: TraceEventBody = { type: 'role', role: 'follower', epoch: 3, leader: 'c' };
    const note: TraceEventBody = { type: 'note', code: 'vote-refused', data: { to: 'c' } };
    const view = feed(emptyViewState('r1'), [
      event('a', follows),
      event('b', follows),
      event('a', note),
      event('a', note),
    ]);
    expect(view.eventLog.map((item) => [item.code, item.count])).toEqual([
      ['role:follower', 2],
      ['note:vote-refused', 2],
    ]);
    expect(view.eventLog[0]?.data['nodes']).toBe('a b');
  });

  it('never logs a node as following a leader that has already crashed, in either order of arrival', () => {
    const follows = event(
      'a',
      { type: 'role', role: 'follower', epoch: 3, leader: 'c' },
      { atMs: 1_000, wallMs: 2_000 },
    );
    const crashed = event('c', { type: 'crashed', why: 'closed' }, { atMs: 900, wallMs: 1_900 });
    const begun = feed(emptyViewState('r1'), [event('a', keyframe(1)), event('c', keyframe(1))]);
    const reported = (...events: readonly TraceEvent[]) =>
      events.reduce((view, each) => feed(view, [each], 3_000), begun).eventLog.map(({ code }) => code);
    expect(reported(crashed, follows)).toEqual(['crashed']);
    expect(reported(follows, crashed)).toEqual(['crashed']);
    expect(reported({ ...follows, atMs: 100, wallMs: 1_100 }, crashed)).toEqual(['role:follower', 'crashed']);
  });

  it('merges the repeated events of a failing election into single lines of the event log', () => {
    const refused = (reason: string): TraceEventBody => ({
      type: 'note',
      code: 'pre-vote-refused',
      data: { to: 'c', term: 4, reason },
    });
    const tries: TraceEventBody = { type: 'role', role: 'pre-candidate', epoch: 3, leader: null };
    const lost: TraceEventBody = { type: 'note', code: 'pre-vote-not-won', data: { term: 3, yes: 1, no: 2 } };
    const round = (wallMs: number) => [
      event('c', tries, { wallMs }),
      event('a', refused('log-older'), { wallMs }),
      event('b', refused('log-older'), { wallMs }),
      event('d', refused('leader-active'), { wallMs }),
      event('c', lost, { wallMs }),
    ];
    const view = feed(emptyViewState('r1'), [1000, 5000, 9000].flatMap(round), 9000);
    expect(view.eventLog.map((item) => [item.code, item.count, item.data['nodes']])).toEqual([
      ['role:pre-candidate', 3, 'c'],
      ['note:pre-vote-refused', 6, 'a b'],
      ['note:pre-vote-refused', 3, 'd'],
      ['note:pre-vote-not-won', 3, undefined],
    ]);
  });

  it('merges failure detectors’ suspicions of one node into one line if they are close in time', () => {
    const suspects: TraceEventBody = {
      type: 'note',
      code: 'node-suspected',
      data: { node: 'd', incarnation: 1, isReported: false },
    };
    const start = ['a', 'b', 'c'].map((node) => event(node, keyframe(1)));
    const notes = (
      [
        ['a', 1_000],
        ['b', 2_000],
        ['c', 3_000],
        ['a', 4_000],
        ['b', 20_000],
      ] as const
    ).map(([node, wallMs]) => event(node, suspects, { instance: 'detector', wallMs }));
    const view = notes.reduce(
      (state, one) => feed(state, [one], one.wallMs, protocolViews.reliable.trace),
      feed(emptyViewState('r1'), start, 1_000),
    );
    expect(view.eventLog.map((item) => [item.code, item.data['nodes']])).toEqual([
      ['note:node-suspected', 'a b c'],
      ['note:node-suspected', 'a'],
      ['note:node-suspected', 'b'],
    ]);
  });

  it('does not log the start, role or stop of a helper process such as the failure detector', () => {
    const role: TraceEventBody = { type: 'role', role: 'detector', epoch: 0, leader: null };
    const bodies: readonly TraceEventBody[] = [
      { type: 'started', recovered: false },
      role,
      { type: 'stopped' },
    ];
    const events = bodies.map((body) => event('a', body, { instance: 'detector' }));
    expect(feed(emptyViewState('r1'), events).eventLog).toEqual([]);
  });

  it('assigns a queued message to the inbox of the process that receives it', () => {
    const sent = event('a', { type: 'sent', message: 'm', to: 'b', info, bytes: 9 }, { instance: 'client' });
    const arrived = event('b', { type: 'arrived', message: 'm', from: 'a', info, dueAtMs: 30 });
    const view = feed(emptyViewState('r1'), [sent, arrived]);
    expect(getInboxMessages(view, 'b').map(({ instance }) => instance)).toEqual(['server']);
  });

  it('does not log the role changes of clients', () => {
    const role: TraceEventBody = { type: 'role', role: 'client', epoch: 0, leader: 'b' };
    expect(feed(emptyViewState('r1'), [event('a', role, { instance: 'client' })]).eventLog).toEqual([]);
  });

  it('limits the numbers of in-flight messages, completed messages and log items', () => {
    const many = Array.from({ length: 5000 }, (_, i) => [
      event('a', { type: 'sent', message: `s${i}`, to: 'b', info, bytes: 1 }),
      event('a', { type: 'sent', message: `d${i}`, to: 'b', info, bytes: 1 }),
      event('b', { type: 'delivered', message: `d${i}`, from: 'a', info }),
      event('a', { type: 'note', code: `code-${i}`, data: {} }),
    ]).flat();
    const view = feed(emptyViewState('r1'), many);
    expect(view.flights.size).toBe(maxInFlightMessages);
    expect(view.completed.length).toBe(maxCompletedMessages);
    expect(view.eventLog.length).toBe(maxEventLogItems);
  });

  it('discards a message whose arrival is never reported, even while the run is paused', () => {
    const arrived: TraceEventBody = { type: 'arrived', message: 'm2', from: 'a', info, dueAtMs: 50 };
    const view = feed(emptyViewState('r1'), [
      event('a', keyframe(1, true)),
      event('a', { type: 'sent', message: 'm1', to: 'b', info, bytes: 1 }),
      event('b', arrived),
    ]);
    expect([...feed(view, [], 2000).flights.keys()]).toEqual(['m1', 'm2']);
    expect([...feed(view, [], 9000).flights.keys()]).toEqual(['m2']);
  });

  it('counts a node’s trace events as missing until they arrive', () => {
    const role: TraceEventBody = { type: 'role', role: 'leader', epoch: 1, leader: 'a' };
    const view = feed(emptyViewState('r1'), [
      // The keyframe's count shows a late joiner how many events it has missed.
      event('a', keyframe(1), { count: 40 }),
      event('a', { type: 'gap', missing: 6, reports: 0 }, { count: 50 }),
      event('a', { type: 'timerFired', timer: 'election' }, { count: 51 }),
      event('b', { type: 'timerFired', timer: 'election' }, { count: 3, incarnation: 7 }),
      event('b', { type: 'timerFired', timer: 'election' }, { count: 1, incarnation: 8 }),
    ]);
    expect(countMissingEvents(view.tallies)).toEqual({ events: 52, reports: 0 });
    const later = feed(view, [
      event('a', role, { count: 2, report: 1 }),
      event('b', role, { count: 2, report: 1, incarnation: 7 }),
    ]);
    expect(countMissingEvents(later.tallies)).toEqual({ events: 50, reports: 0 });
  });

  it('counts how many of the missing trace events are needed to check invariants', () => {
    const applied: TraceEventBody = { type: 'applied', first: 1, last: 1, digest: 'd' };
    const view = feed(emptyViewState('r1'), [
      event('a', applied, { count: 1, report: 1 }),
      event('a', applied, { count: 5, report: 5 }),
      event('a', { type: 'gap', missing: 2, reports: 2 }, { count: 7, report: 6 }),
    ]);
    expect(countMissingEvents(view.tallies)).toEqual({ events: 5, reports: 5 });
  });

  it('inserts deliveries from before a restart in order when they are reported late', () => {
    const delivery = { type: 'delivery', origin: 'b', originIncarnation: 1, bytes: 1, digest: 'd' } as const;
    const reported = (sequence: number, isRecovered: boolean): TraceEventBody => ({
      ...delivery,
      sequence,
      preview: `${sequence}`,
      isRecovered,
    });
    const view = feed(emptyViewState('r1'), [
      event('a', { type: 'started', recovered: true }, { incarnation: 2 }),
      event('a', reported(1, true), { incarnation: 2 }),
      event('a', reported(3, false), { incarnation: 2 }),
      event('a', reported(1, false)),
      event('a', reported(2, false)),
      event('a', { type: 'crashed', why: 'an internal assertion failed' }),
    ]);
    expect(view.nodes.get('a')?.nodeState).toBe('running');
    expect(view.deliveries.get('a')?.shown.map(({ preview }) => preview)).toEqual(['1', '2', '3']);
  });

  it('does not show a node as running when its start is reported after its tab has closed', () => {
    const down = { run: 'r1', nowMs: 1000, down: ['a'] };
    const start = applyEventsToViewState(protocolViews.raft.trace, emptyViewState('r1'), {
      ...down,
      events: [],
    });
    const view = applyEventsToViewState(protocolViews.raft.trace, start, {
      ...down,
      events: [event('a', { type: 'started', recovered: false })],
    });
    expect(view.nodes.get('a')?.nodeState).toBe('crashed');
  });

  it('inserts a late log item at its chronological position', () => {
    const role = (epoch: number): TraceEventBody => ({ type: 'role', role: 'leader', epoch, leader: 'a' });
    const view = feed(emptyViewState('r1'), [
      event('a', role(3), { wallMs: 60_000 }),
      event('a', role(4), { wallMs: 90_000 }),
      event('a', role(1), { wallMs: 20_000 }),
      event('a', role(2), { wallMs: 40_000 }),
    ]);
    expect(view.eventLog.map(({ epoch }) => epoch)).toEqual([1, 2, 3, 4]);
    expect(new Set(view.eventLog.map(({ key }) => key)).size).toBe(4);
  });

  it('merges commits into one line of the event log only if no other event lies between them', () => {
    const committed = (first: number, last: number): TraceEventBody => ({
      type: 'note',
      code: 'committed',
      data: { first, last, term: 1, holders: 'a b' },
    });
    const crashed: TraceEventBody = { type: 'crashed', why: 'closed' };
    const clocks = ['a', 'b', 'c'].map((node) => event(node, keyframe(1)));
    const notes = [
      event('a', committed(1, 1), { wallMs: 1_000 }),
      event('a', committed(2, 3), { wallMs: 1_100 }),
      event('b', crashed, { wallMs: 1_200 }),
      event('a', committed(4, 4), { wallMs: 1_300 }),
      event('c', crashed, { wallMs: 1_250 }),
    ];
    const begun = feed(emptyViewState('r1'), clocks);
    const view = notes.reduce((state, one, i) => feed(state, [one], 1_000 + 100 * i), begun);
    const reported = view.eventLog.map(({ code, node, data }) => [code, node, data['first'], data['last']]);
    expect(reported).toEqual([
      ['note:committed', 'a', 1, 3],
      ['crashed', 'b', undefined, undefined],
      ['crashed', 'c', undefined, undefined],
      ['note:committed', 'a', 4, 4],
    ]);
  });
});

/**
 * Builds a PBFT state event for a replica that has executed up to `executed` and holds `batches`, each with
 * `commits` commits.
 */
const replica = (
  executed: number,
  batches: Readonly<Record<number, string>>,
  commits = 3,
): TraceEventBody => {
  const shown = Object.entries(batches).map(([position, digest]): SequenceNumberProgress => {
    const sequence = Number(position);
    const phase = sequence > executed ? 'pre-prepared' : 'executed';
    return { sequence, phase, epoch: 0, prepares: 3, commits, digest, isNull: false };
  });
  const slots = { low: 0, high: 32, executed, last: executed, quorum: 3, shown };
  return { type: 'state', observation: { ...observation, slots }, timers: {} };
};

test('records each node’s batch digests by position for comparison with other nodes', () => {
  const state = feed(emptyViewState('r1'), [
    event('a', replica(1, { 1: 'p' })),
    event('a', replica(2, { 2: 'q' })),
  ]);
  expect([...(state.batches.get('a') ?? [])]).toEqual([
    [1, 'p'],
    [2, 'q'],
  ]);
});

test('shows a replica with a conflicting batch as divergent until it installs a newer snapshot', () => {
  const listDivergent = ({ batches }: ViewState) =>
    [7, 16].flatMap((position) => [...findDivergentNodes(batches, ['a', 'b', 'd'], position)]);
  const reported = feed(emptyViewState('r1'), [
    event('d', replica(6, { 7: 'another' }, 0)),
    ...['a', 'b'].map((node) => event(node, replica(7, { 7: 'batch' }))),
    ...['a', 'b'].map((node) => event(node, replica(16, { 16: 'last' }))),
  ]);
  expect(listDivergent(reported)).toEqual(['d']);
  // The replica has discarded its batches for a stable checkpoint but has not fetched the state yet.
  const fetching = feed(reported, [event('d', replica(6, {}))]);
  expect(listDivergent(fetching)).toEqual(['d']);
  const installed = { type: 'snapshot', phase: 'installed', index: 16, peer: null, bytes: 1 } as const;
  // If the checkpoint is not stable yet, the replica still holds its old batches.
  for (const left of [{}, { 7: 'another', 16: 'another' }]) {
    const caughtUp = feed(fetching, [event('d', installed), event('d', replica(16, left, 0))]);
    expect(listDivergent(caughtUp)).toEqual([]);
    expect([...(caughtUp.batches.get('a')?.keys() ?? [])]).toEqual([7, 16]);
  }
  // A replica that executes faster than it reports has skipped nothing, so its earlier digests remain.
  const faster = feed(reported, [event('a', replica(40, { 40: 'later' }))]);
  expect([...(faster.batches.get('a')?.keys() ?? [])]).toEqual([7, 16, 40]);
  expect(listDivergent(faster)).toEqual(['d']);
});

test('a page opened during a pause shows the correct remaining time on each timer, even if traces arrive late', () => {
  const timers = { election: { setAtMs: 0, dueAtMs: 300 } };
  const traceOf = (node: string) => [
    event(node, { type: 'speed', speed: 0.1, paused: false }),
    event(node, { type: 'state', observation, timers }),
    event(node, { type: 'speed', speed: 0.1, paused: true }, { atMs: 100, wallMs: 2_000 }),
  ];
  const { nodes, clock } = feed(feed(emptyViewState('r1'), traceOf('a'), 60_000), traceOf('b'), 62_000);
  const nowMs = localToClusterTime(clock, 63_000);
  expect([...nodes.values()].map((node) => (node.timers['election']?.dueMs ?? 0) - nowMs)).toEqual([
    200, 200,
  ]);
});

test('a message that was held before a restart is not held, even if its event arrives after the restart', () => {
  const held = event('a', { type: 'held', to: 'b', info, untilResume: false });
  const restarted = event('a', { type: 'state', observation, timers: {} }, { incarnation: 2 });
  const empty = emptyViewState(null);
  expect(feed(empty, [held]).held.size).toBe(1);
  expect(feed(feed(empty, [restarted]), [held]).held.size).toBe(0);
});
