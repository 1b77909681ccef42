import { emptyLogObservation, type Observation, type SequenceNumberPhase } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { detectPbftPhaseChange, logPhaseChange } from './narration.js';

function seen(
  executed: number,
  phases: { readonly [sequence: number]: SequenceNumberPhase },
  epoch = 0,
  learned: { readonly isLearned?: true } = {},
): Observation {
  const shown = Object.entries(phases).map(([sequence, phase]) => ({
    sequence: Number(sequence),
    phase,
    epoch,
    prepares: 3,
    commits: 0,
    digest: 'a41f09c2',
    isNull: false,
    ...learned,
  }));
  const slots = { low: 0, high: 16, executed, last: 9, quorum: 3, shown };
  return { ...emptyLogObservation, role: 'backup', slots, detail: {} };
}

describe('detectPbftPhaseChange', () => {
  it('reports each phase of a sequence number once', () => {
    expect(detectPbftPhaseChange(seen(1, {}), seen(1, { 2: 'pre-prepared' }))).toMatchObject({
      phase: 'pre-prepared',
    });
    expect(detectPbftPhaseChange(seen(1, { 2: 'pre-prepared' }), seen(1, { 2: 'prepared' }))?.phase).toBe(
      'prepared',
    );
    expect(detectPbftPhaseChange(seen(1, { 2: 'prepared' }), seen(2, { 2: 'executed' }))?.phase).toBe(
      'executed',
    );
    expect(detectPbftPhaseChange(seen(1, { 2: 'prepared' }), seen(1, { 2: 'prepared' }))).toBeNull();
    expect(detectPbftPhaseChange(seen(1, { 2: 'prepared' }), seen(1, { 2: 'committed' }))).toBeNull();
  });

  it('reports the phases again in a new view unless the sequence number was already executed', () => {
    expect(detectPbftPhaseChange(seen(1, { 2: 'prepared' }), seen(1, { 2: 'pre-prepared' }, 1))?.phase).toBe(
      'pre-prepared',
    );
    expect(detectPbftPhaseChange(seen(2, { 2: 'executed' }), seen(2, { 2: 'executed' }, 1))).toBeNull();
  });

  it('reports nothing if several sequence numbers advance at once or the previous state is unknown', () => {
    expect(detectPbftPhaseChange(seen(1, {}), seen(1, { 2: 'prepared', 3: 'prepared' }))).toBeNull();
    expect(detectPbftPhaseChange(null, seen(1, { 2: 'prepared' }))).toBeNull();
  });
});

it('logs a learned batch only when it is executed, and not as prepared or committed with COMMITs', () => {
  const committed = seen(1, { 2: 'committed' }, 0, { isLearned: true });
  const executed = seen(2, { 2: 'executed' }, 0, { isLearned: true });
  expect(logPhaseChange(seen(1, {}), committed)).toBeNull();
  expect(logPhaseChange(committed, executed)).toMatchObject({ code: 'slot:learned' });
});
