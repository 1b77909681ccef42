import type { AdmittedMembers } from './members/admission/admitted-members.js';
import type { TabPresenceTracker } from './members/tabs/presence.js';
import type { RoomOptions } from './room-options.js';
import { createFailureLogger, type DoneCallback } from './state/done-callback.js';
import type { StoredGroups } from './state/replication/group-report.js';
import type { RoomDocuments } from './state/replication/room-documents.js';
import type { PersistedRoomState } from './stored-state.js';

/** The part of the persisted state that is not shared with the whole room. */
type RoomSecrets = Pick<PersistedRoomState, 'byzantine' | 'answers'>;

export type RoomSaverDependencies = Pick<RoomOptions, 'save' | 'groups' | 'recovery' | keyof RoomSecrets> & {
  readonly document: RoomDocuments;
  readonly admitted: AdmittedMembers;
  readonly presence: TabPresenceTracker;
};

/** Saves the documents, the roster and this tab's secrets to disk. */
export class RoomSaver {
  /** The runs whose data this tab's node has. `DataPlane` maintains the list. */
  keptRuns: readonly string[];
  readonly #context: RoomSaverDependencies;
  #secrets: RoomSecrets;
  #reports: StoredGroups['reports'];
  #isStopped = false;

  constructor(context: RoomSaverDependencies) {
    this.#context = context;
    this.#secrets = { byzantine: context.byzantine, answers: context.answers };
    this.#reports = context.groups.reports;
    this.keptRuns = context.recovery.runs;
  }

  get secrets(): RoomSecrets {
    return this.#secrets;
  }

  save(done = createFailureLogger('The room could not be saved to disk')): void {
    const { document, presence, admitted, save } = this.#context;
    const { version } = document.room;
    if (version === null || this.#isStopped) return done(null);
    const groups = { ...document.storedGroups, reports: this.#reports };
    const recovery = { changes: document.room.storedChanges, runs: [...this.keptRuns] };
    save(
      {
        version,
        groups,
        recovery,
        admitted: admitted.seen,
        tabs: presence.recordsToStore(),
        ...this.#secrets,
      },
      done,
    );
  }

  /** The latest report of each group, which keeps its results if its members close their tabs. */
  get reports(): StoredGroups['reports'] {
    return this.#reports;
  }

  saveReports(reports: StoredGroups['reports']): void {
    this.#reports = reports;
    this.save();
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
