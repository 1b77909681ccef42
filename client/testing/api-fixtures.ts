import { emptyLogObservation } from '@quorate/protocols/core';
import { parseTraceEvent, type TraceEvent } from '@quorate/runtime/trace';
import type { TabInfo } from '../src/api/types.js';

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
