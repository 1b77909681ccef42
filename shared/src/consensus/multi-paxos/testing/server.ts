import type { Effect } from '../../../core/index.js';
import { bytes, formatEffects, ProcessHarness, sentMessages } from '../../../testing/index.js';
import type { ClientRequests } from '../../client/index.js';
import type { MultiPaxosMessage, SlotProposal } from '../messages.js';
import { multiPaxosServer } from '../multi-paxos.js';
import { parseOptions } from '../options.js';
import type { MultiPaxosState } from '../state.js';

export type SentMessages = readonly (readonly [to: string, message: MultiPaxosMessage])[];

/**
 * A single Multi-Paxos server under test, by default `a` of three voters with ballots 1, 4, 7. Its messages
 * to itself are delivered once they are durable.
 */
export class TestServer extends ProcessHarness<MultiPaxosState, MultiPaxosMessage> {
  constructor(options: object = {}, voters: readonly string[] = ['a', 'b', 'c'], self = 'a') {
    super(multiPaxosServer, { options: parseOptions(options), voters, self });
    this.start(...voters.filter((voter) => voter !== self));
  }

  /**
   * Completes all writes and delivers the server's messages to itself until none are left. Returns its
   * messages to other nodes.
   */
  settle(effects: readonly Effect<MultiPaxosMessage>[]): SentMessages {
    const { self } = this.state;
    const outgoing = [...sentMessages(effects), ...sentMessages(this.flush())];
    for (let more = [...outgoing]; more.length > 0; ) {
      const own = more.filter(([to, { type }]) => to === self && type !== 'clientResponses');
      const next = own.flatMap(([, message]) => this.deliver(self, message));
      more = [...sentMessages(next), ...sentMessages(this.flush())];
      outgoing.push(...more);
    }
    return outgoing.filter(([to]) => to !== self);
  }

  receive(from: string, message: MultiPaxosMessage): SentMessages {
    return this.settle(this.deliver(from, message));
  }

  fireAndSettle(timer: string, ms: number): SentMessages {
    return this.settle(this.fire(timer, ms));
  }
}

export const promise = (
  ballot: number,
  chosenIndex = 0,
  accepted: readonly SlotProposal[] = [],
): MultiPaxosMessage => ({ type: 'promise', ballot, chosenIndex, accepted, isWhole: true });
export const accepted = (ballot: number, slot: number, count = 1): MultiPaxosMessage => ({
  type: 'accepted',
  ballot,
  slot,
  count,
});
export const accept = (ballot: number, slot: number, text: string, chosenIndex = 0): MultiPaxosMessage => ({
  type: 'accept',
  ballot,
  slot,
  values: [bytes(text)],
  chosenIndex,
});
export const to = (node: string, outgoing: SentMessages): readonly MultiPaxosMessage[] =>
  outgoing.filter(([each]) => each === node).map(([, message]) => message);

export const heartbeat = (ballot: number, chosenIndex = 0, round = 0): MultiPaxosMessage => ({
  type: 'heartbeat',
  ballot,
  chosenIndex,
  round,
});

/** Returns a message in which client `z` sends these commands, numbered from `first`. */
export function requests(
  mode: 'read' | 'write',
  first: number,
  ...bodies: readonly string[]
): ClientRequests {
  return {
    type: 'clientRequests',
    client: 'z',
    hops: 0,
    configuration: { term: 0, index: 0 },
    requests: bodies.map((body, i) => ({ request: first + i, mode, body: bytes(body) })),
  };
}

/** Returns server `a` of three as the leader of ballot 1. */
export function electedLeader(options: object = {}): TestServer {
  const a = new TestServer(options);
  a.fireAndSettle('election', 300);
  a.receive('b', promise(1));
  return a;
}

/** Formats effects one per line, without the random length of the election timeout. */
export function formatLines(effects: readonly Effect<MultiPaxosMessage>[]): readonly string[] {
  return formatEffects(effects).map((line) => line.replace(/^election in \d+ ms$/, 'election timer reset'));
}
