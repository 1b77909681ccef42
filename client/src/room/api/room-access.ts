import { QuorateError } from '../../api/error.js';
import { type RoomDocument, type RunEntry, runOn } from '../document/document.js';
import { notTheHost } from '../document/rights.js';
import type { Room } from '../room.js';

export type Driven = { readonly room: Room; readonly document: RoomDocument };

/**
 * The precondition checks shared by API methods: that the tab is in a room, that it has permission, and that
 * the run or tab exists.
 */
export class RoomAccess {
  /** The room that this tab is in, or null before it joins one. */
  room: Room | null = null;

  /** Returns the room. Throws `not-in-room` if this tab has not joined one. */
  joined(): Room {
    if (this.room === null)
      throw new QuorateError('not-in-room', 'This tab is not in a room. Host or join one first.');
    return this.room;
  }

  /** Returns the room and its document. Throws `not-host` if this tab may not control the cluster. */
  drives(): Driven {
    const room = this.joined();
    if (!room.mayDrive || room.document === null) throw notTheHost();
    return { room, document: room.document };
  }

  /** Like `requireRun`, but also throws `not-host` if this tab may not control the cluster. */
  drivesRun(named?: string): Driven & { readonly run: RunEntry } {
    this.drives();
    return this.seesRun(named);
  }

  /** Returns the given run, by default the one in view. Throws `not-running` if it is not active. */
  seesRun(named?: string): Driven & { readonly run: RunEntry } {
    const room = this.joined();
    const { document } = room;
    const run = named === undefined ? room.runInView : runOn(document, named);
    if (document !== null && run !== null) return { room, document, run };
    const why = named === undefined ? 'No protocol is running. Start one first.' : `Run ${String(named)} is not active.`;
    throw new QuorateError('not-running', why);
  }

  /** Returns the id if it belongs to a tab in this room. Throws `unknown-node` otherwise. */
  tab(given: string): string {
    const { tabs } = this.joined().info();
    if (tabs.some((tab) => tab.id === given)) return given;
    throw new QuorateError('unknown-node', `There is no tab ${String(given)} in this room.`);
  }

  /**
   * Returns the id if it belongs to a tab that was removed from this room. Throws `unknown-node` otherwise.
   */
  removed(given: string): string {
    if (this.joined().document?.removed.includes(given) === true) return given;
    throw new QuorateError('unknown-node', `No tab ${String(given)} was removed from this room.`);
  }
}
