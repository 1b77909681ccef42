import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../trace/index.js';
import { Contradictions } from './index.js';

function told(node: string, from: string, ...sayings: [string, string][]): TraceEvent {
  const envelope = { life: 1, seq: 1, count: 1, report: 1, instance: 'server', clock: 1, atMs: 0, wallMs: 0 };
  return { type: 'told', node, from, sayings, run: 'r', ...envelope };
}

describe('UnsignedClaims', () => {
  it('reports one conflict when two nodes received different values from a sender for the same slot', () => {
    const contradictions = new Contradictions();
    expect(contradictions.take([told('b', 'a', ['vote 3', 'b'], ['vote 4', 'b'])])).toEqual([]);
    expect(contradictions.take([told('c', 'd', ['vote 3', 'c']), told('c', 'a', ['vote 4', 'b'])])).toEqual(
      [],
    );
    expect(contradictions.take([told('c', 'a', ['vote 3', 'c'])])).toEqual([
      {
        run: 'r',
        sender: 'a',
        slot: 'vote 3',
        hearings: [
          { by: 'b', what: 'b' },
          { by: 'c', what: 'c' },
        ],
      },
    ]);
    expect(contradictions.take([told('d', 'a', ['vote 3', 'd'])])).toEqual([]);
  });

  it('reports no conflict between claims from the same node', () => {
    const contradictions = new Contradictions();
    const both = told('b', 'a', ['vote 3', 'b'], ['vote 3', 'c']);
    expect(contradictions.take([both, told('b', 'a', ['vote 3', 'd'])])).toEqual([]);
    expect(contradictions.take([told('c', 'a', ['vote 3', 'c'])])).toHaveLength(1);
  });

  it('does not compare claims from different runs', () => {
    const contradictions = new Contradictions();
    contradictions.take([told('b', 'a', ['vote 3', 'b'])]);
    expect(contradictions.take([{ ...told('c', 'a', ['vote 3', 'c']), run: 'other' }])).toEqual([]);
  });

  it('keeps one node’s claims when another node floods the table', () => {
    const contradictions = new Contradictions(100);
    contradictions.take([told('b', 'a', ['vote 3', 'b'])]);
    for (let i = 0; i < 1_000; i++) contradictions.take([told('a', 'x', [`vote ${i}`, 'a'])]);
    expect(contradictions.take([told('c', 'a', ['vote 3', 'c'])])).toHaveLength(1);
  });

  it('limits the number of stored slots and the conflicts reported per sender', () => {
    const contradictions = new Contradictions(100);
    const many = (by: string, count: number) =>
      Array.from({ length: count }, (_, i) => told(by, 'a', [`entry 1/${i}`, by]));
    contradictions.take(many('b', 101));
    expect(contradictions.take([told('c', 'a', ['entry 1/0', 'c'])])).toEqual([]);
    expect(contradictions.take(many('c', 101).slice(50))).toHaveLength(8);
  });
});
