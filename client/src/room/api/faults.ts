import type { Fault, FaultWithId } from '@quorate/runtime/faults';
import { QuorateError } from '../../api/error.js';
import type { ByzantineApi, Fault as FaultInput, FaultsApi } from '../../api/types.js';
import {
  checkFaultCount,
  isByzantineFault,
  listFaultNodes,
  parseFaultOrThrow,
  parseFaultReplacement,
} from '../../api/validation.js';
import type { Room } from '../room.js';
import { changeRoomDocument } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/**
 * Implements `window.quorate.faults`, the scripting API for injecting faults. Most faults are published to
 * the whole room. Byzantine faults are secret, so they are sent only to the affected node.
 */
export class RoomFaultsApi implements FaultsApi {
  readonly #preconditions: RoomApiPreconditions;
  readonly #byzantine: ByzantineApi;
  #faultCount = 0;

  constructor(preconditions: RoomApiPreconditions, byzantine: ByzantineApi) {
    this.#preconditions = preconditions;
    this.#byzantine = byzantine;
  }

  async set(faults: readonly FaultInput[], runId?: string): Promise<readonly string[]> {
    // Scripts can pass a value of any type.
    if (!Array.isArray(faults)) throw new QuorateError('bad-fault', 'Pass a list of faults.');
    const given: readonly FaultInput[] = faults;
    const links = given.filter((fault) => !isByzantineFault(fault)).map((fault) => parseFaultOrThrow(fault));
    const byzantine = given.filter(isByzantineFault);
    const ids = links.length > 0 || byzantine.length === 0 ? await this.#replaceAll(links, runId) : [];
    for (const byzantineFault of byzantine) await this.add(byzantineFault, runId);
    return [...ids, ...byzantine.map(({ node }) => node)];
  }

  async add(given: FaultInput, runId?: string): Promise<string> {
    if (isByzantineFault(given)) {
      const { node, strategy, plan } = given;
      await this.#byzantine.add(node, strategy, { plan, run: runId });
      return node;
    }
    return (await this.replace([], [given], runId)).join();
  }

  async replace(
    ids: readonly string[],
    given: readonly FaultInput[],
    runId?: string,
  ): Promise<readonly string[]> {
    const faults = parseFaultReplacement(ids, given);
    // The permission depends on the faults, so it is checked with the change.
    const { room, run } = this.#preconditions.requireRun(runId);
    const end = run.faults.map(({ id }) => id).filter((id) => ids.includes(id));
    const add = this.#entries(room, faults);
    if (end.length + add.length > 0)
      await changeRoomDocument(room, { kind: 'faults', run: run.id, end, add });
    return add.map(({ id }) => id);
  }

  async remove(id: string): Promise<void> {
    const room = this.#preconditions.requireRoom();
    const run = room.runInView;
    if (!run?.faults.some((entry) => entry.id === id))
      throw new QuorateError('bad-fault', `There is no fault ${id}.`);
    await changeRoomDocument(room, { kind: 'faults', run: run.id, end: [id], add: [] });
  }

  async clear(runId?: string): Promise<void> {
    await this.#replaceAll([], runId);
  }

  async #replaceAll(faults: readonly Fault[], runId: string | undefined): Promise<readonly string[]> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const add = this.#entries(room, faults);
    await changeRoomDocument(room, { kind: 'faults', run: run.id, end: 'all', add });
    return add.map(({ id }) => id);
  }

  /**
   * Validates faults and gives each an id. An id is not reused even after a page reload, because nodes keep
   * statistics by fault id.
   */
  #entries(room: Room, faults: readonly Fault[]): FaultWithId[] {
    checkFaultCount(faults.length);
    for (const node of faults.flatMap(listFaultNodes)) this.#preconditions.requireTab(node);
    const page = room.page.scheduler.dateMs().toString(36);
    return faults.map((fault) => {
      this.#faultCount += 1;
      return { id: `${room.self.slice(0, 5)}-${page}-${this.#faultCount}`, fault };
    });
  }
}
