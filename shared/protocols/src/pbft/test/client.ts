import { ProcessHarness } from '../../../testing/index.js';
import { decodeLogCommand, encodeAnswer } from '../../commands/index.js';
import type { Effect } from '../../core/index.js';
import { type ClientState, pbftClient } from '../client.js';
import type { PbftMessage, Request } from '../messages.js';
import { type PbftOptions, parseOptions } from '../options.js';

export const testReplicaIds = ['r0', 'r1', 'r2', 'r3'];
/** Returns the number of a client's `nth` request in the given incarnation. */
export const requestNumber = (nth: number, incarnation = 1): number => incarnation * 2 ** 32 + nth;
const operation: Uint8Array = Uint8Array.of(1, 2, 3);
export const encodeTestResult = (byte: number): Uint8Array =>
  encodeAnswer({ kind: 'result', result: Uint8Array.of(byte) });

type ClientSetup = {
  readonly self?: string;
  readonly replicaIds?: readonly string[];
  readonly incarnation?: number;
};

/**
 * A test harness for one PBFT client, by default on node `z`. Its methods feed events to the client and
 * return the effects.
 */
export class TestClient extends ProcessHarness<ClientState, PbftMessage> {
  /** The effects of the client's start event. */
  readonly startEffects: readonly Effect<PbftMessage>[];
  #nextRequest = 1;

  constructor(options: Partial<PbftOptions> = {}, setup: ClientSetup = {}) {
    const { self = 'z', replicaIds: voters = testReplicaIds, incarnation } = setup;
    const values = incarnation === undefined ? {} : { incarnation };
    super(pbftClient, { self, voters, options: parseOptions(options), disk: { values } });
    for (const peer of voters) if (peer !== self) this.peerUp(peer);
    this.startEffects = this.boot();
  }

  write(command = operation): Effect<PbftMessage>[] {
    return this.step({ type: 'propose', request: this.#nextRequest++, operation: command });
  }

  read(): Effect<PbftMessage>[] {
    return this.step({ type: 'read', request: this.#nextRequest++, operation });
  }

  /**
   * Simulates one or more replicas replying to the client's `nth` request. A numeric `result` is
   * encoded with `encodeTestResult`.
   */
  receiveReply(
    from: string | readonly string[],
    nth: number,
    result: Uint8Array | number,
    { at = 0, view = 0 } = {},
  ): Effect<PbftMessage>[] {
    const results = [{ at, result: typeof result === 'number' ? encodeTestResult(result) : result }];
    const reply = { type: 'reply', view, number: requestNumber(nth), results } as const;
    return [from].flat().flatMap((replica) => this.deliver(replica, reply));
  }
}

export const getSentRequests = (
  effects: readonly Effect<PbftMessage>[],
): { to: string; request: Request }[] =>
  effects.flatMap((effect) =>
    effect.type === 'send' && effect.message.type === 'request'
      ? [{ to: effect.to, request: effect.message.request }]
      : [],
  );
export const getRequestOutcomes = (effects: readonly Effect<PbftMessage>[]): unknown[] => {
  const outcomes: unknown[] = [];
  for (const effect of effects) {
    if (effect.type === 'reply') outcomes.push([effect.request, [...effect.result]]);
    else if (effect.type === 'refuse') outcomes.push([effect.request, effect.error]);
  }
  return outcomes;
};
export const getSessionSequenceNumbers = (request: Request | undefined): unknown[] =>
  (request?.body.operations ?? []).map((bytes) => {
    const command = decodeLogCommand(bytes);
    return command && [command.sequence, command.firstUnanswered];
  });

/** Returns the session sequence numbers of the first request that the effects send. */
export const getSentSequenceNumbers = (effects: readonly Effect<PbftMessage>[]): unknown[] =>
  getSessionSequenceNumbers(getSentRequests(effects)[0]?.request);

/** Creates a test client that has  completed one command. */
export function createClientWithSession(options: Partial<PbftOptions> = {}): TestClient {
  const client = new TestClient(options);
  client.write();
  client.receiveReply(['r0', 'r1', 'r2'], 1, 0);
  return client;
}
