import { type ManualPhase, manualPhases } from '@quorate/runtime/faults';
import { expect } from 'vitest';
import { takeNodes, without } from '../../src/activities/stage/nodes.js';
import { Stage } from '../../src/activities/stage/stage.js';
import { SimulatedCluster } from '../../src/cluster/simulated/simulated-cluster.js';
import { findCorrectVote } from '../../src/course/pbft/break-pbft/correct-replica.js';
import { startContestedSlot } from '../../src/course/pbft/break-pbft/slot/contested-slot.js';
import { releasePhase } from '../../src/course/pbft/break-pbft/slot/phases.js';
import {
  findRequest,
  listSenders,
  type RequestIndex,
  readSlotHistory,
  requestIndexes,
  violatesAgreement,
} from '../../src/course/pbft/break-pbft/slot/slot-messages.js';
import { listExecutedCommands, listViolatedInvariants } from '../../src/course/pbft/queries.js';
import { createExampleNodes } from '../../src/workbench/setup/example-nodes.js';

type RequestChoice = {
  readonly phase: ManualPhase;
  readonly to: string;
  readonly request: RequestIndex | null;
};

/** Returns a player's decisions in a phase: for each correct replica, the alternatives from which to choose one. */
export function listOfferedChoices(
  replicas: readonly string[],
  players: readonly string[],
  player: string,
  phase: ManualPhase,
): readonly { readonly to: string; readonly alternatives: readonly RequestChoice[] }[] {
  if (!listSenders(replicas, phase).includes(player)) return [];
  return replicas
    .filter((to) => !players.includes(to))
    .map((to) => ({
      to,
      alternatives: [...requestIndexes, null].map((request) => ({ phase, to, request })),
    }));
}

/** Returns every decision of the players, in the order of phases, players and recipients. */
export function listDecisions(replicas: readonly string[], players: readonly string[]) {
  return manualPhases.flatMap((phase) =>
    players.flatMap((player) =>
      listOfferedChoices(replicas, players, player, phase).map((offer) => ({ ...offer, phase, player })),
    ),
  );
}

/** Returns every combination of one player's choices. Each digit is the position of a decision's chosen button. */
export function listCombinations(position: number): readonly string[] {
  return listDecisions(['0', '1', '2', '3'], [String(position)]).reduce(
    (prefixes, { alternatives }) => prefixes.flatMap((prefix) => alternatives.map((_, i) => `${prefix}${i}`)),
    [''],
  );
}

/** Plays a combination in a simulation, and checks that exactly the chosen messages arrive. The timers stay held. */
export async function playByHand(positions: readonly number[], combination: string, seed = 1) {
  const cluster = new SimulatedCluster({ ...createExampleNodes(4), seed });
  const stage = new Stage(cluster, cluster);
  const replicas = takeNodes(4, stage.nodes);
  const players = replicas.filter((_, i) => positions.includes(i));
  const slot = await startContestedSlot(stage, replicas, players, { isSecret: true });
  const chosen = listDecisions(replicas, players).flatMap(
    ({ player, alternatives }, i): [string, RequestChoice][] => {
      const choice = alternatives[Number(combination[i])];
      return choice === undefined ? [] : [[player, choice]];
    },
  );
  for (const phase of manualPhases) {
    for (const [player, choice] of chosen)
      if (choice.phase === phase) await cluster.control.byzantine.choose(player, choice);
    await releasePhase(cluster.control.breakpoints, phase);
    cluster.advance(500);
  }
  const readAt = (observer: string) =>
    readSlotHistory(
      stage.events().filter(({ node }) => node === observer),
      replicas,
      slot,
    );
  for (const [player, { phase, to, request }] of chosen)
    expect(findRequest(readAt(to), phase, player, to), combination).toBe(request);
  return {
    cluster,
    stage,
    replicas,
    players,
    slot,
    readAt,
    history: readSlotHistory(stage.events(), replicas, slot),
  };
}

/** Checks that one player neither violates agreement nor prevents progress, and that the lab knows the correct votes. */
export async function expectAttackToFail(position: number, combination: string, seed = 1): Promise<void> {
  const { cluster, stage, replicas, players, history, readAt } = await playByHand(
    [position],
    combination,
    seed,
  );
  const correct = without(replicas, ...players);
  expect(violatesAgreement(history, players), combination).toBe(false);
  for (const node of correct)
    for (const phase of manualPhases)
      expect(findCorrectVote(readAt(node), node, phase), combination).toBe(
        findRequest(history, phase, node, node),
      );
  await cluster.control.breakpoints.clear();
  const listLogs = () => correct.map((node) => listExecutedCommands(stage.events(), node));
  for (let seconds = 0; seconds < 60 && listLogs().some(({ length }) => length < 2); seconds++)
    cluster.advance(1_000);
  expect([...new Set(listLogs().map(String))], combination).toEqual([
    expect.stringMatching(/pizza.*tea|tea.*pizza/),
  ]);
  expect(listViolatedInvariants(cluster.safety()), combination).toEqual([]);
}
