import { describe, expect, it } from 'vitest';
import type { TrackedMessage } from '../view-state/state.js';
import { findPhasesInRange } from './phases.js';

const kinds = { Prepare: 'sequence', Commit: 'sequence', ViewChange: 'epoch' } as const;
let messages = 0;

function flight(kind: string, sentMs: number, endMs: number, sequence = 5): TrackedMessage {
  messages += 1;
  const info = { kind, epoch: 3, entries: 0, summary: { sequence } };
  const ends = { endMs, end: 'delivered', reason: null, appliedFaults: [], seenMs: 0 } as const;
  return { id: String(messages), from: 'a', to: 'b', instance: 'server', info, sentMs, ...ends };
}

describe('findPhasesInRange', () => {
  it('spans each phase from its first to its last message and orders phases by their start', () => {
    const flights = [
      flight('Commit', 30, 45),
      flight('Prepare', 10, 20),
      flight('Prepare', 14, 33),
      flight('Status', 1, 2),
    ];
    expect(findPhasesInRange(flights, kinds, { fromMs: 0, toMs: 100 })).toEqual([
      { kind: 'Prepare', about: 5, atMs: 10, endMs: 33, isOdd: false },
      { kind: 'Commit', about: 5, atMs: 30, endMs: 45, isOdd: true },
    ]);
  });

  it('labels a view change phase with its epoch instead of a sequence number', () => {
    expect(findPhasesInRange([flight('ViewChange', 1, 2)], kinds, { fromMs: 0, toMs: 9 })).toMatchObject([
      { about: 3 },
    ]);
  });

  it('returns only the phases in the displayed time range, or none if they are too many to label', () => {
    expect(findPhasesInRange([flight('Prepare', 1, 2)], kinds, { fromMs: 5, toMs: 9 })).toEqual([]);
    const many = Array.from({ length: 25 }, (_, i) => flight('Prepare', i, i + 1, i));
    expect(findPhasesInRange(many, kinds, { fromMs: 0, toMs: 99 })).toEqual([]);
  });
});
