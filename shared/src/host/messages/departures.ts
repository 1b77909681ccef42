import {
  type AnyProtocol,
  type InstanceName,
  type NodeId,
  nextUint32,
  type RandomState,
  serverInstance,
} from '../../core/index.js';
import { Liar, type LiarSpec, strategiesIn, type Uttered } from '../../faults/index.js';
import { outboxMessagesMax } from '../limits.js';
import { Outbox } from './outbox.js';
import type { Signing } from './signing.js';

export type DeparturesOptions = {
  readonly self: NodeId;
  readonly protocol: AnyProtocol;
  readonly voters: readonly NodeId[];
  readonly random: RandomState;
  readonly signing: Signing;
  /** Schedules a callback after a delay in cluster ms. */
  readonly schedule: (afterMs: number, then: () => void) => void;
  /** Sends a message that has been signed, if necessary. */
  readonly transmit: (name: InstanceName, to: NodeId, target: InstanceName, message: unknown) => void;
  /** Called when a message is dropped because too many are waiting to be signed. */
  readonly overflow: (name: InstanceName, to: NodeId) => void;
};

/** Processes a run's outgoing messages: mutates them if this node is Byzantine, then signs them. */
export class Departures {
  readonly #options: DeparturesOptions;
  readonly #outbox = new Outbox(outboxMessagesMax);
  #liar: Liar | null = null;
  #club: readonly NodeId[] = [];
  #closed = false;

  constructor(options: DeparturesOptions) {
    this.#options = options;
  }

  /** The nodes with which this node colludes, including itself. Empty if it is correct. */
  get club(): readonly NodeId[] {
    return this.#club;
  }

  close(): void {
    this.#closed = true;
    this.#outbox.close();
  }

  /**
   * Sets or clears Byzantine behaviour. Messages are mutated before signing, so they carry this node's valid
   * signature.
   */
  lie(spec: LiarSpec | null): void {
    const { protocol, voters, self, random } = this.#options;
    this.#liar = null;
    this.#club = [];
    if (spec === null) return;
    const { forgery } = protocol;
    const known = strategiesIn(forgery);
    const strange = spec.strategies.find((strategy) => !known.includes(strategy));
    if (strange !== undefined) throw new RangeError(`${protocol.name} does not support the Byzantine behaviour ${strange}`);
    this.#liar = new Liar({ self, voters, spec, forgery: forgery ?? null, seed: nextUint32(random) });
    this.#club = [self, ...spec.club];
  }

  send(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    // Only the server is Byzantine. The node's client submits its user's requests unchanged.
    if (this.#liar === null || name !== serverInstance) return this.#sign(name, to, target, message);
    for (const uttered of this.#liar.say(to, target, message)) this.#utter(name, to, target, uttered);
  }

  /**
   * Returns the snapshot announcement to send and its delay, or null if a Byzantine node withholds the
   * snapshot.
   */
  hand(name: InstanceName, to: NodeId, announcement: unknown): Uttered | null {
    return this.#liar === null
      ? { message: announcement, afterMs: 0 }
      : this.#liar.hand(to, name, announcement);
  }

  /**
   * Shows a message delivered to the server to the Byzantine adversary, which may inject messages in
   * response.
   */
  heard(message: unknown): void {
    for (const remark of this.#liar?.hear(message) ?? [])
      this.#utter(serverInstance, remark.to, serverInstance, remark);
  }

  #utter(name: InstanceName, to: NodeId, target: InstanceName, { message, afterMs }: Uttered): void {
    if (afterMs === 0) this.#sign(name, to, target, message);
    else this.#options.schedule(afterMs, () => this.#sign(name, to, target, message));
  }

  #sign(name: InstanceName, to: NodeId, target: InstanceName, message: unknown): void {
    if (this.#closed) return;
    const { signing, transmit, overflow } = this.#options;
    const leave = (signed: unknown): void => transmit(name, to, target, signed);
    if (!signing.needsSigning(message)) return leave(message);
    if (!this.#outbox.add(to, (done) => signing.sign(message, done), leave)) overflow(name, to);
  }
}
