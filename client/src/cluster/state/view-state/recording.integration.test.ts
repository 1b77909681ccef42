import { serverInstanceName } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import { faultKinds, findSimulatedProtocol, runSeedSimulation, simulatedRunId } from '@quorate/simulator';
import { beforeAll, expect, test } from 'vitest';
import { createLargeEvent } from '../../../../testing/api-fixtures.js';
import { protocolViews } from '../../../protocols/registry.js';
import { refineOffsetsFromMessages } from './clock-offsets.js';
import { TraceRecording } from './recording.js';
import { applyEventsToViewState } from './reduce.js';
import { emptyViewState, maxRecordedItems, type ViewState } from './state.js';

/** Extracts the parts of a view state that the panels display. */
const shownOf = ({ nodes, narration, eventLog, completed }: ViewState) => ({
  nodes: [...nodes.values()].map(({ id, nodeState, observation }) => ({ id, nodeState, observation })),
  events: narration.events,
  eventLog: eventLog.map(({ node, code }) => ({ node, code })),
  seen: completed.slice(-50).map(({ id, seenMs }) => ({ id, seenMs })),
});

let events: readonly TraceEvent[] = [];

beforeAll(() => {
  const protocol = findSimulatedProtocol('raft');
  if (protocol === null) throw new Error('The simulator has no protocol named raft.');
  const traced: TraceEvent[] = [];
  const faults = new Set(faultKinds);
  runSeedSimulation({
    protocol,
    nodes: 5,
    seed: 7,
    steps: 1_500,
    faults,
    onTrace: (batch) => traced.push(...batch),
  });
  events = traced.toSorted((a, b) => a.wallMs - b.wallMs);
});

/** Returns the live view state at each tenth of the run. */
function live(): readonly { readonly atMs: number; readonly view: ViewState }[] {
  const endMs = events.at(-1)?.wallMs ?? 0;
  const shown: { atMs: number; view: ViewState }[] = [];
  let view = emptyViewState(simulatedRunId);
  let taken = 0;
  for (let tenth = 1; tenth <= 10; tenth++) {
    const atMs = (endMs * tenth) / 10;
    for (; (events[taken]?.wallMs ?? Number.POSITIVE_INFINITY) <= atMs; taken++) {
      const event = events[taken];
      if (event !== undefined)
        view = applyEventsToViewState(protocolViews.raft.trace, view, {
          run: simulatedRunId,
          events: [event],
          nowMs: event.wallMs,
        });
    }
    shown.push({ atMs, view });
  }
  return shown;
}

test('rebuilds the same view state as was shown live, in whichever order the nodes’ traces arrive', () => {
  const shown = live();
  expect(shown.length).toBeGreaterThan(1);
  const { clock } = shown.at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  // Add the events as a late joiner receives them: one node's whole history after another's.
  for (const node of new Set(events.map((event) => event.node)))
    recording.add(
      clock,
      events.filter((event) => event.node === node),
    );
  for (const { atMs, view } of [...shown, ...shown.toReversed()])
    expect(shownOf(recording.viewAt(clock, atMs))).toEqual(shownOf(view));
});

test('does not replay the whole run again for every late batch', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const last = events.at(-1);
  if (last === undefined) throw new Error('The simulation produced no events.');
  const [first, second] = [2_000, 4_000].map((afterMs) => {
    const wallMs = last.wallMs + afterMs;
    const batch = [wallMs, wallMs - 1_000].map((ms) => ({ ...last, wallMs: ms }));
    expect(recording.add(clock, batch)).not.toBeNull();
    return recording.viewAt(clock, wallMs).narration.events[0];
  });
  expect(first).toBeDefined();
  // A replay would have created an equal but distinct object.
  expect(second).toBe(first);
});

test.each([1, 5])('discards events once %i nodes have filled the recording, but keeps the state', (count) => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const last = events.at(-1);
  if (last === undefined) throw new Error('The simulation produced no events.');
  const { nodes } = shownOf(recording.viewAt(clock, last.wallMs + 1));
  const wallMs = last.wallMs + 10;
  const filler: TraceEvent = { ...last, type: 'persisted', write: 1, ops: 1, wallMs };
  for (const { id: node } of nodes.slice(0, count))
    recording.add(clock, new Array<TraceEvent>(maxRecordedItems / count).fill({ ...filler, node }));
  expect(recording.items.length).toBeLessThanOrEqual(maxRecordedItems);
  expect(shownOf(recording.viewAt(clock, last.wallMs + 1)).nodes).toEqual(nodes);
});

test('evicts only the events of a node that floods the recording', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const flood = Object.assign(createLargeEvent(simulatedRunId), {
    node: 'eve',
    wallMs: events.at(-1)?.wallMs,
  });
  for (let i = 0; i < 4; i += 1) recording.add(clock, new Array<TraceEvent>(250).fill(flood));
  const others = recording.items.filter(({ what }) => 'event' in what && what.event !== flood);
  expect(others.length).toBe(events.length);
  expect(recording.items.length - others.length).toBeLessThan(150);
});

test('shows a node as running before it went down and as crashed afterwards', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const endMs = events.at(-1)?.wallMs ?? 0;
  const node = events.at(-1)?.node ?? '';
  recording.addDown(clock, endMs + 1, new Set([node]));
  expect(recording.viewAt(clock, endMs - 1).nodes.get(node)?.nodeState).toBe('running');
  expect(recording.viewAt(clock, endMs + 2).nodes.get(node)?.nodeState).toBe('crashed');
  recording.addDown(clock, endMs + 5, new Set());
  expect(recording.viewAt(clock, endMs + 6).down.size).toBe(0);
});

test('shows a closed tab as crashed after it briefly seemed to be present again', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const { node, wallMs } = events.at(-1) ?? expect.fail('there are no events');
  for (const [i, down] of [[node], [], [node]].entries())
    recording.addDown(clock, wallMs + 1 + i, new Set(down));
  const { narration } = recording.viewAt(clock, wallMs + 10);
  expect(narration.nodeTable.get(node)?.kind).toBe('crashed');
  expect(narration.events.at(-1)).toMatchObject({ kind: 'crashed', nodes: [node] });
});

test('dates a crash at the node’s last trace event, even if that event arrives late', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  const endMs = events.at(-1)?.wallMs ?? 0;
  const node = events[0]?.node ?? '';
  const isBefore = (event: TraceEvent): boolean => event.node !== node || event.wallMs < endMs / 2;
  recording.addDown(clock, endMs, new Set([node]));
  for (const half of [
    events.filter((event) => event.node !== node),
    events.filter((event) => event.node === node),
  ])
    recording.add(clock, half.filter(isBefore));
  const { events: timelineEvents } = recording.viewAt(clock, endMs + 1).narration;
  const gone = timelineEvents.findLast(
    (timelineEvent) => timelineEvent.kind === 'crashed' && timelineEvent.nodes.includes(node),
  );
  expect(gone?.seenMs).toBeLessThanOrEqual(endMs / 2);
});

test('records only one crash when a node’s restart is reported while it is still listed as down', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const last = events.at(-1);
  if (last === undefined) throw new Error('The simulation produced no events.');
  const { node, wallMs, incarnation } = last;
  recording.addDown(clock, wallMs + 1, new Set([node]));
  recording.add(clock, [
    {
      ...last,
      type: 'started',
      recovered: true,
      instance: serverInstanceName,
      incarnation: incarnation + 1,
      wallMs: wallMs + 50,
    },
  ]);
  recording.addDown(clock, wallMs + 60, new Set());
  const { nodeTable, events: timelineEvents } = recording.viewAt(clock, wallMs + 100).narration;
  expect(nodeTable.get(node)?.kind).toBe('unknown');
  expect(timelineEvents.slice(-2).map(({ kind }) => kind)).toEqual(['crashed', 'restarted']);
});

test('dates the crash of a mostly idle node at the moment when a peer lost its connection', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  recording.add(clock, events);
  const last = events.at(-1);
  const other = events.findLast((event) => event.node !== last?.node);
  if (last === undefined || other === undefined)
    throw new Error('The simulation produced no events from two different nodes.');
  const { node: peer, wallMs } = last;
  recording.addDown(clock, wallMs + 2_000, new Set([peer]));
  recording.add(clock, [{ ...other, type: 'peer', peer, up: false, wallMs: wallMs + 1_000 }]);
  expect(recording.viewAt(clock, wallMs + 3_000).narration.events.at(-1)).toMatchObject({
    kind: 'crashed',
    nodes: [peer],
    seenMs: wallMs + 1_000,
  });
});

test('dates a crash no later than the moment when this tab learned of it', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  const last = events.at(-1) ?? expect.fail('The simulation produced no events.');
  const { node: peer, wallMs } = last;
  recording.add(clock, events);
  recording.addDown(clock, wallMs + 2_000, new Set([peer]));
  recording.add(clock, [{ ...last, type: 'peer', node: 'voter', peer, up: false, wallMs: wallMs + 30_000 }]);
  expect(recording.viewAt(clock, wallMs + 31_000).narration.events.at(-1)).toMatchObject({
    kind: 'crashed',
    seenMs: wallMs + 2_000,
  });
});

test('does not date a crash by a late joiner, which assumes at first that the node is up', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  const last = events.at(-1) ?? expect.fail('The simulation produced no events.');
  const { node: peer, wallMs } = last;
  const report = (node: string, up: boolean, afterMs: number): TraceEvent => ({
    ...last,
    type: 'peer',
    node,
    peer,
    up,
    wallMs: wallMs + afterMs,
  });
  recording.add(clock, events);
  recording.add(clock, [
    report('voter', false, 1_000),
    report('late', true, 9_000),
    report('late', false, 9_050),
  ]);
  recording.addDown(clock, wallMs + 10_000, new Set([peer]));
  expect(recording.viewAt(clock, wallMs + 11_000).narration.events.at(-1)).toMatchObject({
    kind: 'crashed',
    seenMs: wallMs + 1_000,
  });
});

test('estimates a departed node’s clock offset from message timings when its events arrive late', () => {
  const recording = new TraceRecording(protocolViews.raft.trace, simulatedRunId);
  const endMs = events.at(-1)?.wallMs ?? 0;
  const gone = events[0]?.node ?? '';
  const theirs = events.filter(({ node, wallMs }) => node === gone && wallMs < endMs / 2);
  const others = events.filter(({ node }) => node !== gone);
  // The other nodes' events are current. The departed node's last events also arrived just now, but they are
  // old.
  const offsets = new Map(others.map(({ node }) => [node, 0]));
  offsets.set(gone, endMs - (theirs.at(-1)?.wallMs ?? 0));
  const initialClock = { ...(live().at(-1)?.view ?? emptyViewState(null)).clock, offsets };
  recording.add(initialClock, others);
  const clock = recording.add(initialClock, theirs);
  expect(clock?.offsets.get(gone)).toBeLessThan(50);
});

test('keeps the other nodes’ clock offsets stable when one node’s clock was adjusted during the run', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const halfMs = (events.at(-1)?.wallMs ?? 0) / 2;
  const node = events[0]?.node ?? '';
  const set = events.map((event) =>
    event.node === node && event.wallMs > halfMs ? { ...event, wallMs: event.wallMs - 2_000 } : event,
  );
  const once = refineOffsetsFromMessages(clock, set);
  expect(refineOffsetsFromMessages(once, set).offsets).toEqual(once.offsets);
  for (const [other, ms] of once.offsets) if (other !== node) expect(ms).toBe(clock.offsets.get(other));
});

test('keeps fewer events if they are large', () => {
  const recording = new TraceRecording(protocolViews.raft.trace, 'r');
  const batch = new Array<TraceEvent>(250).fill(createLargeEvent('r'));
  for (let i = 0; i < 3; i += 1) recording.add(emptyViewState('r').clock, batch);
  expect(recording.items.length).toBeGreaterThan(350);
  expect(recording.items.length).toBeLessThan(425);
});

test('asks to rebuild the view state when events arrive late, unless a busy node delayed them on purpose', () => {
  const { clock } = live().at(-1)?.view ?? emptyViewState(null);
  const last = events.at(-1) ?? expect.fail('there are no events');
  const recording = new TraceRecording(protocolViews.raft.trace, last.run);
  recording.add(clock, events);
  const gap = { ...last, type: 'gap', missing: 1, reports: 0, wallMs: last.wallMs - 900 } as const;
  expect(recording.add(clock, [{ ...gap, isBusy: true }])).toBeNull();
  expect(recording.add(clock, [gap])).not.toBeNull();
});
