// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { maxObservationDetailLength } from '../../core/index.js';
import { failureDetector } from '../detector.js';
import { overridesStatus } from '../members.js';
import { type MemberUpdate, memberStatuses } from '../messages.js';
import { makePing, TestDetector } from './detector.js';

const verdict = fc.record({
  status: fc.constantFrom(...memberStatuses),
  incarnation: fc.integer({ min: 0, max: 4 }),
});
const update = fc.record({
  node: fc.constantFrom('b', 'c', 'd'),
  status: fc.constantFrom(...memberStatuses),
  incarnation: fc.integer({ min: 1, max: 4 }),
});

/** Returns the statuses that `a` records for the other nodes after `e` sends it these updates. */
function statusesAfter(updates: readonly MemberUpdate[]): string[] {
  const node = TestDetector.createStarted(['b', 'c', 'd', 'e']);
  node.answering.clear();
  for (const one of updates) node.deliver('e', makePing(0, { updates: [one] }));
  return ['b', 'c', 'd'].map((other) => node.statusOf(other));
}

describe('status updates (SWIM section 4.2)', () => {
  it.each([
    ['suspect 3', 'alive 3', true],
    ['suspect 3', 'alive 4', false],
    ['alive 3', 'suspect 3', false],
    ['alive 4', 'suspect 3', true],
    ['suspect 3', 'confirmed 3', false],
    ['suspect 4', 'suspect 3', true],
    // Unlike in the paper, a node that is confirmed as failed can return.
    ['alive 4', 'confirmed 3', true],
    ['alive 3', 'confirmed 3', false],
  ])(
    'given the received status "%s" and the recorded status "%s", `overridesStatus` returns %s',
    (incoming, known, expected) => {
      const read = (text: string) => {
        const [status, incarnation] = text.split(' ');
        return { status: status as 'alive' | 'suspect', incarnation: Number(incarnation) };
      };
      expect(overridesStatus(read(incoming), read(known))).toBe(expected);
    },
  );

  it('orders statuses totally: of two different ones, exactly one overrides the other', () => {
    fc.assert(
      fc.property(verdict, verdict, (one, other) => {
        const isSame = one.status === other.status && one.incarnation === other.incarnation;
        expect(Number(overridesStatus(one, other)) + Number(overridesStatus(other, one))).toBe(
          isSame ? 0 : 1,
        );
      }),
    );
  });

  it('reaches the same statuses regardless of the order or repetition of updates', () => {
    const shuffled = fc
      .array(update, { maxLength: 8 })
      .chain((updates) =>
        fc.tuple(
          fc.constant(updates),
          fc.shuffledSubarray([...updates, ...updates], { minLength: 2 * updates.length }),
        ),
      );
    fc.assert(
      fc.property(shuffled, ([updates, again]) => {
        expect(statusesAfter(again)).toEqual(statusesAfter(updates));
      }),
      { numRuns: 50 },
    );
  });
});

describe('membership', () => {
  it('includes the initial nodes and any node that sends a message or is reported as alive', () => {
    const node = TestDetector.createStarted(['b']);
    node.deliver('c', makePing(0, { updates: [{ node: 'd', status: 'alive', incarnation: 2 }] }));
    expect(['b', 'c', 'd'].map((other) => node.statusOf(other))).toEqual(['alive 1', 'alive 1', 'alive 2']);
  });

  it('does not add an unknown node that is reported as suspect', () => {
    const node = TestDetector.createStarted(['b']);
    node.deliver('b', makePing(0, { updates: [{ node: 'd', status: 'suspect', incarnation: 2 }] }));
    expect(node.statusOf('d')).toBe('unknown');
  });

  it('stays bounded in size when a peer reports many invented nodes', () => {
    const node = TestDetector.createStarted(['b']);
    for (let i = 0; i < 400; i++) {
      node.deliver('b', makePing(0, { updates: [{ node: `x${i}`, status: 'alive', incarnation: 1 }] }));
    }
    expect(Object.keys(node.state.members)).toHaveLength(256);
    expect(Object.keys(node.state.watches)).toHaveLength(11);
  });

  it('truncates the displayed list of suspects when a peer reports many invented nodes', () => {
    const node = TestDetector.createStarted(['b']);
    for (let i = 0; i < 255; i++) {
      const invented = { node: `${i}`.padStart(64, 'x'), incarnation: 1 };
      for (const status of memberStatuses)
        node.deliver('b', makePing(0, { updates: [{ ...invented, status }] }));
    }
    node.advanceTime(3_000);
    const shown = String(failureDetector.observe(node.state).detail['suspected']);
    expect(shown.length).toBeLessThanOrEqual(maxObservationDetailLength);
    expect(shown).toMatch(/^x+\d+( x+\d+){60,}$/);
  });

  it('displays the suspected and confirmed members in sorted order', () => {
    const node = TestDetector.createStarted(['n10', 'n9', 'n2', 'n1']);
    for (const gone of ['n10', 'n2']) node.answering.delete(gone);
    node.advanceTime(8_000);
    node.answering.delete('n1');
    node.advanceTime(3_000);
    const { detail } = failureDetector.observe(node.state);
    expect(detail).toMatchObject({ suspected: 'n1 n10 n2', confirmed: 'n10 n2', members: 4, watched: 2 });
  });

  it('a full member table evicts the member that failed longest ago', () => {
    const others = Array.from({ length: 255 }, (_, i) => `n${i + 1}`);
    const node = TestDetector.createStarted(others, { watchedMax: 1, confirmAfterMs: 100 });
    for (const gone of ['n7', 'n5', 'n3']) {
      if (gone !== 'n7') node.peerDown(gone);
      node.deliver('n1', makePing(1, { updates: [{ node: gone, status: 'suspect', incarnation: 1 }] }));
      node.advanceTime(600);
    }
    node.deliver('x', makePing(1));
    node.clearEffects();
    for (const comer of ['y', 'z', 'late']) node.deliver(comer, makePing(1));
    expect(['n5', 'n3', 'n7', 'x', 'y', 'z', 'late'].map((other) => node.statusOf(other))).toEqual([
      'unknown',
      'unknown',
      'confirmed 1',
      'alive 1',
      'alive 1',
      'alive 1',
      'unknown',
    ]);
    expect(node.indicated()).toEqual(['trust n5', 'trust n3']);
  });
});
