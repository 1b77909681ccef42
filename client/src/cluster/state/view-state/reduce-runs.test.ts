// @module-tag seeded

import { emptyLogObservation } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createLargeEvent } from '../../../../testing/api-fixtures.js';
import { protocolViews } from '../../../protocols/registry.js';
import { applyEventsToViewState } from './reduce.js';
import { applyEventsToRunViews, maxUnannouncedRuns, type RunViews } from './reduce-runs.js';
import { emptyViewState } from './state.js';

/** Builds a trace event for a node of `run`. `step` selects the type of event. */
function event(run: string, node: string, step: number, seq: number): TraceEvent {
  const envelope = {
    node,
    incarnation: 1,
    seq,
    count: seq,
    run,
    instance: 'server',
    clock: seq,
    atMs: seq,
    wallMs: 1000 + seq,
  };
  const message = `${node}-${seq - 1}`;
  switch (step % 5) {
    case 0:
      return { ...envelope, type: 'started', recovered: false };
    case 1:
      return { ...envelope, type: 'speed', speed: 1 / (1 + step), paused: step % 2 === 0 };
    case 2:
      return { ...envelope, type: 'crashed', why: 'a test' };
    case 3:
      return { ...envelope, type: 'lost', message, from: node, to: 'c', reason: 'cut' };
    default:
      return {
        ...envelope,
        type: 'state',
        observation: { ...emptyLogObservation, role: 'leader', epoch: step, leader: node, detail: {} },
        timers: {},
      };
  }
}

const arbitrarySteps = fc.array(
  fc.record({
    run: fc.constantFrom('one', 'two'),
    // The same node can appear in both runs, as when it moves from one group to another.
    node: fc.constantFrom('a', 'b', 'c'),
    step: fc.nat({ max: 9 }),
  }),
  { maxLength: 40 },
);
const cut = fc.array(fc.nat({ max: 5 }), { maxLength: 20 });

const announced = (...runs: readonly string[]) => new Map(runs.map((run) => [run, protocolViews.raft.trace]));

describe('applyEventsToRunViews', () => {
  it('gives each run the state that its own events produce, however the events are interleaved', () => {
    fc.assert(
      fc.property(arbitrarySteps, cut, (steps, sizes) => {
        const events = steps.map(({ run, node, step }, i) => event(run, node, step, i + 1));
        const batches = [...sizes.map((size) => events.splice(0, size)), events];
        let views: RunViews = new Map();
        const alone = { one: emptyViewState('one'), two: emptyViewState('two') };
        for (const [i, batch] of batches.entries()) {
          const at = { nowMs: 2000 + i, down: [] };
          views = applyEventsToRunViews(announced('one', 'two'), views, { ...at, events: batch });
          for (const run of ['one', 'two'] as const)
            alone[run] = applyEventsToViewState(protocolViews.raft.trace, alone[run], {
              ...at,
              run,
              events: batch.filter((each) => each.run === run),
            });
        }
        expect(views.get('one')?.view).toEqual(alone.one);
        expect(views.get('two')?.view).toEqual(alone.two);
      }),
    );
  });

  it('reuses the state objects of runs that have not changed', () => {
    const input = { nowMs: 2000, down: [] };
    const runs = announced('one', 'two');
    const before = applyEventsToRunViews(runs, new Map(), {
      ...input,
      events: [event('one', 'a', 0, 1), event('two', 'b', 0, 1)],
    });
    expect(applyEventsToRunViews(runs, before, { ...input, events: [] })).toBe(before);
    const after = applyEventsToRunViews(runs, before, { ...input, events: [event('one', 'a', 2, 2)] });
    expect(after.get('one')).not.toBe(before.get('one'));
    expect(after.get('two')).toBe(before.get('two'));
  });

  it('keeps the events of only the newest few runs that the room has not yet announced', () => {
    const input = { nowMs: 2000, down: [] };
    const early = applyEventsToRunViews(announced(), new Map(), {
      ...input,
      events: [event('one', 'a', 0, 1)],
    });
    const known = applyEventsToRunViews(announced('one'), early, { ...input, events: [] });
    expect(known.get('one')?.view.nodes.get('a')).toMatchObject({ nodeState: 'running' });
    const strange = Array.from({ length: 50 }, (_, i) => event(`made up ${i}`, 'x', 0, i + 1));
    const after = applyEventsToRunViews(announced('one'), known, { ...input, events: strange });
    expect(after.size).toBe(1 + maxUnannouncedRuns);
    expect(after.get('one')).toBe(known.get('one'));
    expect(after.has('made up 49')).toBe(true);
  });

  it('buffers events that arrive before their run is announced, and applies them once it is', () => {
    const batch = { nowMs: 2000, down: [], events: [event('one', 'a', 0, 1), event('one', 'a', 4, 2)] };
    const early = applyEventsToRunViews(announced(), new Map(), batch);
    const late = applyEventsToRunViews(announced('one'), early, { ...batch, events: [] });
    expect(late.get('one')?.view.narration.events).toMatchObject([{ kind: 'elected', node: 'a' }]);
    expect(late).toEqual(applyEventsToRunViews(announced('one'), new Map(), batch));
  });
});

it('keeps fewer events of an unannounced run if they are large', () => {
  const batch = { events: [createLargeEvent('r')], nowMs: 1, down: [] };
  let views: RunViews = new Map();
  for (let i = 0; i < 100; i += 1) views = applyEventsToRunViews(new Map(), views, batch);
  expect(views.get('r')?.backlog.length).toBe(24);
});
