import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commitNoOps, harnessRunId, RuntimeHarness, toyProcess } from '../../../testing/runtime/index.js';
import type { ProcessEvent } from '../../core/index.js';
import { protocols } from '../../registry.js';
import { encodeOperation } from '../../store/index.js';
import { encodeValue } from '../../wire/index.js';
import { type InputRecording, replayInputs } from '../index.js';
import { InputRecorder } from './input-recording.js';

const maxBytes = 1_000_000;
const noFrames = (): never => fail('no frame was recorded');

function fail(why = 'nothing is recorded'): never {
  throw new Error(why);
}

/** Creates a harness that records inputs, with accessors for the first node's current state and recording. */
function recordingHarness(maxEvents: number): {
  harness: RuntimeHarness;
  state: () => unknown;
  inputs: () => InputRecording;
} {
  let state: unknown;
  const onStep = (_run: string, instance: string, now: unknown): void => {
    if (instance === 'server') state = now;
  };
  const harness = new RuntimeHarness({
    nodes: 1,
    runtime: { recordInputs: { maxEvents, maxBytes }, onStep },
  }).start();
  const inputs = (): InputRecording => harness.n1.runtime.inputs(harnessRunId, 'server') ?? fail();
  return { harness, state: () => state, inputs };
}

describe('input recording', () => {
  it('reproduces the current state of the process when replayed, for any inputs and any size limit', () => {
    const action = fc.oneof(
      fc.record({ kind: fc.constant('say' as const), text: fc.string(), from: fc.constantFrom('a', 'b') }),
      fc.record({ kind: fc.constant('commit' as const) }),
      fc.record({ kind: fc.constant('timer' as const), afterMs: fc.nat(20) }),
    );
    fc.assert(
      fc.property(fc.array(action, { maxLength: 40 }), fc.integer({ min: 2, max: 30 }), (actions, max) => {
        const { harness, state, inputs } = recordingHarness(max);
        const node = harness.n1;
        let index = 0;
        for (const one of actions) {
          if (one.kind === 'say') node.injectMessage(one.from, { type: 'say', text: one.text });
          else if (one.kind === 'timer')
            node.performEffects([{ type: 'setTimer', timer: 't', afterMs: one.afterMs }]);
          else {
            index += 1;
            node.performEffects([commitNoOps(index)]);
          }
          harness.run(5);
        }
        const recording = inputs();
        expect(recording.events.length).toBeLessThanOrEqual(max);
        expect(replayInputs(toyProcess, recording)).toEqual(state());
        expect(recording.end).toEqual(state());
      }),
      { numRuns: 40 },
    );
  });

  it('can be replayed twice and is not affected by later events', () => {
    const { harness, state, inputs } = recordingHarness(10);
    harness.n1.injectMessage('a', { type: 'say', text: 'one' });
    const recording = inputs();
    const then = structuredClone(state());
    harness.n1.injectMessage('a', { type: 'say', text: 'two' });
    expect(replayInputs(toyProcess, recording)).toEqual(then);
    expect(replayInputs(toyProcess, recording)).toEqual(then);
    expect(state()).not.toEqual(then);
  });

  it('keeps at least half as many recent events as its limit allows', () => {
    const recorder = new InputRecorder({ maxEvents: 10, maxBytes }, noFrames);
    for (let now = 1; now <= 104; now++) recorder.record({ now }, { type: 'timeout', timer: 't', now }, null);
    const { state, events, end } = recorder.recording({ now: 105 }) ?? fail();
    expect(events.length).toBeGreaterThanOrEqual(5);
    expect(events.length).toBeLessThanOrEqual(10);
    expect(events.at(-1)?.now).toBe(104);
    expect(state).toEqual({ now: events[0]?.now });
    expect(end).toEqual({ now: 105 });
  });

  it('exceeds its byte limit by at most one event', () => {
    const recorder = new InputRecorder({ maxEvents: 1_000, maxBytes: 10_000 }, (frame) => frame[0]);
    const frame = new Uint8Array(700);
    const operation = new Uint8Array(400);
    for (let now = 1; now <= 100; now++) {
      recorder.record({}, { type: 'deliver', from: 'a', message: 0, now }, frame);
      recorder.record({}, { type: 'propose', request: now, operation, now }, null);
      const { events } = recorder.recording({}) ?? fail();
      const proposals = events.filter(({ type }) => type === 'propose').length;
      const bytes = proposals * operation.length + (events.length - proposals) * frame.length;
      expect(bytes).toBeLessThanOrEqual(10_000 + frame.length);
      if (now > 20) expect(bytes).toBeGreaterThan(4_500);
    }
  });

  it('counts the payload of every kind of event towards the byte limit', () => {
    const large = new Uint8Array(1_000);
    const now = 1;
    const events: ProcessEvent<unknown>[] = [
      { type: 'start', now, disk: { values: { large }, log: [], snapshot: null } },
      { type: 'deliver', now, from: 'a', message: { of: { parts: [{ large }] } } },
      { type: 'indicated', now, from: 'a', output: 'x'.repeat(1_000) },
      { type: 'propose', now, request: 1, operation: large },
      { type: 'read', now, request: 1, operation: large },
      { type: 'queried', now, query: 1, index: 1, result: large },
      { type: 'executed', now, outcomes: [{ index: 1, result: large }], digest: '' },
    ];
    for (const event of events) {
      const recorder = new InputRecorder({ maxEvents: 100, maxBytes: 2_000 }, noFrames);
      for (let i = 0; i < 9; i++) recorder.record({}, event, null);
      expect([event.type, recorder.recording({})?.events.length]).toEqual([event.type, 2]);
    }
  });

  it('does not discard small events that fit within the byte limit', () => {
    const now = 1;
    const message = { text: 'abc', list: [1, null, true], none: undefined, bytes: new Uint8Array(40) };
    const recorder = new InputRecorder({ maxEvents: 100, maxBytes: 4_000 }, noFrames);
    expect(recorder.recording({})).toBeNull();
    for (let i = 0; i < 10; i++) recorder.record({}, { type: 'deliver', now, from: 'a', message }, null);
    recorder.record({}, { type: 'indicated', now, from: 'a', output: null }, null);
    expect(recorder.recording({})?.events).toHaveLength(11);
  });

  it('is off by default', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    expect(harness.n1.runtime.inputs(harnessRunId, 'server')).toBeNull();
  });

  it('is available only for running processes', () => {
    const { harness } = recordingHarness(10);
    expect(harness.n1.runtime.inputs(harnessRunId, 'client')?.events[0]?.type).toBe('start');
    expect(harness.n1.runtime.inputs(harnessRunId, 'detector')).toBeNull();
    expect(harness.n1.runtime.inputs('run2', 'server')).toBeNull();
  });

  it('rejects invalid limits and state that is not plain data', () => {
    expect(() => new InputRecorder({ maxEvents: 1, maxBytes }, noFrames)).toThrow(RangeError);
    expect(() => new InputRecorder({ maxEvents: 2, maxBytes: 0 }, noFrames)).toThrow(RangeError);
    const recorder = new InputRecorder({ maxEvents: 4, maxBytes }, noFrames);
    const timeout = { type: 'timeout', timer: 't', now: 0 } as const;
    for (const state of [{ map: new Map() }, { of: [() => 0] }, Symbol('x')])
      expect(() => recorder.record(state, timeout, null)).toThrow('plain data');
  });
});

describe('a recording of Raft', () => {
  const protocol = protocols.raft;

  it('reproduces byte-identical events, effects and state when replayed, for every process', () => {
    const harness = new RuntimeHarness({
      nodes: 3,
      runtime: { recordInputs: { maxEvents: 150, maxBytes } },
    }).start({ protocol, options: protocol.parseOptions({ snapshotEveryEntries: 10 }) }, 3_000);
    for (let i = 0; i < 60; i++) {
      harness
        .node(1 + (i % 3))
        .request('propose', encodeOperation({ op: 'put', path: `/${i % 7}`, value: i }));
      harness.run(40);
    }
    for (const node of harness.nodes) {
      for (const name of ['server', 'client'] as const) {
        const recording = node.runtime.inputs(harnessRunId, name) ?? fail();
        const { events, end } = recording;
        expect(events.length).toBeGreaterThan(40);
        const actualSteps = node.steps.filter(({ instance }) => instance === name).slice(-events.length);
        const effects: unknown[] = [];
        const process = protocol.instances[name]?.process ?? fail();
        const state = replayInputs(process, recording, (_event, answer) => effects.push(answer));
        expect(encodeValue(events)).toEqual(encodeValue(actualSteps.map(({ event }) => event)));
        expect(encodeValue(effects)).toEqual(encodeValue(actualSteps.map((step) => step.effects)));
        expect(encodeValue(state)).toEqual(encodeValue(end));
      }
    }
  });
});
