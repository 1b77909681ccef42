import type { NodeId } from '@quorate/shared/core';
import type { RoomDocumentVersion } from '../document/signed.js';
import type { TabRecord } from '../tabs/roster.js';
import { hashText } from '../tools/hash.js';
import { type ControlMessage, maxBuckets } from './messages.js';

export type AntiEntropyDependencies = {
  readonly peers: ReadonlySet<NodeId>;
  readonly version: () => RoomDocumentVersion | null;
  /** Returns the tab records that this tab shares with others. */
  readonly tabs: () => readonly TabRecord[];
  readonly isLargeRoom: () => boolean;
  readonly send: (to: NodeId, message: ControlMessage) => void;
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
    const peers = [...this.#context.peers];
    const peer = peers[this.#turn % Math.max(1, peers.length)];
    this.#turn += 1;
    if (peer === undefined) return;
    const bucketCount = this.#context.isLargeRoom() ? maxBuckets : 1;
    this.#context.send(peer, { type: 'digest', ...this.#digest(bucketCount) });
  }

  /** Handles a neighbour's digest. If it differs from the local one, the two tabs exchange what differs. */
  compare(from: NodeId, theirs: Extract<ControlMessage, { type: 'digest' }>): void {
    const own = this.#digest(theirs.tabs.length);
    const differs = own.tabs.map((hash, bucket) => hash !== theirs.tabs[bucket]);
    if (own.document !== theirs.document || differs.includes(true)) this.sendState(from, true, differs);
  }

  /** Sends this tab's document, and its tab records in the selected buckets, to a neighbour. */
  sendState(to: NodeId, wantsReply: boolean, buckets = [true]): void {
    const { send, version } = this.#context;
    const tabs = this.#context.tabs().filter(({ id }) => buckets[hashText(id) % buckets.length]);
    send(to, { type: 'sync', document: version()?.signed ?? null, tabs, wantsReply, buckets });
  }

  /** Sends a neighbour the status record that this tab has stored about that neighbour. */
  sendRecord(tab: TabRecord): void {
    this.#context.send(tab.id, { type: 'sync', document: null, tabs: [tab], wantsReply: false });
  }

  #digest(bucketCount: number): { readonly document: number; readonly tabs: number[] } {
    const version = this.#context.version();
    const tabs = new Array<number>(bucketCount).fill(0);
    for (const { id, stamp } of this.#context.tabs()) {
      const bucket = hashText(id) % bucketCount;
      tabs[bucket] = ((tabs[bucket] ?? 0) ^ hashText(`${id}/${stamp}`)) >>> 0;
    }
    return { document: version === null ? 0 : hashText(version.digest), tabs };
  }
}
