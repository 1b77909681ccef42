import type { NodeId } from '@quorate/shared/core';
import type { RoomDocumentVersion } from '../document/signed.js';
import type { TabRecord } from '../tabs/roster.js';
import { hashText } from '../tools/hash.js';
import type { ControlMessage } from './messages.js';

export type AntiEntropyDependencies = {
  readonly peers: ReadonlySet<NodeId>;
  readonly version: () => RoomDocumentVersion | null;
  /** Returns the tab records that this tab shares with others. */
  readonly tabs: () => readonly TabRecord[];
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
    if (peer !== undefined) this.#context.send(peer, { type: 'digest', ...this.#digest() });
  }

  /**
   * Handles a neighbour's digest. If it differs from the local one, the two tabs exchange their full state.
   */
  compare(from: NodeId, theirs: Extract<ControlMessage, { type: 'digest' }>): void {
    const own = this.#digest();
    if (own.document !== theirs.document || own.tabs !== theirs.tabs) this.sendState(from, true);
  }

  /** Sends this tab's document and all its tab records to a neighbour. */
  sendState(to: NodeId, wantsReply: boolean): void {
    const { send, version, tabs } = this.#context;
    send(to, { type: 'sync', document: version()?.signed ?? null, tabs: [...tabs()], wantsReply });
  }

  /** Sends a neighbour the status record that this tab has stored about that neighbour. */
  sendRecord(tab: TabRecord): void {
    this.#context.send(tab.id, { type: 'sync', document: null, tabs: [tab], wantsReply: false });
  }

  #digest(): { readonly document: number; readonly tabs: number } {
    const version = this.#context.version();
    let tabs = 0;
    for (const { id, stamp } of this.#context.tabs()) tabs ^= hashText(`${id}/${stamp}`);
    return { document: version === null ? 0 : hashText(version.digest), tabs: tabs >>> 0 };
  }
}
