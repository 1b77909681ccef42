import { describe, expect, it } from 'vitest';
import {
  createMutationContext,
  encodeTestPayload,
  extractDeliveredBroadcasts,
  extractSentMessages,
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

describe('a Byzantine node that acknowledges everything (the `vote-for-all` strategy)', () => {
  it('causes a message to be delivered in uniform mode although no majority has it', () => {
    const a = solo({ uniform: true });
    a.propose(1, 'x');
    const onDisk = a.flush();
    expect(extractDeliveredBroadcasts(onDisk)).toEqual([]);
    const [vote] = reliableMutator.voteFor(broadcast('a', 'x'), context);
    if (vote === undefined) throw new Error('it votes');
    a.deliver('byzantine', vote);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['a/1 x']);
  });

  it('falsely acknowledges the messages that other nodes report having', () => {
    const holdings = [{ origin: 'a', upTo: 3, ahead: [] }];
    const claimed = [{ type: 'acknowledge', holdings }];
    expect(reliableMutator.voteFor({ type: 'acknowledge', holdings }, context)).toEqual(claimed);
    expect(reliableMutator.voteFor({ type: 'digest', holdings, asks: false }, context)).toEqual(claimed);
    expect(reliableMutator.voteFor({ type: 'digest', holdings: [], asks: true }, context)).toEqual([]);
    expect(reliableMutator.voteFor({ type: 'dropped', holdings }, context)).toEqual([]);
  });
});

describe('a Byzantine node that impersonates others', () => {
  it('gets a forged message delivered in place of the real one with the same id', () => {
    const a = solo({});
    const forged = reliableMutator.impersonate(broadcast('byzantine', 'forged'), 'b', context);
    if (forged === null) throw new Error('impersonation failed');
    a.deliver('byzantine', forged);
    expect(extractDeliveredBroadcasts(a.flush())).toEqual(['b/1 forged']);
    a.deliver('b', broadcast('b', 'genuine'));
    expect(extractDeliveredBroadcasts(a.flush())).toEqual([]);
  });

  it('cannot forge another node’s acknowledgement', () => {
    const vote: ReliableMessage = { type: 'acknowledge', holdings: [{ origin: 'a', upTo: 1, ahead: [] }] };
    expect(reliableMutator.impersonate(vote, 'b', context)).toBeNull();
  });
});

it('makes a correct node withhold messages by falsely claiming in a digest to have them', () => {
  const a = solo({});
  const digest: ReliableMessage = {
    type: 'digest',
    holdings: [{ origin: 'a', upTo: 0, ahead: [] }],
    asks: false,
  };
  const mutated = reliableMutator.mutate(digest, 'alter-state', context);
  if (mutated === null) throw new Error('the mutation failed');
  a.deliver('b', digest);
  a.deliver('byzantine', mutated);
  a.propose(1, 'x');
  const given = extractSentMessages(a.flush()).filter(([, { type }]) => type === 'broadcast');
  expect(given.map(([to]) => to)).toEqual(['b']);
});
