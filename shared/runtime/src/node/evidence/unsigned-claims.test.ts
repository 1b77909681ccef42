import type { LazyClaim } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import { maxUnsignedClaimsPerEvent } from '../../trace/index.js';
import { UnsignedClaimSampler } from './unsigned-claims.js';

const claim = (slot: string, what = 'x') => ({ slot: slot as LazyClaim['slot'], what: () => what });

describe('recording a sample of the values that peers assert in unsigned messages', () => {
  it('does not record a value again when the sender repeats it', () => {
    const unsignedClaims = new UnsignedClaimSampler();
    unsignedClaims.add('n1', [claim('a'), claim('b')]);
    unsignedClaims.add('n2', [claim('a', 'y')]);
    expect(unsignedClaims.drain()).toEqual([
      {
        type: 'claims',
        from: 'n1',
        claims: [
          ['a', 'x'],
          ['b', 'x'],
        ],
      },
      { type: 'claims', from: 'n2', claims: [['a', 'y']] },
    ]);
    unsignedClaims.add('n1', [claim('a'), claim('b', 'other')]);
    expect(unsignedClaims.drain()).toEqual([{ type: 'claims', from: 'n1', claims: [['b', 'other']] }]);
    expect(unsignedClaims.drain()).toEqual([]);
  });

  it('records the same sample regardless of the order in which the values arrive', () => {
    const slots = Array.from({ length: 500 }, (_, i) => `entry 3/${i}`);
    const sampledSlots = (pieces: number, among = slots): string[] => {
      const unsignedClaims = new UnsignedClaimSampler();
      for (let i = 0; i < among.length; i += pieces)
        unsignedClaims.add(
          'n1',
          among.slice(i, i + pieces).map((slot) => claim(slot)),
        );
      return unsignedClaims
        .drain()
        .flatMap(({ claims }) => claims.map(([slot]) => slot))
        .sort();
    };
    expect(sampledSlots(1)).toHaveLength(maxUnsignedClaimsPerEvent);
    expect(sampledSlots(7)).toEqual(sampledSlots(1));
    expect(sampledSlots(500)).toEqual(sampledSlots(1));
    expect(sampledSlots(3, slots.toReversed())).toEqual(sampledSlots(1));
    expect(sampledSlots(1)).not.toEqual(slots.slice(0, maxUnsignedClaimsPerEvent).sort());
  });

  it('does not compute a value that cannot be included in the sample', () => {
    const unsignedClaims = new UnsignedClaimSampler();
    let evaluated = 0;
    const slots = Array.from({ length: 5_000 }, (_, i) => ({
      slot: `entry 3/${i}` as const,
      what: () => {
        evaluated += 1;
        return 'x';
      },
    }));
    unsignedClaims.add('n1', slots);
    expect(evaluated).toBeLessThan(400);
  });

  it('ignores a value that is too long or whose subject name is too long', () => {
    const unsignedClaims = new UnsignedClaimSampler();
    unsignedClaims.add('n1', [claim('s'.repeat(65)), claim('a', 'x'.repeat(65))]);
    expect(unsignedClaims.drain()).toEqual([]);
    unsignedClaims.add('n1', [claim('s'.repeat(64), 'x'.repeat(64))]);
    expect(unsignedClaims.drain()).toHaveLength(1);
  });

  it('tracks at most 32 senders and evicts the least recent', () => {
    const unsignedClaims = new UnsignedClaimSampler();
    for (let i = 0; i < 33; i++) unsignedClaims.add(`n${i}`, [claim('a')]);
    expect(unsignedClaims.drain().map(({ from }) => from)).toEqual(
      Array.from({ length: 32 }, (_, i) => `n${i}`),
    );
    unsignedClaims.add('n32', [claim('a')]);
    expect(unsignedClaims.drain()).toHaveLength(1);
    // The 33rd sender has evicted the first.
    for (const from of ['n1', 'n0']) unsignedClaims.add(from, [claim('a')]);
    expect(unsignedClaims.drain().map(({ from }) => from)).toEqual(['n0']);
  });

  it('records a repeated value again once it has been evicted from the cache', () => {
    const unsignedClaims = new UnsignedClaimSampler();
    const report = (slot: string): number => {
      unsignedClaims.add('n1', [claim(slot)]);
      return unsignedClaims.drain().length;
    };
    for (let i = 0; i < 256; i++) report(`${i}`);
    expect([report('0'), report('one more'), report('1'), report('0')]).toEqual([0, 1, 0, 1]);
  });
});
