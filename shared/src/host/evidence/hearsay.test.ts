import { describe, expect, it } from 'vitest';
import type { SayingLater } from '../../core/index.js';
import { sayingsMax } from '../../trace/index.js';
import { Hearsay } from './hearsay.js';

const say = (slot: string, what = 'x') => ({ slot: slot as SayingLater['slot'], what: () => what });

describe('UnsignedClaims', () => {
  it('reports claims once, grouped by sender, and again only if they change', () => {
    const hearsay = new Hearsay();
    hearsay.heard('n1', [say('a'), say('b')]);
    hearsay.heard('n2', [say('a', 'y')]);
    expect(hearsay.take()).toEqual([
      {
        type: 'told',
        from: 'n1',
        sayings: [
          ['a', 'x'],
          ['b', 'x'],
        ],
      },
      { type: 'told', from: 'n2', sayings: [['a', 'y']] },
    ]);
    hearsay.heard('n1', [say('a'), say('b', 'other')]);
    expect(hearsay.take()).toEqual([{ type: 'told', from: 'n1', sayings: [['b', 'other']] }]);
    expect(hearsay.take()).toEqual([]);
  });

  it('samples the same slots regardless of arrival order and batching', () => {
    const slots = Array.from({ length: 500 }, (_, i) => `entry 3/${i}`);
    const told = (pieces: number, among = slots): string[] => {
      const hearsay = new Hearsay();
      for (let i = 0; i < among.length; i += pieces)
        hearsay.heard(
          'n1',
          among.slice(i, i + pieces).map((slot) => say(slot)),
        );
      return hearsay
        .take()
        .flatMap(({ sayings }) => sayings.map(([slot]) => slot))
        .sort();
    };
    expect(told(1)).toHaveLength(sayingsMax);
    expect(told(7)).toEqual(told(1));
    expect(told(500)).toEqual(told(1));
    expect(told(3, slots.toReversed())).toEqual(told(1));
    expect(told(1)).not.toEqual(slots.slice(0, sayingsMax).sort());
  });

  it('evaluates only the claims that may be sampled', () => {
    const hearsay = new Hearsay();
    let worked = 0;
    const slots = Array.from({ length: 5_000 }, (_, i) => ({
      slot: `entry 3/${i}` as const,
      what: () => {
        worked += 1;
        return 'x';
      },
    }));
    hearsay.heard('n1', slots);
    expect(worked).toBeLessThan(400);
  });

  it('ignores claims whose slot or value is too long', () => {
    const hearsay = new Hearsay();
    hearsay.heard('n1', [say('s'.repeat(65)), say('a', 'x'.repeat(65))]);
    expect(hearsay.take()).toEqual([]);
    hearsay.heard('n1', [say('s'.repeat(64), 'x'.repeat(64))]);
    expect(hearsay.take()).toHaveLength(1);
  });

  it('tracks at most 32 senders and evicts the least recent', () => {
    const hearsay = new Hearsay();
    for (let i = 0; i < 33; i++) hearsay.heard(`n${i}`, [say('a')]);
    expect(hearsay.take().map(({ from }) => from)).toEqual(Array.from({ length: 32 }, (_, i) => `n${i}`));
    hearsay.heard('n32', [say('a')]);
    expect(hearsay.take()).toHaveLength(1);
    // The 33rd sender has evicted the first.
    for (const from of ['n1', 'n0']) hearsay.heard(from, [say('a')]);
    expect(hearsay.take().map(({ from }) => from)).toEqual(['n0']);
  });

  it('reports a claim again after it has been evicted', () => {
    const hearsay = new Hearsay();
    const tell = (slot: string): number => {
      hearsay.heard('n1', [say(slot)]);
      return hearsay.take().length;
    };
    for (let i = 0; i < 256; i++) tell(`${i}`);
    expect([tell('0'), tell('one more'), tell('1'), tell('0')]).toEqual([0, 1, 0, 1]);
  });
});
