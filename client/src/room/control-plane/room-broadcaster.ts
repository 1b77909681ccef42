import { KeyedTokenBuckets, type NodeId } from '@quorate/shared/core';
import {
  type GossipMessage,
  type PlumtreeGossipMessage,
  parseGossipMessage,
} from '@quorate/shared/protocols/gossip';
import { deflate, inflate, readInflatedLength, traceCompressionDictionary } from '@quorate/shared/wire';
import {
  ControlMessageError,
  decodeControlMessage,
  encodeControlMessage,
  isRoomBroadcast,
  type RoomBroadcast,
} from './messages.js';
import { type GossipOverlayRoomServices, maxBroadcastBytes, RoomGossipOverlay } from './room-overlay.js';

const maxInflatedBytes = 1024 * 1024;

/**
 * Rate limits on the broadcasts that one neighbour may forward. They allow for the burst of a few hundred per
 * second when forty tabs join at once. Bytes are counted after decompression.
 */
const budgetLimits = {
  burst: 2_000,
  perSecond: 500,
  bytesBurst: 8 * 1024 * 1024,
  bytesPerSecond: 1024 * 1024,
} as const;

export type RoomBroadcasterDependencies = GossipOverlayRoomServices & {
  readonly send: (to: NodeId, message: GossipMessage) => void;
  /** Sends an encoded broadcast to every directly connected tab. */
  readonly sendToPeers: (payload: Uint8Array<ArrayBuffer>, type: RoomBroadcast['type']) => void;
  /** Called when a message that a neighbour sent or forwarded is dropped. */
  readonly onInvalid: (from: NodeId, error: unknown) => void;
  readonly onBroadcast: (origin: NodeId, update: RoomBroadcast) => void;
};

/**
 * Broadcasts messages to every tab in the room: directly to connected tabs, and by gossip to the others.
 *
 * The author of a gossiped message can be forged, so gossip is ignored if its author is directly connected.
 * Every tab validates a message before forwarding it, so an invalid one is blamed on the neighbour that sent
 * it.
 */
export class RoomBroadcaster {
  readonly overlay: RoomGossipOverlay;
  readonly #context: RoomBroadcasterDependencies;
  readonly #budgets = new KeyedTokenBuckets(budgetLimits);
  /** Decoded broadcasts by payload, cached so that delivery need not decode them again. */
  readonly #decoded = new WeakMap<Uint8Array, RoomBroadcast>();

  constructor(context: RoomBroadcasterDependencies) {
    this.#context = context;
    this.overlay = new RoomGossipOverlay({
      ...context,
      onDelivery: ({ origin, payload }) => {
        const update = this.#decoded.get(payload);
        const { reachability } = context;
        if (update !== undefined && reachability.isPartial && !reachability.peers.has(origin))
          context.onBroadcast(origin, update);
      },
    });
  }

  /** Broadcasts a message to every other tab in the room. */
  broadcast(update: RoomBroadcast): void {
    const payload = deflate(encodeControlMessage(update), traceCompressionDictionary);
    // Anti-entropy later detects an update that is dropped here.
    if (payload.length > maxBroadcastBytes)
      return console.warn(`A room broadcast of ${payload.length} bytes is too large to send.`);
    const { sendToPeers, reachability } = this.#context;
    sendToPeers(payload, update.type);
    // Without any link, the overlay queues the payload for the first neighbour.
    if (reachability.peers.size === 0 || reachability.isPartial) this.overlay.broadcast(payload);
  }

  /** Handles a gossip message from a neighbour. */
  receive(from: NodeId, body: unknown): void {
    try {
      const message = parseGossipMessage(body, 'server');
      // The room has its own anti-entropy and never requests repairs, whose payloads would be forwarded
      // unvalidated.
      if (message.type === 'repair') throw new ControlMessageError('malformed', 'unsolicited repair message');
      if (message.type === 'gossip') this.#receiveGossip(from, message);
      else this.overlay.receive(from, message);
    } catch (error) {
      this.#context.onInvalid(from, error);
    }
  }

  /** Handles a broadcast that arrived directly from its origin. */
  receiveDirect(from: NodeId, payload: Uint8Array): void {
    try {
      this.#context.onBroadcast(from, this.#read(from, payload));
    } catch (error) {
      this.#context.onInvalid(from, error);
    }
  }

  #receiveGossip(from: NodeId, message: PlumtreeGossipMessage): void {
    if (this.overlay.has(message)) return this.overlay.receive(from, message);
    // The overlay stores the payload, and a view would keep the whole frame in memory.
    const payload = message.message.payload.slice();
    this.#decoded.set(payload, this.#read(from, payload));
    this.overlay.receive(from, { ...message, message: { ...message.message, payload } });
  }

  #read(from: NodeId, payload: Uint8Array): RoomBroadcast {
    const bytes = Math.max(payload.length, Math.min(maxInflatedBytes, readInflatedLength(payload)));
    if (!this.#budgets.tryConsume(from, this.#context.scheduler.now(), bytes))
      throw new ControlMessageError('too-often', 'too many broadcasts from one tab; wait a few seconds');
    const update = decodeControlMessage(inflate(payload, maxInflatedBytes, traceCompressionDictionary));
    if (isRoomBroadcast(update)) return update;
    throw new ControlMessageError('malformed', `${update.type} cannot be broadcast`);
  }
}
