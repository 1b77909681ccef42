import type { NodeId } from '@quorate/protocols/core';
import type { ManualChoice, ManualPlay } from './manual-play.js';
import type { ManualMessageBuilder } from './message-mutator.js';

export type ChosenMessage = { readonly to: NodeId; readonly message: unknown };

/**
 * Produces the messages that a person has chosen for a Byzantine node, whether or not the node's correct code
 * would have sent them. The `manual` strategy of `ByzantineAdversary` drops that code's messages for the slot.
 */
export class ManualAdversary {
  /** The player's current choices. They can be replaced at any time. */
  play: ManualPlay;
  private readonly self: NodeId;
  private readonly builder: ManualMessageBuilder<unknown>;
  /** The contested requests as their clients signed them, by digest. */
  private readonly requests = new Map<string, unknown>();
  /** The digest last sent in each phase, by recipient. */
  private readonly sent = new Map<NodeId, Map<ManualChoice['phase'], string>>();

  constructor(self: NodeId, builder: ManualMessageBuilder<unknown>, play: ManualPlay) {
    this.self = self;
    this.builder = builder;
    this.play = play;
  }

  /** Stores a contested request, or makes the sender's messages due again if it asks for a retransmission. */
  onReceive(from: NodeId, message: unknown): void {
    const { slot } = this.play;
    const digest = this.builder.getRequestDigest(message);
    if (digest !== null && slot.digests.includes(digest)) this.requests.set(digest, message);
    if (this.builder.asksForRetransmission(message, slot)) this.sent.delete(from);
  }

  /** Returns the chosen messages that are neither sent nor held, and records them as sent. */
  takeDueMessages(isHeld: (chosen: ChosenMessage) => boolean): readonly ChosenMessage[] {
    const { slot, choices } = this.play;
    return choices.flatMap(({ phase, to, request }) => {
      const sent = this.sent.get(to) ?? new Map();
      const digest = request === null ? null : slot.digests[request];
      if (digest === null || to === this.self || sent.get(phase) === digest) return [];
      const message = this.builder.create(this.self, phase, { ...slot, digest }, this.requests.get(digest));
      if (message === null || isHeld({ to, message })) return [];
      this.sent.set(to, sent.set(phase, digest));
      return { to, message };
    });
  }
}
