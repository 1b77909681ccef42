import { type Effect, emptyDisk, type ProcessEvent } from '../../../core/index.js';
import { createStore, decodeLogCommand, encodeAnswer, encodeOpenSession } from '../../../store/index.js';
import { pbftClient } from '../client/client.js';
import type { ClientState } from '../client/client-state.js';
import type { PbftMessage, Request } from '../messages.js';
import { type PbftOptions, parseOptions } from '../options.js';

export const testReplicaIds = ['r0', 'r1', 'r2', 'r3'];
/** The number just below a new client's first request number. */
export const firstRequestNumberOffset = 2 ** 32;
const operation: Uint8Array = Uint8Array.of(1, 2, 3);
export const sessionOpenedResult = createStore().apply(1, encodeOpenSession('client', 'z'));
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
export class TestClient {
  readonly state: ClientState;
  /** The effects of the client's start event. */
  readonly startEffects: readonly Effect<PbftMessage>[];
  nowMs = 1_000;
  #nextRequest = 1;
  /** The time at which the retry timer fires, or null if it is not set. */
  #wakeAt: number | null = null;

  constructor(options: Partial<PbftOptions> = {}, place: ClientSetup = {}) {
    const { self = 'z', replicaIds: replicas = testReplicaIds, incarnation } = place;
    this.state = pbftClient.create({
      self,
      run: 'run',
      voters: replicas,
      options: parseOptions(options),
      seed: 1,
    });
    for (const peer of replicas) if (peer !== self) this.step({ type: 'peerUp', now: this.nowMs, peer });
    const values = incarnation === undefined ? {} : { incarnation };
    this.startEffects = this.step({ type: 'start', now: this.nowMs, disk: { ...emptyDisk, values } });
  }

  step(event: ProcessEvent<PbftMessage>): readonly Effect<PbftMessage>[] {
    const effects = pbftClient.step(this.state, event);
    for (const effect of effects) if (effect.type === 'setTimer') this.#wakeAt = this.nowMs + effect.afterMs;
    return effects;
  }

  propose(command = operation): readonly Effect<PbftMessage>[] {
    return this.step({ type: 'propose', now: this.nowMs, request: this.#nextRequest++, operation: command });
  }

  read(): readonly Effect<PbftMessage>[] {
    return this.step({ type: 'read', now: this.nowMs, request: this.#nextRequest++, operation });
  }

  receiveReply(
    from: string,
    number: number,
    result: Uint8Array,
    given: { tentative?: boolean; at?: number; view?: number } = {},
  ): readonly Effect<PbftMessage>[] {
    const { tentative = false, at = 0, view = 0 } = given;
    const message: PbftMessage = { type: 'reply', view, number, tentative, results: [{ at, result }] };
    return this.step({ type: 'deliver', now: this.nowMs, from, message });
  }

  receiveReadReply(from: string, number: number, result: Uint8Array): readonly Effect<PbftMessage>[] {
    return this.step({
      type: 'deliver',
      now: this.nowMs,
      from,
      message: { type: 'readReply', view: 0, number, result },
    });
  }

  /** Advances the clock by `ms`, firing the retry timer whenever it is due, and returns the effects. */
  advanceTime(ms: number): readonly Effect<PbftMessage>[] {
    const until = this.nowMs + ms;
    const effects: Effect<PbftMessage>[] = [];
    for (let fired = 0; this.#wakeAt !== null && this.#wakeAt <= until; fired++) {
      if (fired > 1_000) throw new Error('the retry timer keeps firing');
      this.nowMs = this.#wakeAt;
      this.#wakeAt = null;
      effects.push(...this.step({ type: 'timeout', now: this.nowMs, timer: 'retry' }));
    }
    this.nowMs = until;
    return effects;
  }

  /** Advances the clock by `ms` and then fires the retry timer, whether or not it is due. */
  fireTimerAfter(ms: number): readonly Effect<PbftMessage>[] {
    this.nowMs += ms;
    return this.step({ type: 'timeout', now: this.nowMs, timer: 'retry' });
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
    return command?.kind === 'command'
      ? [command.session, command.sequence, command.firstUnanswered]
      : command?.kind;
  });

/** Creates a test client that has opened its session and completed one command. */
export function createClientWithSession(options: Partial<PbftOptions> = {}): TestClient {
  const client = new TestClient(options);
  client.propose();
  for (const from of ['r0', 'r1', 'r2'])
    client.receiveReply(from, firstRequestNumberOffset + 1, sessionOpenedResult);
  for (const from of ['r0', 'r1', 'r2'])
    client.receiveReply(from, firstRequestNumberOffset + 2, encodeTestResult(0));
  return client;
}
