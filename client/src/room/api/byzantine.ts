import type { ByzantineStrategy, ContestedSlot, ManualChoice } from '@quorate/runtime/faults';
import type { ByzantineApi, ByzantineOptions } from '../../api/types.js';
import { parseByzantineFaultOrThrow, parseDeal, parseManualChoice } from '../../api/validation.js';
import { promisify, sendNodeCommand } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements `window.quorate.byzantine`, the scripting API that makes a room's nodes Byzantine. */
export class RoomByzantineApi implements ByzantineApi {
  readonly #preconditions: RoomApiPreconditions;

  constructor(preconditions: RoomApiPreconditions) {
    this.#preconditions = preconditions;
  }

  async add(
    node: string,
    strategy: ByzantineStrategy,
    { plan, run: runId }: ByzantineOptions = {},
  ): Promise<void> {
    const fault = parseByzantineFaultOrThrow({ kind: 'byzantine', node, strategy, plan });
    const { room, run } = this.#preconditions.requireRun(runId);
    this.#preconditions.requireTab(fault.node);
    await promisify((done) => room.byzantine.add(run, fault.node, fault.strategy, fault.plan, done));
  }

  async deal(players: readonly string[], given: ContestedSlot, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRunControl(runId);
    const slot = parseDeal(run.protocol, run.voters, players, given);
    const dealTo = (node: string): Promise<void> =>
      sendNodeCommand(room, node, {
        kind: 'role',
        run: run.id,
        slot,
        players: players.includes(node) ? players : [],
      });
    await Promise.all(run.voters.map(dealTo));
  }

  async choose(node: string, given: ManualChoice, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRun(runId);
    const choice = parseManualChoice(run.voters, given);
    await promisify((done) => room.byzantine.own.choose(run, node, choice, done));
  }

  async remove(node: string, strategy?: ByzantineStrategy, runId?: string): Promise<void> {
    const { room, run } = this.#preconditions.requireRun(runId);
    const byzantineNode = this.#preconditions.requireTab(node);
    await promisify((done) => room.byzantine.end(run, byzantineNode, strategy ?? null, done));
  }
}
