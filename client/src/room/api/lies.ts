import type { Strategy } from '@quorate/shared/faults';
import type { LieOptions, LiesApi } from '../../api/types.js';
import { checkByzantine } from './checks.js';
import type { RoomAccess } from './room-access.js';
import { whenDone } from './when-done.js';

/** Implements `quorate.byzantine` for a room. */
export class RoomLies implements LiesApi {
  readonly #access: RoomAccess;

  constructor(access: RoomAccess) {
    this.#access = access;
  }

  async add(node: string, strategy: Strategy, { plan, run: named }: LieOptions = {}): Promise<void> {
    const lie = checkByzantine({ kind: 'byzantine', node, strategy, plan });
    const { room, run } = this.#access.seesRun(named);
    this.#access.tab(lie.node);
    await whenDone((done) => room.lies.add(run, lie.node, lie.strategy, lie.plan, done));
  }

  async remove(node: string, strategy?: Strategy, named?: string): Promise<void> {
    const { room, run } = this.#access.seesRun(named);
    const liar = this.#access.tab(node);
    await whenDone((done) => room.lies.end(run, liar, strategy ?? null, done));
  }
}
