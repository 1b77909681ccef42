import { evictOldest, type NodeId } from '@quorate/protocols/core';
import type { ManualChoice, ManualPlay } from './manual-play.js';
import type { KnownRequest, ManualMessageBuilder } from './message-mutator.js';

export type ChosenMessage = { readonly to: NodeId; readonly message: unknown };

/** Maximum number of requests that a node keeps for its player. */
const maxKnownRequests = 256;

/**
 * Produces the messages that a person has chosen for a Byzantine node, whether or not the node's correct code
 * would have sent them. The `manual` strategy of `ByzantineAdversary` drops that code's messages.
 */
export class ManualAdversary {
  /** The player's current choices. They can be replaced at any time. */
  play: ManualPlay;
  private readonly self: NodeId;
  private readonly builder: ManualMessageBuilder<unknown>;
  /** The requests as their clients signed them, by digest. */
  private readonly requests = new Map<string, KnownRequest>();
  /** The slot and the content last sent in each phase, by recipient. */
  private readonly sent = new Map<NodeId, Map<ManualChoice['phase'], string>>();

  constructor(self: NodeId, builder: ManualMessageBuilder<unknown>, play: ManualPlay) {
    this.self = self;
    this.builder = builder;
    this.play = play;
  }

  /** Stores the requests in a message and in the server's state, and returns those that are new. */
  collectRequests(message: unknown, state: unknown): readonly KnownRequest[] {
    return this.builder.listRequests(message, state).filter((request) => {
      if (this.requests.has(request.digest)) return false;
      this.requests.set(request.digest, request);
      evictOldest(this.requests, maxKnownRequests);
      return true;
    });
  }

  /** Makes the messages for a replica due again if it asks for a retransmission. */
  onReceive(from: NodeId, message: unknown): void {
    const { slot } = this.play;
    if (slot !== null && this.builder.asksForRetransmission(message, slot)) this.sent.delete(from);
  }

  /** Returns the chosen messages that are neither sent nor held, and records them as sent. */
  takeDueMessages(state: unknown, isHeld: (chosen: ChosenMessage) => boolean): readonly ChosenMessage[] {
    const { slot, choices } = this.play;
    if (slot === null) return [];
    return choices.flatMap(({ phase, to, request }) => {
      if (request === null || to === this.self) return [];
      const digest = typeof request === 'number' ? slot.digests[request] : '';
      const [sent, content] = [
        this.sent.get(to) ?? new Map(),
        [slot.epoch, slot.sequence, digest || request].join(),
      ];
      if (sent.get(phase) === content) return [];
      const chosen = this.builder
        .create(phase, {
          ...slot,
          self: this.self,
          state,
          digest,
          request: this.requests.get(digest),
          hidesCertificate: choices.some((each) => each.to === to && each.request === 'hide'),
        })
        .map((message) => ({ to, message }));
      if (chosen.length === 0 || chosen.some(isHeld)) return [];
      this.sent.set(to, sent.set(phase, content));
      return chosen;
    });
  }
}
