import { describe, expect, it } from 'vitest';
import { createMutationContext } from '../../../../../testing/index.js';
import type { AnyProtocol } from '../../../../core/index.js';
import { decodeValue, encodeValue } from '../../../../wire/index.js';
import { bestEffortProtocol } from '../../../best-effort/index.js';
import { gossipProtocol } from '../../../gossip/index.js';
import { reliableBroadcastProtocol } from '../../../reliable/index.js';
import { corruptBroadcastMessage } from '../mutate-payload.js';

const named = { originIncarnation: 1, sequence: 5, payload: encodeValue('meet at 5') };
const message = { origin: 'a', ...named };
const holdings = [{ origin: 'b', upTo: 4, ahead: [7] }];

describe('broadcast message mutators', () => {
  it.each<readonly [AnyProtocol, object, boolean]>([
    [bestEffortProtocol, { type: 'broadcast', base: 1, ...named }, true],
    [bestEffortProtocol, { type: 'acknowledge', originIncarnation: 1, sequence: 5 }, false],
    [reliableBroadcastProtocol, { type: 'broadcast', messages: [message] }, true],
    [reliableBroadcastProtocol, { type: 'relay', messages: [{ ...message, origin: 'b' }] }, true],
    [reliableBroadcastProtocol, { type: 'acknowledge', holdings }, false],
    [gossipProtocol, { type: 'gossip', message, round: 0, isRepair: false }, true],
    [gossipProtocol, { type: 'repair', messages: [{ message, round: 2 }], more: false }, true],
    [gossipProtocol, { type: 'keepalive' }, false],
  ])(
    'turns a message with a payload into a different valid message (%#)',
    (protocol, original, hasPayload) => {
      const before = structuredClone(original);
      const mutated = protocol.mutator?.equivocate(original, createMutationContext('a')) ?? null;
      expect(mutated !== null).toBe(hasPayload);
      expect(original).toEqual(before);
      if (mutated === null) return;
      expect(mutated).not.toEqual(original);
      expect(protocol.parseMessage(structuredClone(mutated), 'server')).toEqual(mutated);
    },
  );

  it('keeps a text readable, and changes even an empty payload', () => {
    expect(decodeValue(corruptBroadcastMessage(message).payload)).toBe('meet at 4');
    expect(corruptBroadcastMessage({ payload: new Uint8Array() }).payload).toHaveLength(1);
  });
});
