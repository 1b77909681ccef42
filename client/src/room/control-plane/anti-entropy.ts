import type { NodeId } from '@quorate/shared/core';
import { hashText } from '../hash-text.js';
import type { RoomDocuments } from '../replication/room-documents.js';
import type { TabPresenceTracker } from '../tabs/presence.js';
import type { Reachability } from '../tabs/reachability.js';
import type { ControlPlane } from './control-plane.js';
import { type ControlMessage, maxBuckets } from './messages.js';
import type { SignedRecords } from './signed-records.js';

export type AntiEntropyDependencies = {
  readonly document: Pick<RoomDocuments, 'version'>;
  readonly reachability: Pick<Reachability, 'peers' | 'isLargeRoom'>;
  readonly presence: Pick<TabPresenceTracker, 'sharedRecords'>;
  readonly records: Pick<SignedRecords, 'collect'>;
  readonly controlPlane: Pick<ControlPlane, 'send'>;
};

/**
 * Repairs missed broadcasts. It periodically compares this tab's copy of the shared room state with a
 * neighbour's, and exchanges the state if the copies differ.
 */
export class AntiEntropy {
  readonly #context: AntiEntropyDependencies;
  #turn = 0;

  constructor(context: AntiEntropyDependencies) {
    this.#context = context;
  }

  sendDigest(): void {
    const { reachability, controlPlane } = this.#context;
    const peers = [...reachability.peers];
    const peer = peers[this.#turn % Math.max(1, peers.length)];
    this.#turn += 1;
    if (peer === undefined) return;
    const bucketCount = reachability.isLargeRoom ? maxBuckets : 1;
    controlPlane.send(peer, { type: 'digest', ...this.#digest(peer, bucketCount) });
  }

  /** Handles a neighbour's digest. If it differs from the local one, the two tabs exchange what differs. */
  compare(from: NodeId, theirs: Extract<ControlMessage, { type: 'digest' }>): void {
    const own = this.#digest(from, theirs.tabs.length);
    const differs = own.tabs.map((hash, bucket) => hash !== theirs.tabs[bucket]);
    if (own.document !== theirs.document || differs.includes(true)) this.sendState(from, true, differs);
  }

  /** Sends this tab's document, and its tab records in the selected buckets, to a neighbour. */
  sendState(to: NodeId, wantsReply: boolean, buckets = [true]): void {
    const { document, presence, records, controlPlane } = this.#context;
    const ids = presence.sharedRecords(to).map(({ origin }) => origin);
    records.collect(
      ids.filter((id) => buckets[hashText(id) % buckets.length]),
      (tabs) =>
        controlPlane.send(to, {
          type: 'sync',
          document: document.version?.signed ?? null,
          tabs,
          wantsReply,
          buckets,
        }),
    );
  }

  /** Sends the signed records of these tabs to a neighbour. */
  sendRecords(to: NodeId, ids: readonly NodeId[]): void {
    const { records, controlPlane } = this.#context;
    records.collect(ids, (tabs) => {
      if (tabs.length > 0) controlPlane.send(to, { type: 'sync', document: null, tabs, wantsReply: false });
    });
  }

  #digest(peer: NodeId, bucketCount: number): { readonly document: number; readonly tabs: number[] } {
    const { version } = this.#context.document;
    const tabs = new Array<number>(bucketCount).fill(0);
    for (const { origin: id, stamp } of this.#context.presence.sharedRecords(peer)) {
      const bucket = hashText(id) % bucketCount;
      tabs[bucket] = ((tabs[bucket] ?? 0) ^ hashText(`${id}/${stamp}`)) >>> 0;
    }
    return { document: version === null ? 0 : hashText(version.digest), tabs };
  }
}
