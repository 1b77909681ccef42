import { anyNode, type ByzantineInput, type Fault, type FaultEntry } from '@quorate/shared/faults';
import { QuorateError } from '../../api/error.js';
import type { Fault as FaultInput, FaultsApi, LiesApi } from '../../api/types.js';
import { faultsMax, runsOn } from '../document/document.js';
import type { Room } from '../room.js';
import { checkFault } from './checks.js';
import type { RoomAccess } from './room-access.js';
import { changeRoom } from './when-done.js';

/**
 * Implements `quorate.faults`. Faults are stored in the room document, except Byzantine faults, which go to
 * `quorate.byzantine` and are sent only to the affected node.
 */
export class RoomFaults implements FaultsApi {
  readonly #access: RoomAccess;
  readonly #lies: LiesApi;
  #given = 0;

  constructor(access: RoomAccess, lies: LiesApi) {
    this.#access = access;
    this.#lies = lies;
  }

  async set(faults: readonly FaultInput[], named?: string): Promise<readonly string[]> {
    // Scripts can pass a value of any type.
    if (!Array.isArray(faults)) throw new QuorateError('bad-fault', 'Pass a list of faults.');
    const given: readonly FaultInput[] = faults;
    const links = given.filter((fault) => !isLie(fault)).map((fault) => checkFault(fault));
    const lies = given.filter(isLie);
    const ids = links.length > 0 || lies.length === 0 ? await this.#replace(links, named) : [];
    for (const lie of lies) await this.add(lie, named);
    return [...ids, ...lies.map(({ node }) => node)];
  }

  async add(given: FaultInput, named?: string): Promise<string> {
    if (isLie(given)) {
      const { node, strategy, plan } = given;
      await this.#lies.add(node, strategy, { plan, run: named });
      return node;
    }
    const fault = checkFault(given);
    const { room, run } = this.#access.drivesRun(named);
    const add = this.#entries(room, [fault]);
    await changeRoom(room, { kind: 'faults', run: run.id, end: [], add });
    return add[0]?.id ?? '';
  }

  async remove(id: string): Promise<void> {
    const { room, document } = this.#access.drives();
    const run = runsOn(document).find(({ faults }) => faults.some((entry) => entry.id === id));
    if (run === undefined) throw new QuorateError('bad-fault', `There is no fault ${id}.`);
    await changeRoom(room, { kind: 'faults', run: run.id, end: [id], add: [] });
  }

  async clear(named?: string): Promise<void> {
    await this.#replace([], named);
  }

  async #replace(faults: readonly Fault[], named: string | undefined): Promise<readonly string[]> {
    const { room, run } = this.#access.drivesRun(named);
    const add = this.#entries(room, faults);
    await changeRoom(room, { kind: 'faults', run: run.id, end: 'all', add });
    return add.map(({ id }) => id);
  }

  /**
   * Validates faults and assigns their ids. Ids must be unique across the host's page loads, because fault
   * counts are keyed by them.
   */
  #entries(room: Room, faults: readonly Fault[]): FaultEntry[] {
    if (faults.length > faultsMax)
      throw new QuorateError(
        'bad-fault',
        `At most ${faultsMax} faults can be active at a time. Use '*' for every node, or clear some.`,
      );
    for (const end of faults.flatMap((fault) =>
      fault.kind === 'clock' ? [fault.node] : [fault.from, fault.to],
    ))
      if (end !== anyNode) this.#access.tab(end);
    const page = room.page.scheduler.dateMs().toString(36);
    return faults.map((fault) => {
      this.#given += 1;
      return { id: `fault-${page}-${this.#given}`, fault };
    });
  }
}

/** Returns true for a Byzantine fault. Accepts null and undefined, because scripts can pass anything. */
function isLie(fault: Partial<FaultInput> | null | undefined): fault is ByzantineInput {
  return fault?.kind === 'byzantine';
}
