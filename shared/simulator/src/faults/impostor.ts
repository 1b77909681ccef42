import {
  type AnyProtocol,
  type NodeId,
  nextBoolean,
  nextInt,
  pickRandom,
  type RandomState,
} from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { encodeStatement } from '@quorate/runtime/evidence';
import { decodeFrame, encodeFrame, type Frame } from '@quorate/runtime/wire';
import { createIdealisedCrypto } from '../cluster/crypto.js';
import { isValidationError, mutateValue } from '../fuzz/index.js';
import { type SeedCluster, simulatedRunId } from '../seeds/seed-cluster.js';

/** Number of recent frames kept of each message type, so that heartbeats do not crowd out the rare types. */
const maxFramesPerType = 4;

type Captured = { readonly to: NodeId; readonly frame: Frame };

/**
 * Simulates an attacker that poses as a server. It captures real messages and sends altered copies under its
 * own identity. It tries every message type, which tests that `Protocol.senderOf` restricts who may send each
 * one.
 */
export class ServerImpostor {
  private readonly cluster: SeedCluster;
  private readonly protocol: AnyProtocol;
  private readonly self: NodeId;
  private readonly random: RandomState;
  private readonly captured = new Map<string, readonly Captured[]>();

  constructor(cluster: SeedCluster, protocol: AnyProtocol, self: NodeId, random: RandomState) {
    this.cluster = cluster;
    this.protocol = protocol;
    this.self = self;
    this.random = random;
    cluster.onSend = (to, frame) => this.capture(to, decodeFrame(frame));
  }

  /** Sends one forged frame, either to the receiver of the original or to every node. */
  attack(): void {
    if (this.captured.size === 0) return;
    const { to, frame } = pickRandom(this.random, pickRandom(this.random, [...this.captured.values()]));
    const forged = encodeFrame(
      frame.kind === 'message' ? { ...frame, body: this.forge(frame.body, frame.to) } : frame,
    );
    const isForAll = nextBoolean(this.random, 0.5);
    for (const node of this.cluster.nodes) if (isForAll || node.id === to) node.receive(this.self, forged);
  }

  private capture(to: NodeId, frame: Frame): void {
    const type = frame.kind === 'message' ? this.protocol.describe(frame.body).kind : frame.kind;
    this.captured.set(type, [...(this.captured.get(type) ?? []), { to, frame }].slice(-maxFramesPerType));
  }

  /**
   * Returns a randomly altered copy of the message, signed by this node, or the original if the copy would
   * not parse.
   */
  private forge(message: unknown, instance: string): unknown {
    const variant = nextBoolean(this.random, 0.7)
      ? this.advance(message, nextInt(this.random, 0, 3))
      : mutateValue(this.random, message, message);
    try {
      return signMessagePartsAs(this.self, this.protocol, this.protocol.parseMessage(variant, instance));
    } catch (error) {
      if (isValidationError(error)) return message;
      throw error;
    }
  }

  /**
   * Returns a copy of a message that looks newer, because some of its numbers are increased by `step`. Some
   * `signer` fields are also changed to this node.
   */
  private advance(value: unknown, step: number): unknown {
    if (typeof value === 'number') return nextBoolean(this.random, 0.6) ? value + step : value;
    if (Array.isArray(value)) return value.map((item) => this.advance(item, step));
    if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
    return Object.fromEntries(
      Object.entries(value).map(([name, field]) => [
        name,
        name === 'signer' && nextBoolean(this.random, 0.5) ? this.self : this.advance(field, step),
      ]),
    );
  }
}

/** Returns a copy of the message in which every signed part attributed to `signer` has a valid signature. */
export function signMessagePartsAs(signer: NodeId, protocol: AnyProtocol, message: unknown): unknown {
  const copy = decodeValue(encodeValue(message));
  for (const part of (protocol.signed?.statementsIn(copy) ?? []).toReversed()) {
    if (part.signer !== signer) continue;
    createIdealisedCrypto(signer).sign(encodeStatement('', simulatedRunId, part), (signature) => {
      Object.assign(part, { signature });
    });
  }
  return copy;
}
