import { describe, expect, it } from 'vitest';
import { createMutationContext } from '../../../../../testing/index.js';
import { type AnyProtocol, type MutationKind, seedRandom } from '../../../../core/index.js';
import { decodeValue, encodeValue } from '../../../../wire/index.js';
import { bestEffortProtocol } from '../../../best-effort/index.js';
import { gossipProtocol } from '../../../gossip/index.js';
import { reliableBroadcastProtocol } from '../../../reliable/index.js';
import { corruptBroadcastMessage } from '../mutate-payload.js';

const context = (seed = 1) => createMutationContext('a', undefined, seed);
const named = { originIncarnation: 1, sequence: 5, payload: encodeValue('meet at 5') };
const message = { origin: 'a', ...named };
const holdings = [{ origin: 'b', upTo: 4, ahead: [7] }];
const id = { origin: 'b', originIncarnation: 1, sequence: 5 };

const changed: readonly MutationKind[] = ['reorder', 'alter-digest', 'alter-sequence'];
type OriginalMessage = { readonly type: string; readonly [field: string]: unknown };
const cases: readonly (readonly [AnyProtocol, OriginalMessage, readonly MutationKind[]])[] = [
  [bestEffortProtocol, { type: 'broadcast', base: 1, ...named }, changed],
  [bestEffortProtocol, { type: 'acknowledge', originIncarnation: 1, sequence: 5 }, []],
  [reliableBroadcastProtocol, { type: 'broadcast', messages: [message] }, changed],
  [reliableBroadcastProtocol, { type: 'relay', messages: [{ ...message, origin: 'b' }] }, changed],
  [reliableBroadcastProtocol, { type: 'acknowledge', holdings }, ['alter-state']],
  [reliableBroadcastProtocol, { type: 'digest', holdings, asks: true }, ['alter-state']],
  [reliableBroadcastProtocol, { type: 'dropped', holdings }, ['alter-state']],
  [gossipProtocol, { type: 'gossip', message, round: 0, isRepair: false }, changed],
  [gossipProtocol, { type: 'repair', messages: [{ message, round: 2 }], more: false }, changed],
  [gossipProtocol, { type: 'ihave', announcements: [{ ...id, round: 2 }] }, ['alter-sequence']],
  [
    gossipProtocol,
    {
      type: 'digest',
      after: null,
      upTo: null,
      streams: [{ origin: 'b', originIncarnation: 1, ranges: [[2, 3]] }],
      isReply: false,
    },
    ['alter-state'],
  ],
  [gossipProtocol, { type: 'keepalive' }, []],
];
const mutations: readonly MutationKind[] = [...changed, 'omit', 'alter-state', 'alter-result'];

describe('broadcast message mutators', () => {
  it.each(
    cases.map(
      ([protocol, original, applicable]) =>
        [protocol.name, original.type, { protocol, original, applicable }] as const,
    ),
  )(
    '%s: turns a %s into a different valid message and leaves the original unchanged',
    (_name, _type, { protocol, original, applicable }) => {
      const before = structuredClone(original);
      for (const mutation of mutations) {
        for (let seed = 1; seed <= 10; seed++) {
          const mutated = protocol.mutator?.mutate(original, mutation, context(seed)) ?? null;
          expect(mutated !== null, mutation).toBe(applicable.includes(mutation));
          expect(original).toEqual(before);
          if (mutated === null) continue;
          expect(mutated).not.toEqual(original);
          expect(protocol.parseMessage(structuredClone(mutated), 'server')).toEqual(mutated);
        }
      }
    },
  );

  it('mutates a payload in the same way regardless of the random seed', () => {
    const applicable = [1, 2, 3].map((seed) => corruptBroadcastMessage(message, 'reorder', seedRandom(seed)));
    expect(applicable.map((mutated) => decodeValue(mutated?.payload ?? new Uint8Array()))).toEqual(
      Array(3).fill('meet at 4'),
    );
    const nothing = corruptBroadcastMessage(
      { ...message, payload: new Uint8Array() },
      'reorder',
      seedRandom(1),
    );
    expect(nothing?.payload).toHaveLength(1);
  });
});
