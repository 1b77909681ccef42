import { KeyedTokenBuckets } from '@quorate/protocols/core';
import { type Json, NodeIdSchema } from '@quorate/runtime/wire';
import * as v from 'valibot';
import { Listeners, type SignalingClient } from '../../net/index.js';
import { NetworkCheckResultsSchema } from './findings.js';

const pathSchema = v.picklist(['direct', 'turn']);

/**
 * The schema of the messages that the host and phones exchange during a network check. They travel through
 * the signaling server, each with a request number that its reply echoes.
 */
const MessageSchema = v.variant('kind', [
  /**
   * A phone's report to the host. `device` is stable across reloads and is never shared with other phones.
   */
  v.object({
    kind: v.literal('report'),
    device: NodeIdSchema,
    browser: v.pipe(v.string(), v.regex(/^(Chrome|Edge|Firefox|Safari|other)\/(phone|tablet|laptop)$/)),
    found: v.partial(NetworkCheckResultsSchema),
  }),
  /**
   * The host's reply: its current time, the phone's number in the list (null if the list is full), and
   * another phone to probe.
   */
  v.object({
    kind: v.literal('ack'),
    nowMs: v.pipe(v.number(), v.finite()),
    number: v.nullable(v.pipe(v.number(), v.safeInteger())),
    neighbour: v.nullable(NodeIdSchema),
  }),
  /**
   * An SDP description or ICE candidate from the probe's initiator (`initiatorSignal`) or from its peer
   * (`responderSignal`).
   */
  v.object({ kind: v.literal('initiatorSignal'), path: pathSchema, signal: v.unknown() }),
  v.object({ kind: v.literal('responderSignal'), signal: v.unknown() }),
]);

export type NetworkCheckMessage = v.InferOutput<typeof MessageSchema>;
export type PhoneReport = Extract<NetworkCheckMessage, { kind: 'report' }>;
export type PhoneReportAck = Extract<NetworkCheckMessage, { kind: 'ack' }>;

/** Per-sender rate limit. A check needs about 20 messages, plus one for each ICE candidate. */
const budget = { burst: 200, perSecond: 10 };

/**
 * Sends and receives network check messages over signaling. It drops malformed messages and those over the
 * sender's rate limit.
 */
export class NetworkCheckChannel {
  readonly #listeners = new Listeners<[from: string, number: number, message: NetworkCheckMessage]>();
  readonly on = this.#listeners.add;

  constructor(private readonly signaling: Pick<SignalingClient, 'onSignal' | 'signal'>) {
    const budgets = new KeyedTokenBuckets(budget);
    signaling.onSignal((from, number, data) => {
      if (!budgets.tryConsume(from, performance.now())) return;
      const parsed = v.safeParse(MessageSchema, data, { abortEarly: true });
      if (parsed.success) this.#listeners.emit(from, number, parsed.output);
    });
  }

  /** Sends a message. A failure is only logged, because every caller that expects a reply has a timeout. */
  send(to: string, number: number, message: NetworkCheckMessage): void {
    // The JSON round trip removes results that are still undefined.
    const data: Json = JSON.parse(JSON.stringify(message));
    this.signaling.signal(to, number, data).catch((cause: unknown) => console.warn('Not sent:', cause));
  }
}
