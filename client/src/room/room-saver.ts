import type { RoomDocumentReplica } from './document/document-replica.js';
import type { PersistedRoomState, RoomOptions } from './room-options.js';
import type { TabPresenceTracker } from './tabs/presence.js';
import { createFailureLogger, type DoneCallback } from './tools/done.js';

/** The part of the persisted state that is not shared with the whole room. */
type RoomSecrets = Pick<PersistedRoomState, 'byzantine' | 'answers'>;

export type RoomSaverDependencies = Pick<RoomOptions, 'save' | keyof RoomSecrets> & {
  readonly document: RoomDocumentReplica;
  readonly presence: TabPresenceTracker;
};

/** Saves the room document, the roster and this tab's secrets to disk. */
export class RoomSaver {
  readonly #context: RoomSaverDependencies;
  #secrets: RoomSecrets;
  #isStopped = false;

  constructor(context: RoomSaverDependencies) {
    this.#context = context;
    this.#secrets = { byzantine: context.byzantine, answers: context.answers };
  }

  get secrets(): RoomSecrets {
    return this.#secrets;
  }

  save(done = createFailureLogger('The room could not be saved to disk')): void {
    const { document, presence, save } = this.#context;
    if (document.version === null || this.#isStopped) return done(null);
    save({ version: document.version, tabs: presence.recordsToStore(), ...this.#secrets }, done);
  }

  saveSecrets(changed: Partial<RoomSecrets>, done: DoneCallback): void {
    this.#secrets = { ...this.#secrets, ...changed };
    this.save(done);
  }

  /** Makes later saves do nothing, because another tab has taken over this node. */
  stop(): void {
    this.#isStopped = true;
  }
}
