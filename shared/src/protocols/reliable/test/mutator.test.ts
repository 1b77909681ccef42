import { describe, expect, it } from 'vitest';
import {
  createMutationContext,
  encodeTestPayload,
  extractDeliveredBroadcasts,
  ProcessHarness,
} from '../../../../testing/index.js';
import type { ReliableMessage } from '../messages.js';
import { parseOptions } from '../options.js';
import { reliableBroadcastServer } from '../reliable.js';
import type { ReliableBroadcastState } from '../state.js';
import { reliableMutator } from '../verification/mutator.js';

const context = createMutationContext('byzantine', ['a', 'b', 'byzantine']);
const broadcast = (origin: string, text: string): ReliableMessage => ({
  type: 'broadcast',
  messages: [{ origin, originIncarnation: 1, sequence: 1, payload: encodeTestPayload(text) }],
});

function solo(options: object): ProcessHarness<ReliableBroadcastState, ReliableMessage> {
  const a = new ProcessHarness<ReliableBroadcastState, ReliableMessage>(reliableBroadcastServer, {
    options: parseOptions(options),
    voters: context.voters,
  });
  a.start('b', 'byzantine');
  return a;
}

describe('a Byzantine node that impersonates others', () => {
  it('gets a forged message delivered in place of the real one with the same id', () => {
    const a = solo({});
    const forged = reliableMutator.impersonate(broadcast('byzantine', 'forged'), 'b');
    if (forged === null) throw new Error('impersonation failed');
    a.deliver('byzantine', forged);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/1 forged']);
    a.deliver('b', broadcast('b', 'genuine'));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
  });

  it('cannot forge another node’s acknowledgement', () => {
    const vote: ReliableMessage = { type: 'acknowledge', holdings: [{ origin: 'a', upTo: 1, ahead: [] }] };
    expect(reliableMutator.impersonate(vote, 'b')).toBeNull();
  });
});
