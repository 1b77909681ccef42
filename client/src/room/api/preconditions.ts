import { QuorateError } from '../../api/error.js';
import type { Room } from '../room.js';
import {
  createPermissionDeniedError,
  findActiveRun,
  type RoomDocument,
  type RunEntry,
} from '../state/index.js';

export type RoomWithDocument = { readonly room: Room; readonly document: RoomDocument };

/**
 * The precondition checks shared by API methods: that the tab is in a room, that it has permission, and that
 * the run or tab exists.
 */
export class RoomApiPreconditions {
  /** The room that this tab is in, or null before it joins one. */
  room: Room | null = null;

  /** Returns the room. Throws `not-in-room` if this tab has not joined one. */
  requireRoom(): Room {
    if (this.room === null)
      throw new QuorateError('not-in-room', 'This tab is not in a room. Host or join one first.');
    return this.room;
  }

  /** Returns the room. Throws `not-host` unless this tab is the host or a co-host. */
  requireSigner(): Room {
    const room = this.requireRoom();
    if (!room.isSigner) throw createPermissionDeniedError();
    return room;
  }

  /** Returns the room and its document. Throws `not-host` if this tab may not control the cluster. */
  requireControl(): RoomWithDocument {
    const room = this.requireRoom();
    if (!room.canControl || room.document === null) throw createPermissionDeniedError();
    return { room, document: room.document };
  }

  /** Like `requireRun`, but also throws `not-host` if this tab may not control the cluster. */
  requireRunControl(runId?: string): RoomWithDocument & { readonly run: RunEntry } {
    this.requireControl();
    return this.requireRun(runId);
  }

  /**
   * Returns the given run, by default the one that this tab displays. Throws a `not-running` error if it is
   * not active.
   */
  requireRun(runId?: string): RoomWithDocument & { readonly run: RunEntry } {
    const room = this.requireRoom();
    const { document } = room;
    const run = runId === undefined ? room.runInView : findActiveRun(document, runId);
    if (document !== null && run !== null) return { room, document, run };
    const message =
      runId === undefined
        ? 'No protocol is running. Start one first.'
        : `Run ${String(runId)} is not active.`;
    throw new QuorateError('not-running', message);
  }

  /** Returns the id if it belongs to a tab in this room. Throws `unknown-node` otherwise. */
  requireTab(given: string): string {
    const { tabs } = this.requireRoom().info();
    if (tabs.some((tab) => tab.id === given)) return given;
    throw new QuorateError('unknown-node', `There is no tab ${String(given)} in this room.`);
  }
}
