import type { Breakpoint } from '@quorate/runtime';
import type { BreakpointsApi } from '../../api/types.js';
import { listBreakpointNodes, parseBreakpoint } from '../../api/validation.js';
import { createSecretRunError, isRunSecret } from '../state/index.js';
import { changeRoomDocument, sendNodeCommand } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements the commands of `window.quorate.breakpoints`. Like faults, breakpoints are published in the room document. */
export class RoomBreakpointsApi implements Omit<BreakpointsApi, 'list'> {
  readonly #preconditions: RoomApiPreconditions;
  #count = 0;

  constructor(preconditions: RoomApiPreconditions) {
    this.#preconditions = preconditions;
  }

  async add(given: Breakpoint, runId?: string): Promise<string> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const breakpoint = parseBreakpoint(given);
    for (const node of listBreakpointNodes(breakpoint)) this.#preconditions.requireTab(node);
    this.#count += 1;
    const id = `breakpoint-${room.page.scheduler.dateMs().toString(36)}-${this.#count}`;
    const add = [{ id, breakpoint, hitBy: null }];
    await changeRoomDocument(room, { kind: 'breakpoints', run: run.id, remove: [], add });
    // The document reaches each tab at a different time, so wait for the nodes to confirm that they have it.
    const nodes = (breakpoint.nodes ?? run.servers).filter((node) => room.isUp(node));
    const confirm = (node: string): Promise<void> =>
      sendNodeCommand(room, node, { kind: 'sync' }).catch((error: unknown) => {
        // A node that has gone down meanwhile receives the document when it returns.
        if (room.isUp(node)) throw error;
      });
    try {
      await Promise.all(nodes.map(confirm));
    } catch (error) {
      await this.remove(id);
      throw error;
    }
    return id;
  }

  async remove(id: string): Promise<void> {
    const { room } = this.#preconditions.requireControl();
    const run = room.runInView;
    if (run?.breakpoints.some((each) => each.id === id))
      await changeRoomDocument(room, { kind: 'breakpoints', run: run.id, remove: [id], add: [] });
  }

  async clear(runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    if (isRunSecret(run)) throw createSecretRunError();
    await changeRoomDocument(room, { kind: 'breakpoints', run: run.id, remove: 'all', add: [] });
  }
}
