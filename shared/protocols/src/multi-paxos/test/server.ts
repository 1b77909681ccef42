import {
  encodeTestPayload,
  extractSentMessages,
  formatEffects,
  makeClientMessage,
  ProcessHarness,
} from '../../../testing/index.js';
import type { ClientRequests } from '../../common/client/index.js';
import type { Effect } from '../../core/index.js';
import type { MultiPaxosMessage, SlotProposal } from '../messages.js';
import { multiPaxosServer } from '../multi-paxos.js';
import { parseOptions } from '../options.js';
import type { MultiPaxosState } from '../state.js';

export type SentMessages = readonly (readonly [to: string, message: MultiPaxosMessage])[];

/**
 * A test harness for one Multi-Paxos server. By default the server is `a`, the first of three voters, and
 * uses ballots 1, 4, 7 and so on.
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
    const outgoing = [...extractSentMessages(effects), ...extractSentMessages(this.flush())];
    for (let more = [...outgoing]; more.length > 0; ) {
      const own = more.filter(([to, { type }]) => to === self && type !== 'clientResponses');
      const next = own.flatMap(([, message]) => this.deliver(self, message));
      more = [...extractSentMessages(next), ...extractSentMessages(this.flush())];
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

export const makePromiseMessage = (
  ballot: number,
  chosenIndex = 0,
  accepted: readonly SlotProposal[] = [],
): MultiPaxosMessage => ({ type: 'promise', ballot, chosenIndex, accepted, isWhole: true });
export const makeAcceptedMessage = (ballot: number, slot: number, count = 1): MultiPaxosMessage => ({
  type: 'accepted',
  ballot,
  slot,
  count,
});
export const makeAcceptMessage = (
  ballot: number,
  slot: number,
  text: string,
  chosenIndex = 0,
): MultiPaxosMessage => ({
  type: 'accept',
  ballot,
  slot,
  values: [encodeTestPayload(text)],
  chosenIndex,
});
export const getMessagesSentTo = (node: string, outgoing: SentMessages): readonly MultiPaxosMessage[] =>
  outgoing.filter(([each]) => each === node).map(([, message]) => message);

export const makeHeartbeatMessage = (ballot: number, chosenIndex = 0, round = 0): MultiPaxosMessage => ({
  type: 'heartbeat',
  ballot,
  chosenIndex,
  round,
});

export const makeHeartbeatAck = (round: number, ballot = 1): MultiPaxosMessage => ({
  type: 'heartbeatAck',
  ballot,
  round,
});

/** Returns a message in which client `z` sends these commands, numbered from `first`. */
export function makeClientRequests(
  mode: 'read' | 'write',
  first: number,
  ...bodies: readonly string[]
): ClientRequests {
  return makeClientMessage(
    bodies.map((body, i) => ({ request: first + i, mode, body: encodeTestPayload(body) })),
  );
}

/** Returns a test server `a` that has been elected leader of three servers with ballot 1. */
export function createElectedLeader(options: object = {}): TestServer {
  const a = new TestServer(options);
  a.fireAndSettle('election', 300);
  a.receive('b', makePromiseMessage(1));
  return a;
}

/**
 * Formats a server's effects as text, one per line. The election timeout's duration is omitted, because it is
 * random.
 */
export function formatEffectLines(effects: readonly Effect<MultiPaxosMessage>[]): readonly string[] {
  return formatEffects(effects).map((line) => line.replace(/^election in \d+ ms$/, 'election timer reset'));
}
