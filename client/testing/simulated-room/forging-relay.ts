import type { NodeId } from '@quorate/protocols/core';
import { decodeValue } from '@quorate/protocols/encoding';
import { parseGossipMessage } from '@quorate/protocols/gossip';
import type { TabRecord } from '../../src/room/members/tabs/roster.js';
import { fromGossip, type SignedBroadcast } from '../../src/room/members/tabs/signed-broadcast.js';
import {
  type ControlMessage,
  encodeControlMessage,
  parseControlMessage,
  type RoomBroadcast,
  readRejectionNotice,
} from '../../src/room/transport/control-plane/messages.js';
import { createGossipMessage, createTabRecord, signBroadcast } from '../room/fixtures.js';
import type { VirtualTab } from './virtual-tab.js';

/** Returns a record with an open tab's real key and ticket, and a stamp that exceeds every real one. */
export function imitateRecord({ id, signer, room }: VirtualTab, change: Partial<TabRecord> = {}): TabRecord {
  return createTabRecord(id, {
    publicKey: signer.publicKey,
    ticket: room.admission.ticket,
    stamp: 2 ** 47,
    ...change,
  });
}

/** A modified page that records the signed broadcasts that reach it, and sends forged or replayed ones. */
export class ForgingRelay {
  /** The broadcasts that arrived by gossip. */
  readonly gossiped: SignedBroadcast[] = [];
  /** The records that arrived by anti-entropy. */
  readonly synced: SignedBroadcast[] = [];
  readonly #tab: VirtualTab;

  constructor(tab: VirtualTab) {
    this.#tab = tab;
    tab.mesh.on({ onFrame: (_peer, lane, frame) => lane === 'control' && this.#record(decodeValue(frame)) });
  }

  /** Signs a broadcast in the name of `origin`, with this page's own key. */
  sign(origin: NodeId, message: RoomBroadcast, fields: Partial<SignedBroadcast> = {}): SignedBroadcast {
    const { room, signer } = this.#tab;
    return signBroadcast(room.admission.policy.code, signer.publicKey, message, { ...fields, origin });
  }

  gossip(signed: SignedBroadcast): void {
    this.send(createGossipMessage(signed));
  }

  sync(...tabs: SignedBroadcast[]): void {
    this.send({ type: 'sync', document: null, tabs });
  }

  /** Sends a message to every neighbour. */
  send(message: ControlMessage): void {
    const { mesh } = this.#tab;
    for (const peer of mesh.links().keys()) mesh.send(peer, 'control', encodeControlMessage(message));
  }

  #record(value: unknown): void {
    if (readRejectionNotice(value) !== null) return;
    const message = parseControlMessage(value);
    if (message.type === 'sync') this.synced.push(...message.tabs);
    const gossip = message.type === 'overlay' ? parseGossipMessage(message.message, 'server') : null;
    if (gossip?.type === 'gossip') this.gossiped.push(fromGossip(gossip.message));
  }
}
