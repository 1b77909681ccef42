import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, it } from 'vitest';
import { createMutationContext } from '../../testing/index.js';
import type { RunnableProtocol } from '../faults/index.js';
import { protocols } from '../registry.js';
import { corruptBroadcastMessage } from './broadcast.js';

const named = { originIncarnation: 1, sequence: 5, payload: encodeValue('meet at 5') };
const message = { origin: 'a', ...named };
const holdings = [{ origin: 'b', upTo: 4, ahead: [7] }];

describe('broadcast message mutators', () => {
  it.each<readonly [RunnableProtocol, object, boolean]>([
    [protocols['best-effort'], { type: 'broadcast', base: 1, ...named }, true],
    [protocols['best-effort'], { type: 'acknowledge', originIncarnation: 1, sequence: 5 }, false],
    [protocols.reliable, { type: 'broadcast', messages: [message] }, true],
    [protocols.reliable, { type: 'relay', messages: [{ ...message, origin: 'b' }] }, true],
    [protocols.reliable, { type: 'acknowledge', holdings }, false],
    [protocols.gossip, { type: 'gossip', message, round: 0, isRepair: false }, true],
    [protocols.gossip, { type: 'repair', messages: [{ message, round: 2 }], more: false }, true],
    [protocols.gossip, { type: 'keepalive' }, false],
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
