import { type Gossip, type GossipMessage, parseGossipMessage } from '@quorate/shared/broadcast/gossip';
import type { NodeId } from '@quorate/shared/core';
import { deflate, eventWords, inflate } from '@quorate/shared/wire';
import { PeerBudgets } from '../../mesh/index.js';
import { decodeSystem, encodeSystem, isNews, type News, SystemMessageError } from './messages.js';
import { type OverlayRoom, payloadBytesMax, RoomOverlay } from './room-overlay.js';

const inflatedBytesMax = 1024 * 1024;

/**
 * Rate limits on what one neighbour may forward. Forty tabs that join at once send a few hundred records per
 * second.
 */
const budgetLimits = {
  messagesMax: 2_000,
  bytesMax: 8 * 1024 * 1024,
  messagesPerSecond: 500,
  bytesPerSecond: 1024 * 1024,
} as const;

export type NewsSpreadContext = OverlayRoom & {
  readonly send: (to: NodeId, message: GossipMessage) => void;
  /** Sends one of this tab's payloads over all its links. */
  readonly sendToPeers: (payload: Uint8Array<ArrayBuffer>, type: News['type']) => void;
  /** The tabs to which this tab has an open link. */
  readonly peers: ReadonlySet<NodeId>;
  /** Returns true if some present tab has no link to this one. */
  readonly isPartial: () => boolean;
  /** Called when a message that a neighbour sent or forwarded is dropped. */
  readonly onBad: (from: NodeId, error: unknown) => void;
  readonly onNews: (origin: NodeId, news: News) => void;
};

/**
 * Broadcasts to every tab: directly to linked tabs, and by gossip to the others. Gossip is not signed, so its origin can be forged;
 * it is therefore delivered only if the origin has no link to this tab, and never in a full mesh.
 * A payload is validated before it is forwarded, so a tab that forwards garbage is blamed, and not its origin.
 */
export class NewsSpread {
  readonly overlay: RoomOverlay;
  readonly #context: NewsSpreadContext;
  readonly #budgets = new PeerBudgets(budgetLimits);
  /** Decoded broadcasts by payload, cached so that delivery need not decode them again. */
  readonly #opened = new WeakMap<Uint8Array, News>();

  constructor(context: NewsSpreadContext) {
    this.#context = context;
    this.overlay = new RoomOverlay({
      ...context,
      onDelivery: ({ origin, payload }) => {
        const news = this.#opened.get(payload);
        if (news !== undefined && context.isPartial() && !context.peers.has(origin))
          context.onNews(origin, news);
      },
    });
  }

  /** Broadcasts a message to every other tab in the room. */
  spread(news: News): void {
    const payload = deflate(encodeSystem(news), eventWords);
    // Anti-entropy later detects an update that is dropped here.
    if (payload.length > payloadBytesMax)
      return console.warn(`A room broadcast of ${payload.length} bytes is too large to send.`);
    const { sendToPeers, peers, isPartial } = this.#context;
    sendToPeers(payload, news.type);
    // Without any link, the overlay queues the payload for the first neighbour.
    if (peers.size === 0 || isPartial()) this.overlay.broadcast(payload);
  }

  /** Handles a gossip message from a neighbour. */
  receive(from: NodeId, body: unknown): void {
    try {
      const message = parseGossipMessage(body, 'server');
      // The room has its own anti-entropy and never requests repairs, whose payloads would be forwarded
      // unvalidated.
      if (message.type === 'repair')
        throw new SystemMessageError('malformed', 'unsolicited repair message');
      if (message.type === 'gossip') this.#receiveGossip(from, message);
      else this.overlay.receive(from, message);
    } catch (error) {
      this.#context.onBad(from, error);
    }
  }

  /** Handles a broadcast that arrived directly from its origin. */
  receiveTold(from: NodeId, payload: Uint8Array): void {
    try {
      this.#context.onNews(from, this.#read(from, payload));
    } catch (error) {
      this.#context.onBad(from, error);
    }
  }

  #receiveGossip(from: NodeId, message: Gossip): void {
    if (this.overlay.has(message)) return this.overlay.receive(from, message);
    const { payload } = message.message;
    this.#opened.set(payload, this.#read(from, payload));
    this.overlay.receive(from, message);
  }

  #read(from: NodeId, payload: Uint8Array): News {
    if (!this.#budgets.spend(from, this.#context.scheduler.now(), payload.length))
      throw new SystemMessageError('too-often', 'too many broadcasts from one tab; wait a few seconds');
    const news = decodeSystem(inflate(payload, inflatedBytesMax, eventWords));
    if (isNews(news)) return news;
    throw new SystemMessageError('malformed', `${news.type} cannot be broadcast`);
  }
}
