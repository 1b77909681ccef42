import type { NodeId, RunId } from '@quorate/protocols/core';
import type { ByzantineBehaviourName } from '@quorate/runtime/faults';
import { findActiveRun, getActiveRun, type RoomDocument } from '../../state/document/document.js';
import type { DoneCallback } from '../../state/done-callback.js';
import type { RoomDocuments } from '../../state/replication/room-documents.js';
import type { RemoteCommands } from '../remote-commands/remote-commands.js';
import type { ByzantineRecordStore } from './byzantine-records.js';

type AnnouncerDependencies = {
  readonly self: NodeId;
  readonly document: Pick<RoomDocuments, 'version'>;
  readonly commands: Pick<RemoteCommands, 'change'>;
};

/** Updates the room document when a node stops a Byzantine behaviour that was revealed to the class. */
export class ByzantineEndAnnouncer {
  readonly #context: AnnouncerDependencies;
  readonly #records: ByzantineRecordStore;
  #isAnnouncingOwn = false;

  constructor(context: AnnouncerDependencies, records: ByzantineRecordStore) {
    this.#context = context;
    this.#records = records;
  }

  get #document(): RoomDocument | null {
    return this.#context.document.version?.document ?? null;
  }

  /**
   * Updates the room document when this node stops using a Byzantine strategy that the document lists
   * publicly.
   */
  announceOwn(): void {
    if (this.#isAnnouncingOwn) return;
    const { self } = this.#context;
    const run = getActiveRun(this.#document);
    if (run === null || this.#endedStrategies(run.id, self).length === 0) return;
    this.#isAnnouncingOwn = true;
    this.announce(run.id, self, (error) => {
      this.#isAnnouncingOwn = false;
      // Another strategy may have ended meanwhile. If no signer is present, the next link or document version
      // triggers a retry.
      if (error === null) this.announceOwn();
    });
  }

  /**
   * Returns the strategies that the document lists as active for a node but that this tab knows have ended.
   */
  #endedStrategies(run: RunId, node: NodeId): readonly ByzantineBehaviourName[] {
    const active = this.#records.getSpec(run, node)?.strategies ?? [];
    const revealed = findActiveRun(this.#document, run)?.revealed ?? [];
    return revealed
      .filter((entry) => entry.node === node && !entry.ended && !active.includes(entry.strategy))
      .map(({ strategy }) => strategy);
  }

  /**
   * Records in the room document which of its publicly revealed Byzantine strategies a node has stopped
   * using.
   */
  announce(run: RunId, node: NodeId, done: DoneCallback): void {
    const strategies = this.#endedStrategies(run, node);
    if (strategies.length === 0) return done(null);
    this.#context.commands.change(
      { kind: 'endByzantine', run, node, strategies: [...strategies] },
      (error) => {
        if (error !== null)
          console.warn(`Could not announce that ${node} is no longer Byzantine: ${error.message}`);
        done(error);
      },
    );
  }
}
