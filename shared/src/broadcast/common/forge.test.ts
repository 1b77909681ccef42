import { describe, expect, it } from 'vitest';
import { type AnyProtocol, type LiarContext, type Lie, seedRandom } from '../../core/index.js';
import { decodeValue, encodeValue } from '../../wire/index.js';
import { bestEffort, gossip, reliable } from '../index.js';
import { forgeCarried } from './forge.js';

const context = (seed = 1): LiarContext => ({
  self: 'a',
  voters: ['a', 'b', 'c'],
  random: seedRandom(seed),
  otherOrders: new Map(),
  kept: new Map<string, never>(),
});
const named = { incarnation: 1, sequence: 5, payload: encodeValue('meet at 5') };
const message = { origin: 'a', ...named };
const holdings = [{ origin: 'b', upTo: 4, ahead: [7] }];
const id = { origin: 'b', incarnation: 1, sequence: 5 };

const changed: readonly Lie[] = ['other-order', 'other-digest', 'other-sequence'];
type Truth = { readonly type: string; readonly [field: string]: unknown };
const cases: readonly (readonly [AnyProtocol, Truth, readonly Lie[]])[] = [
  [bestEffort, { type: 'broadcast', base: 1, ...named }, changed],
  [bestEffort, { type: 'acknowledge', incarnation: 1, sequence: 5 }, []],
  [reliable, { type: 'broadcast', messages: [message] }, changed],
  [reliable, { type: 'relay', messages: [{ ...message, origin: 'b' }] }, changed],
  [reliable, { type: 'acknowledge', holdings }, ['other-state']],
  [reliable, { type: 'digest', holdings, asks: true }, ['other-state']],
  [reliable, { type: 'dropped', holdings }, ['other-state']],
  [gossip, { type: 'gossip', message, round: 0, isRepair: false }, changed],
  [gossip, { type: 'repair', messages: [{ message, round: 2 }], more: false }, changed],
  [gossip, { type: 'ihave', announcements: [{ ...id, round: 2 }] }, ['other-sequence']],
  [
    gossip,
    {
      type: 'digest',
      after: null,
      upTo: null,
      streams: [{ origin: 'b', incarnation: 1, ranges: [[2, 3]] }],
      isReply: false,
    },
    ['other-state'],
  ],
  [gossip, { type: 'keepalive' }, []],
];
const lies: readonly Lie[] = [...changed, 'left-out', 'other-state', 'other-result'];

describe('broadcast message mutators', () => {
  it.each(
    cases.map(([protocol, truth, told]) => [protocol.name, truth.type, { protocol, truth, told }] as const),
  )(
    '%s: turns a %s into a different valid message and leaves the original unchanged',
    (_name, _type, { protocol, truth, told }) => {
      const before = structuredClone(truth);
      for (const lie of lies) {
        for (let seed = 1; seed <= 10; seed++) {
          const lied = protocol.forgery?.forge(truth, lie, context(seed)) ?? null;
          expect(lied !== null, lie).toBe(told.includes(lie));
          expect(truth).toEqual(before);
          if (lied === null) continue;
          expect(lied).not.toEqual(truth);
          expect(protocol.parseMessage(structuredClone(lied), 'server')).toEqual(lied);
        }
      }
    },
  );

  it('produces the same conflicting payload regardless of the random seed', () => {
    const told = [1, 2, 3].map((seed) => forgeCarried(message, 'other-order', seedRandom(seed)));
    expect(told.map((lied) => decodeValue(lied?.payload ?? new Uint8Array()))).toEqual(
      Array(3).fill('meet at 4'),
    );
    const nothing = forgeCarried({ ...message, payload: new Uint8Array() }, 'other-order', seedRandom(1));
    expect(nothing?.payload).toHaveLength(1);
  });
});
