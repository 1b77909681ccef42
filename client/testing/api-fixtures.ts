import { emptyLogObservation, type Observation } from '@quorate/protocols/core';
import { parseTraceEvent, type TraceEvent } from '@quorate/runtime/trace';
import type { TabInfo } from '../src/api/types.js';
import {
  emptyNodeTable,
  type KnownNode,
  type NodeTable,
  reduceOwnTrace,
} from '../src/room/observation/nodes/node-table.js';

/** Creates a `TabInfo` for tests. By default the tab is present, directly linked and visible. */
export function fakeTabInfo(id: string, overrides: Partial<TabInfo> = {}): TabInfo {
  return {
    id,
    name: id,
    self: false,
    host: false,
    coHost: false,
    watching: false,
    link: 'direct',
    presence: 'here',
    nodeState: 'running',
    hidden: false,
    browser: '',
    roundTripMs: null,
    ...overrides,
  };
}

/** Returns a validated `state` event of node `n1` that takes about 800 kB of memory. */
export function createLargeEvent(run: string): TraceEvent {
  const logEpochs = Array.from({ length: 4_096 }, (_, i) => [i + 1, i + 1]);
  const observation = { ...emptyLogObservation, role: 'follower', logEpochs, detail: {} };
  const at = { incarnation: 1, seq: 1, count: 1, clock: 1, atMs: 1, wallMs: 1 };
  const read = parseTraceEvent({
    type: 'state',
    observation,
    timers: {},
    node: 'n1',
    run,
    instance: 'server',
    ...at,
  });
  if (read.kind !== 'event') throw new Error('The large event is invalid.');
  return read.event;
}

/** Returns a table in which each node is up, and has reported these fields of its state. */
export function createNodeTable(states: {
  readonly [node: string]: Partial<Observation>;
}): NodeTable<KnownNode> {
  const at = {
    run: 'run',
    instance: 'server',
    incarnation: 1,
    seq: 1,
    count: 1,
    clock: 1,
    atMs: 0,
    wallMs: 0,
  };
  const events = Object.entries(states).map(([node, fields]): TraceEvent => {
    const observation = { ...emptyLogObservation, role: 'follower', detail: {}, ...fields };
    return { ...at, node, type: 'state', observation, timers: {} };
  });
  return omitUnknown(reduceOwnTrace(emptyNodeTable, events));
}

export function omitUnknown(table: NodeTable): NodeTable<KnownNode> {
  return new Map(
    [...table].flatMap(([node, known]) => (known.kind === 'unknown' ? [] : [[node, known] as const])),
  );
}
