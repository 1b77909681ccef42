import type { ByzantineApi } from '../../api/types.js';
import {
  parseByzantineFaultOrThrow,
  parseDeal,
  parseManualChoice,
  parseManualPlay,
} from '../../api/validation.js';
import { promisify, sendNodeCommand } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements `window.quorate.byzantine`, the scripting API that makes a room's nodes Byzantine. */
export function createByzantineApi(preconditions: RoomApiPreconditions): ByzantineApi {
  return {
    async add(node, strategy, { plan, run: runId } = {}) {
      const fault = parseByzantineFaultOrThrow({ kind: 'byzantine', node, strategy, plan });
      const { room, run } = preconditions.requireRun(runId);
      preconditions.requireTab(fault.node);
      await promisify((done) => room.byzantine.add(run, fault.node, fault.strategy, fault.plan, done));
    },

    async play(node, given, runId) {
      const { room, run } = preconditions.requireRun(runId);
      const play = parseManualPlay(run.protocol, run.voters, node, given);
      await promisify((done) => room.byzantine.play(run, node, play, done));
    },

    async deal(players, given, runId) {
      const { room, run } = preconditions.requireRunControl(runId);
      const slot = parseDeal(run.protocol, run.voters, players, given);
      const dealTo = (node: string): Promise<void> =>
        sendNodeCommand(room, node, {
          kind: 'role',
          run: run.id,
          slot,
          players: players.includes(node) ? players : [],
        });
      await Promise.all(run.voters.map(dealTo));
    },

    async choose(node, given, runId) {
      const { room, run } = preconditions.requireRun(runId);
      const choice = parseManualChoice(run.voters, given);
      await promisify((done) => room.byzantine.own.choose(run, node, choice, done));
    },

    async remove(node, strategy, runId) {
      const { room, run } = preconditions.requireRun(runId);
      const byzantineNode = preconditions.requireTab(node);
      await promisify((done) => room.byzantine.end(run, byzantineNode, strategy ?? null, done));
    },
  };
}
