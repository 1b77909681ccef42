import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../trace/index.js';
import { UnsignedEquivocationDetector } from './index.js';

function claimEvent(node: string, from: string, ...claims: [string, string][]): TraceEvent {
  const envelope = {
    incarnation: 1,
    seq: 1,
    count: 1,
    report: 1,
    instance: 'server',
    clock: 1,
    atMs: 0,
    wallMs: 0,
  };
  return { type: 'claims', node, from, claims, run: 'r', ...envelope };
}

describe('detecting equivocation from the unsigned values that nodes report having received', () => {
  it('finds one conflict when a sender gave two nodes different values for the same slot', () => {
    const detector = new UnsignedEquivocationDetector();
    expect(detector.addEvents([claimEvent('b', 'a', ['vote 3', 'b'], ['vote 4', 'b'])])).toEqual([]);
    expect(
      detector.addEvents([claimEvent('c', 'd', ['vote 3', 'c']), claimEvent('c', 'a', ['vote 4', 'b'])]),
    ).toEqual([]);
    expect(detector.addEvents([claimEvent('c', 'a', ['vote 3', 'c'])])).toEqual([
      {
        run: 'r',
        sender: 'a',
        slot: 'vote 3',
        claims: [
          { reportedBy: 'b', value: 'b' },
          { reportedBy: 'c', value: 'c' },
        ],
      },
    ]);
    expect(detector.addEvents([claimEvent('d', 'a', ['vote 3', 'd'])])).toEqual([]);
  });

  it('finds no conflict between two values that the same node reports', () => {
    const detector = new UnsignedEquivocationDetector();
    const both = claimEvent('b', 'a', ['vote 3', 'b'], ['vote 3', 'c']);
    expect(detector.addEvents([both, claimEvent('b', 'a', ['vote 3', 'd'])])).toEqual([]);
    expect(detector.addEvents([claimEvent('c', 'a', ['vote 3', 'c'])])).toHaveLength(1);
  });

  it('does not compare values from different protocol runs', () => {
    const detector = new UnsignedEquivocationDetector();
    detector.addEvents([claimEvent('b', 'a', ['vote 3', 'b'])]);
    expect(detector.addEvents([{ ...claimEvent('c', 'a', ['vote 3', 'c']), run: 'other' }])).toEqual([]);
  });

  it('a node that floods the detector with reports does not evict another node’s reports', () => {
    const detector = new UnsignedEquivocationDetector(100);
    detector.addEvents([claimEvent('b', 'a', ['vote 3', 'b'])]);
    for (let i = 0; i < 1_000; i++) detector.addEvents([claimEvent('a', 'x', [`vote ${i}`, 'a'])]);
    expect(detector.addEvents([claimEvent('c', 'a', ['vote 3', 'c'])])).toHaveLength(1);
  });

  it('limits the number of stored reports, and the number of conflicts per sender', () => {
    const detector = new UnsignedEquivocationDetector(100);
    const many = (by: string, count: number) =>
      Array.from({ length: count }, (_, i) => claimEvent(by, 'a', [`entry 1/${i}`, by]));
    detector.addEvents(many('b', 101));
    expect(detector.addEvents([claimEvent('c', 'a', ['entry 1/0', 'c'])])).toEqual([]);
    expect(detector.addEvents(many('c', 101).slice(50))).toHaveLength(8);
  });
});
