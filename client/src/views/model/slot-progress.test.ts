import { emptyLogObservation, type Observation, type SlotPhase } from '@quorate/shared/core';
import { describe, expect, it } from 'vitest';
import { detectSlotProgress } from './slot-progress.js';

function seen(executed: number, phases: { readonly [sequence: number]: SlotPhase }, epoch = 0): Observation {
  const shown = Object.entries(phases).map(([sequence, phase]) => ({
    sequence: Number(sequence),
    phase,
    epoch,
    prepares: 3,
    commits: 0,
    digest: 'a41f09c2',
    isNull: false,
  }));
  const slots = { low: 0, high: 16, executed, last: 9, quorum: 3, shown };
  return { ...emptyLogObservation, role: 'backup', slots, detail: {} };
}

describe('detectSlotProgress', () => {
  it('reports each phase of a sequence number once', () => {
    expect(detectSlotProgress(seen(1, {}), seen(1, { 2: 'pre-prepared' }))).toMatchObject({
      phase: 'pre-prepared',
    });
    expect(detectSlotProgress(seen(1, { 2: 'pre-prepared' }), seen(1, { 2: 'prepared' }))?.phase).toBe(
      'prepared',
    );
    expect(detectSlotProgress(seen(1, { 2: 'prepared' }), seen(2, { 2: 'executed' }))?.phase).toBe(
      'executed',
    );
    expect(detectSlotProgress(seen(1, { 2: 'prepared' }), seen(1, { 2: 'prepared' }))).toBeNull();
    expect(detectSlotProgress(seen(1, { 2: 'prepared' }), seen(1, { 2: 'committed' }))).toBeNull();
  });

  it('reports the phases again in a new view unless the sequence number was already executed', () => {
    expect(detectSlotProgress(seen(1, { 2: 'prepared' }), seen(1, { 2: 'pre-prepared' }, 1))?.phase).toBe(
      'pre-prepared',
    );
    expect(detectSlotProgress(seen(2, { 2: 'executed' }), seen(2, { 2: 'executed' }, 1))).toBeNull();
  });

  it('reports no progress when several sequence numbers advance at once, or when a node’s previous state is unknown', () => {
    expect(detectSlotProgress(seen(1, {}), seen(1, { 2: 'prepared', 3: 'prepared' }))).toBeNull();
    expect(detectSlotProgress(null, seen(1, { 2: 'prepared' }))).toBeNull();
  });
});
