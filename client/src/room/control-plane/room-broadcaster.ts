import { evictOldest, type NodeId } from '@quorate/shared/core';
import type { GossipMessage, PlumtreeGossipMessage } from '@quorate/shared/protocols/gossip';
import { FairTaskQueue, Listeners } from '../../net/index.js';
import { maxTabs, type TabRecord } from '../tabs/roster.js';
import {
  type BroadcastPosition,
  encodeBroadcastStatement,
  fromGossip,
  isLaterBroadcast,
  type SignedBroadcast,
  toGossip,
} from '../tabs/signed-broadcast.js';
import { BroadcastDecoder, encodeBroadcast } from './broadcast-codec.js';
import { BroadcastVerifier, type BroadcastVerifierDependencies } from './broadcast-verifier.js';
import { type GossipOverlayRoomServices, LazyOverlay } from './lazy-overlay.js';
import { type ControlMessage, ControlMessageError, type RoomBroadcast } from './messages.js';
import { maxBroadcastBytes } from './overlay-limits.js';
import type { RoomGossipOverlay } from './room-overlay.js';

/** Maximum size of a compressed broadcast. It leaves space for the signature in a gossip payload. */
const maxBodyBytes = maxBroadcastBytes - 128;
const maxUnsignedBroadcasts = 256;
/** Maximum number of topics whose latest broadcast is remembered. It covers every topic of a full room. */
const maxTopics = 8 * maxTabs;

export type RoomBroadcasterDependencies = GossipOverlayRoomServices &
  BroadcastVerifierDependencies & {
    readonly send: (to: NodeId, message: GossipMessage) => void;
    /** Sends a message to every linked tab that may receive this type of broadcast. */
    readonly sendToPeers: (message: ControlMessage, type: RoomBroadcast['type']) => void;
    readonly onBroadcast: (origin: NodeId, update: RoomBroadcast) => void;
  };

/**
 * Broadcasts messages to every tab in the room. Linked tabs receive an unsigned copy at once, because the link
 * authenticates it. The others receive a signed copy by gossip. A tab verifies that copy before it forwards it or
 * marks it as received, so a forgery suppresses nothing and is blamed on the neighbour that sent it.
 */
export class RoomBroadcaster {
  readonly overlay: LazyOverlay;
  readonly decoder = new BroadcastDecoder();
  readonly verifier: BroadcastVerifier;
  readonly #recordSigned = new Listeners<[record: TabRecord, signed: SignedBroadcast]>();
  /** Subscribes to the records that this tab has signed, or has received by gossip and verified. */
  readonly onSignedRecord = this.#recordSigned.add;
  readonly #context: RoomBroadcasterDependencies;
  readonly #signing = new FairTaskQueue(maxUnsignedBroadcasts);
  /** The latest verified broadcast on each topic. */
  readonly #latest = new Map<string, BroadcastPosition>();
  /** The latest broadcast that awaits verification, by neighbour and topic. */
  readonly #queued = new Map<string, SignedBroadcast>();
  #stamp: number | undefined;
  #sequence = 0;

  constructor(context: RoomBroadcasterDependencies) {
    this.#context = context;
    this.overlay = new LazyOverlay(context);
    this.verifier = new BroadcastVerifier(context);
  }

  /** Broadcasts a message to every other tab in the room. */
  broadcast(update: RoomBroadcast): void {
    const body = encodeBroadcast(update);
    // Anti-entropy later detects an update that is dropped here.
    if (body.length > maxBodyBytes)
      return console.warn(`A room broadcast of ${body.length} bytes is too large to send.`);
    const { sendToPeers, reachability } = this.#context;
    sendToPeers({ type: 'broadcast', payload: body }, update.type);
    // Without any link, the overlay queues the broadcast for the first neighbour.
    const needsGossip = (): boolean => reachability.peers.size === 0 || reachability.isPartial;
    if (update.type === 'tab') {
      this.#stamp = update.tab.stamp;
      this.#sign(body, (signed) => {
        this.#recordSigned.emit(update.tab, signed);
        if (needsGossip()) this.overlay.broadcast(signed);
        // Even in a full mesh, the neighbours must be able to pass the record on after this tab has closed.
        else sendToPeers({ type: 'sync', document: null, tabs: [signed], wantsReply: false }, 'tab');
      });
    } else if (needsGossip()) this.#sign(body, (signed) => this.overlay.broadcast(signed));
  }

  /** Calls `done` once the broadcasts so far have been signed and sent. */
  whenSent(done: () => void): void {
    const isQueued = this.#signing.add((ended) => {
      ended();
      done();
    });
    if (!isQueued) done();
  }

  /** Handles a gossip message from a neighbour. */
  receive(from: NodeId, body: unknown): void {
    this.overlay.whenLoaded((overlay) => this.#receive(overlay, from, body));
  }

  #receive(overlay: RoomGossipOverlay, from: NodeId, body: unknown): void {
    try {
      const message = overlay.parse(body);
      // The room has its own anti-entropy and never requests repairs, whose payloads would be forwarded
      // unverified.
      if (message.type === 'repair') throw new ControlMessageError('malformed', 'unsolicited repair message');
      if (message.type === 'gossip' && !overlay.has(message)) this.#receiveGossip(overlay, from, message);
      else overlay.receive(from, message);
    } catch (error) {
      this.#context.onInvalid(from, error);
    }
  }

  /** Handles a broadcast that arrived directly from its origin. */
  receiveDirect(from: NodeId, payload: Uint8Array): void {
    try {
      this.#context.onBroadcast(from, this.decoder.decode(from, payload, this.#context.scheduler.now()));
    } catch (error) {
      this.#context.onInvalid(from, error);
    }
  }

  #sign(body: Uint8Array<ArrayBuffer>, done: (signed: SignedBroadcast) => void): void {
    const { self: origin, incarnation: originIncarnation, identity, roster } = this.#context;
    this.#sequence += 1;
    const stamp = this.#stamp ?? roster.get(origin)?.stamp ?? 0;
    const broadcast = { origin, originIncarnation, sequence: this.#sequence, stamp, body };
    this.#signing.add((ended) =>
      identity.sign(encodeBroadcastStatement(identity.room, broadcast), (signature) => {
        if (signature !== null) done({ ...broadcast, signature: signature.slice() });
        ended();
      }),
    );
  }

  #receiveGossip(overlay: RoomGossipOverlay, from: NodeId, gossip: PlumtreeGossipMessage): void {
    const signed = fromGossip(gossip.message);
    if (signed.origin === this.#context.self) return;
    if (signed.body.length > maxBodyBytes) throw new RangeError('the broadcast is too large');
    const update = this.decoder.decodeSigned(from, signed, this.#context.scheduler.now());
    const topic = getTopic(signed.origin, update);
    // An unverified broadcast may supersede only those from the same neighbour, who could withhold them anyway.
    const slot = `${from} ${topic}`;
    if (isLaterBroadcast(signed, this.#queued.get(slot))) this.#queued.set(slot, signed);
    const isLatest = (): boolean =>
      topic === null ||
      (this.#queued.get(slot) === signed && isLaterBroadcast(signed, this.#latest.get(topic)));
    const isNeeded = (): boolean => !overlay.has(gossip) && isLatest() && !this.#isFromEarlierPage(signed);
    const record = update.type === 'tab' ? update.tab : undefined;
    const lane = update.type === 'document' ? 'document' : 'gossip';
    this.verifier.verify({ from, lane, signed, record, isNeeded }, (verdict) => {
      if (this.#queued.get(slot) === signed) this.#queued.delete(slot);
      // Plumtree also needs the duplicates, to prune its tree.
      if (verdict === 'valid' || overlay.has(gossip))
        overlay.receive(from, { ...gossip, message: toGossip(signed) });
      if (verdict !== 'valid') return;
      const { stamp, sequence } = signed;
      if (topic !== null) evictOldest(this.#latest.set(topic, { stamp, sequence }), maxTopics);
      this.#deliver(signed, update);
    });
  }

  #isFromEarlierPage({ origin, originIncarnation, stamp }: SignedBroadcast): boolean {
    const current = this.#context.roster.getSigned(origin)?.signed;
    return current !== undefined && originIncarnation !== current.originIncarnation && stamp < current.stamp;
  }

  #deliver(signed: SignedBroadcast, update: RoomBroadcast): void {
    const { reachability, onBroadcast } = this.#context;
    if (update.type === 'tab') this.#recordSigned.emit(update.tab, signed);
    // A linked origin has also sent the broadcast directly.
    else if (reachability.isPartial && !reachability.peers.has(signed.origin))
      onBroadcast(signed.origin, update);
  }
}

/**
 * Returns the topic of a broadcast. A later broadcast on the same topic makes it obsolete. Evidence has no topic,
 * because it never becomes obsolete.
 */
function getTopic(origin: NodeId, update: RoomBroadcast): string | null {
  return update.type === 'evidence' ? null : `${origin} ${update.type}`;
}
