import { manualPhases, type NodeId } from '@quorate/shared/core';
import { isSecrecyHold } from '@quorate/shared/runtime';
import { labSpeed, listUp } from '../../../activities/lab/common/cluster.js';
import type { Goal, Round } from '../../../activities/lab/lab.js';
import { without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { requireControl } from '../../../cluster/cluster.js';
import { listKnownPlayers } from '../../../workbench/byzantine/manual/ChoiceForm.js';
import { releasePhase } from '../../../workbench/byzantine/manual/phases.js';
import { readSlotHistory, violatesAgreement } from '../../../workbench/byzantine/manual/slot-messages.js';
import { startContestedSlot } from '../contested-slot.js';
import { encodeHistory, getSlot, type SecretFacts } from './facts.js';
import { dealRoles, type PlayerCount, recordRoles } from './roles.js';
import { Briefing, createPhaseView, EmptyView, Reveal } from './SecretViews.js';

/** Returns the parts of a round in which one member plays a Byzantine replica, or two collude. */
export function createSecretRound(
  playerCount: PlayerCount,
): Pick<Round<SecretFacts>, 'minPeople' | 'setUp' | 'goals' | 'Result'> {
  return {
    minPeople: playerCount,
    async setUp(stage, nodes, kept) {
      const spares = nodes.filter((node) =>
        stage.cluster.nodes.value.some(({ id, holder }) => id === node && holder),
      );
      const { replicas, players } = dealRoles(without(nodes, ...spares), playerCount, kept, spares);
      const { digests } = await startContestedSlot(stage, replicas, players, { isSecret: true });
      return { replicas, primary: replicas[0], playerCount, digests };
    },
    goals: {
      briefing: { View: Briefing, isAnonymous: true },
      prePrepare: createPhase(0, 30_000),
      prepare: createPhase(1, 20_000),
      commit: createPhase(2, 20_000),
      accuse: createPhase(3, 20_000),
      reveal,
    },
    Result: Reveal,
  };
}

/**
 * Returns the step in which the messages of `sentCount` phases have been sent. In a group it lasts for
 * `durationMs` whatever the players do, so that its length reveals nobody.
 */
function createPhase(sentCount: number, durationMs: number): Goal<SecretFacts> {
  return {
    async enter({ stage }) {
      for (const phase of manualPhases.slice(0, sentCount))
        await stage.control(({ breakpoints }, run) => releasePhase(breakpoints, phase, run));
    },
    isAnonymous: true,
    View: createPhaseView(sentCount, durationMs),
  };
}

const reveal: Goal<SecretFacts> = {
  async enter({ stage }) {
    for (const { id } of listSecrecyHolds(stage))
      await stage.control(({ breakpoints }) => breakpoints.remove(id));
    // Each replica traces the new speed. Once that event has arrived, so has everything that was withheld.
    await stage.setSpeed(labSpeed);
  },
  check({ stage, facts }) {
    const events = stage.events();
    const hasReported = (node: NodeId): boolean =>
      events.some((event) => event.node === node && 'speed' in event && event.speed === labSpeed);
    const players = facts.replicas.filter((node) => listKnownPlayers(stage.cluster).includes(node));
    const arePlayersKnown = players.length === facts.playerCount;
    if (!(arePlayersKnown && listUp(stage).every(hasReported))) return false;
    if (!arePlayersKnown) return { verdict: 'abandoned' };
    const history = readSlotHistory(events, facts.replicas, getSlot(facts));
    const hasSent = history.messages.some(({ from, to }) => players.includes(from) && !players.includes(to));
    if (!hasSent) return { verdict: 'silent', facts: encodeHistory(history, players) };
    return {
      verdict: violatesAgreement(history, players) ? 'violated' : 'held',
      facts: { ...encodeHistory(history, players), ...recordRoles(history, players, facts.playerCount) },
    };
  },
  View: EmptyView,
};

function listSecrecyHolds({ cluster }: Stage) {
  return requireControl(cluster).breakpoints.list().filter(isSecrecyHold);
}
