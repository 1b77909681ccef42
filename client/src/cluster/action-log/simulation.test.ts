import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../simulated-room/simulated-room.js';
import {
  decodeActionLog,
  encodeActionLog,
  maxActionLogDurationMs,
  type RecordedAction,
} from './action-log.js';
import { recordedActionNames } from './intercept-actions.js';
import { Simulation } from './simulation.js';

const createRoom = () => createSimulatedRoom(4, 1);
const pace = 1 / 10;

/** Collects all trace events of a simulation from now on. */
function collectEvents({ sim }: Simulation): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  sim.host.room.trace.telemetry.on((batch) => events.push(...batch));
  return events;
}

/** Runs a simulation with several actions, while polling the trace as the UI would. */
async function createHistory(): Promise<{
  readonly simulation: Simulation;
  readonly events: readonly TraceEvent[];
}> {
  const simulation = new Simulation(createRoom());
  const events = collectEvents(simulation);
  simulation.recordTrace();
  const { quorate, sim } = simulation;
  const [, second = '', third = ''] = sim.tabs.map(({ id }) => id);
  const wait = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 7.3) {
      await simulation.advance(7.3);
      quorate.trace();
      quorate.safety();
    }
  };
  const started = quorate.start({ protocol: 'raft' }).then(() => quorate.pace.set(pace));
  await wait(6_000);
  await started;
  const watched = quorate.watch('/a', () => undefined);
  const done = [quorate.submit({ op: 'put', path: '/a', value: 1 }), quorate.crash(second)];
  await wait(2_000);
  await Promise.all([watched, ...done]);
  await expect(quorate.crash('nobody')).rejects.toThrow();
  const isCut = quorate.faults.add({ kind: 'cut', from: third, to: '*' });
  await wait(3_000);
  await isCut;
  return { simulation, events };
}

test('replaying an action log after encoding and decoding it reproduces the same trace events and room state', async () => {
  const { simulation, events } = await createHistory();
  expect(events.length).toBeGreaterThan(500);
  const log = decodeActionLog(encodeActionLog(simulation));
  const other = new Simulation(createRoom());
  const replayedEvents = collectEvents(other);
  await other.replay(log?.actions ?? [], log?.nowMs ?? 0);
  expect(replayedEvents).toEqual(events);
  expect(other.sim.tabs.map(({ version }) => version)).toEqual(
    simulation.sim.tabs.map(({ version }) => version),
  );
});

test('`pauseNow` pauses all nodes at exactly the current virtual time', async () => {
  const { simulation } = await createHistory();
  const atMs = 7_000;
  const branch = new Simulation(createRoom());
  await branch.replay(simulation.actions, atMs);
  await branch.pauseNow();
  expect(branch.quorate.status().paused).toBe(true);
  expect(Math.max(...branch.quorate.trace().map((event) => event.atMs))).toBeLessThan(atMs);
});

test('a simulation can copy the trace events that it skipped from an identical simulation, without duplicates', async () => {
  const { simulation } = await createHistory();
  const sent = simulation.trace.all.findLast(({ type }) => type === 'sent') ?? expect.fail();
  // At this time the event has occurred but has not reached the host yet.
  const unreportedMs = simulation.nowMs - (simulation.sim.host.room.page.wallMs() - sent.wallMs) + 1;
  for (const sinceMs of [1_000, 7_000, unreportedMs]) {
    const checkpoint = new Simulation(createRoom());
    checkpoint.skipDetailedTrace();
    await checkpoint.replay(simulation.actions, sinceMs);
    expect(checkpoint.quorate.trace().filter(({ type }) => type === 'sent')).toEqual([]);
    checkpoint.recordTrace(simulation);
    await checkpoint.replay(simulation.actions, simulation.nowMs);
    expect(checkpoint.trace.all).toEqual(simulation.trace.all);
    expect(checkpoint.quorate.safety()?.invariants).toEqual(simulation.quorate.safety()?.invariants);
  }
});

test('round-trips a valid action log and decodes invalid text as null', () => {
  const createAction = (action: string): RecordedAction => ({
    atMs: 5,
    action,
    args: ['a', undefined, { b: 1 }],
  });
  const log = { actions: [createAction('crash')], nowMs: 10 };
  expect(decodeActionLog(encodeActionLog(log))).toEqual(log);
  expect(decodeActionLog(encodeActionLog({ ...log, actions: [createAction('constructor')] }))).toBeNull();
  expect(decodeActionLog(encodeActionLog({ ...log, nowMs: -1 }))).toBeNull();
  for (const encoded of ['', '%', 'AAAA', 'abc', encodeActionLog(log).slice(2)])
    expect(decodeActionLog(encoded)).toBeNull();
});

test('every `window.quorate` method is either recorded in the action log or read-only', () => {
  const { quorate } = createRoom().host;
  const readOnlyMethods =
    'nodeId room status history safety trace evidence inputs groups.list breakpoints.list attach'.split(' ');
  /** Lists the methods of an object, both its own and its class's, and those of its nested objects. */
  const listMethods = (api: object, prefix = ''): string[] => {
    const inherited =
      api.constructor === Object ? [] : Object.getOwnPropertyNames(Object.getPrototypeOf(api));
    return [...Object.keys(api), ...inherited.filter((name) => name !== 'constructor')].flatMap((name) => {
      const member: unknown = Reflect.get(api, name);
      return typeof member === 'object' && member !== null
        ? listMethods(member, `${prefix}${name}.`)
        : prefix + name;
    });
  };
  expect(new Set(listMethods(quorate))).toEqual(new Set([...recordedActionNames, ...readOnlyMethods]));
});

test('truncates an action log that exceeds the maximum duration when encoding it', () => {
  const [early, late] = [1_000, maxActionLogDurationMs + 1].map(
    (atMs): RecordedAction => ({ atMs, action: 'clearFaults', args: [] }),
  );
  if (early === undefined || late === undefined) throw new Error('expected two actions');
  const written = encodeActionLog({ actions: [early, late], nowMs: maxActionLogDurationMs + 2 });
  expect(decodeActionLog(written)).toEqual({ actions: [early], nowMs: maxActionLogDurationMs });
});
