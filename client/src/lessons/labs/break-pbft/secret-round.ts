import { manualPhases, type NodeId } from '@quorate/shared/core';
import { isSecrecyHold } from '@quorate/shared/runtime';
import { requireControl } from '../../../cluster/cluster.js';
import { listKnownPlayers } from '../../../features/byzantine/manual/ChoiceForm.js';
import { releasePhase } from '../../../features/byzantine/manual/phases.js';
import { readSlotHistory, violatesAgreement } from '../../../features/byzantine/manual/slot-messages.js';
import { startContestedSlot } from '../../pbft/contested-slot.js';
import { takeNodes } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { labSpeed, listUp } from '../common/cluster.js';
import type { LabStep, Round } from '../lab.js';
import { encodeHistory, getSlot, type SecretFacts } from './facts.js';
import { createPhaseView, EmptyView, Reveal } from './SecretViews.js';

/** How long the reveal waits for the trace and the role of a tab that does not respond. */
const revealTimeoutMs = 15_000;

/** Returns the parts of a round in which one member plays a Byzantine replica, or two collude. */
export function createSecretRound(
  playerCount: 1 | 2,
): Pick<Round<SecretFacts>, 'setUp' | 'steps' | 'Result' | 'drawnVerdicts'> {
  return {
    async setUp(stage, members) {
      const replicas = takeNodes(4, members);
      const players = samplePlayers(replicas, playerCount);
      const { sequence, digests } = await startContestedSlot(stage, replicas, players, { isSecret: true });
      return { replicas, primary: replicas[0], playerCount, sequence, digests };
    },
    steps: {
      prePrepare: createPhase(0, 30_000),
      prepare: createPhase(1, 20_000),
      commit: createPhase(2, 20_000),
      accuse: createPhase(3, 20_000),
      reveal,
    },
    Result: Reveal,
    drawnVerdicts: ['held', 'violated'],
  };
}

/** Chooses the Byzantine replicas. A single one is the primary half of the time, because it can do the most. */
function samplePlayers([primary = '', ...backups]: readonly NodeId[], count: number): readonly NodeId[] {
  const backup = backups[Math.floor(Math.random() * backups.length)] ?? '';
  return count === 2 ? [primary, backup] : [Math.random() < 0.5 ? primary : backup];
}

/**
 * Returns the step in which the messages of `sentCount` phases have been sent. In a group it lasts for
 * `durationMs` whatever the players do, so that its length reveals nobody.
 */
function createPhase(sentCount: number, durationMs: number): LabStep<SecretFacts> {
  return {
    async enter({ stage }) {
      for (const phase of manualPhases.slice(0, sentCount))
        await stage.control(({ breakpoints }, run) => releasePhase(breakpoints, phase, run));
    },
    check({ stage, elapsedMs }) {
      // A member who ends the secrecy from the console ends the attempt for everyone.
      if (listSecrecyHolds(stage).length === 0) return { verdict: 'abandoned' };
      const isSolo = requireControl(stage.cluster).setOwnNode !== null;
      // The secrecy may have been ended and restored since the last check.
      if (!isSolo && stage.cluster.byzantineNodes.value.some(({ revealed }) => revealed))
        return { verdict: 'abandoned' };
      return !isSolo && elapsedMs >= durationMs && {};
    },
    View: createPhaseView(sentCount, durationMs),
  };
}

const reveal: LabStep<SecretFacts> = {
  async enter({ stage }) {
    for (const { id } of listSecrecyHolds(stage))
      await stage.control(({ breakpoints }) => breakpoints.remove(id));
    // Each replica traces the new speed. Once that event has arrived, so has everything that was withheld.
    await stage.setSpeed(labSpeed);
  },
  check({ stage, facts, elapsedMs }) {
    const events = stage.events();
    const hasReported = (node: NodeId): boolean =>
      events.some((event) => event.node === node && 'speed' in event && event.speed === labSpeed);
    const players = facts.replicas.filter((node) => listKnownPlayers(stage.cluster).includes(node));
    const arePlayersKnown = players.length === facts.playerCount;
    if (!(arePlayersKnown && listUp(stage).every(hasReported)) && elapsedMs < revealTimeoutMs) return false;
    if (!arePlayersKnown) return { verdict: 'abandoned' };
    const history = readSlotHistory(events, facts.replicas, getSlot(facts));
    return {
      verdict: violatesAgreement(history, players) ? 'violated' : 'held',
      facts: encodeHistory(history, players),
    };
  },
  View: EmptyView,
};

function listSecrecyHolds({ cluster }: Stage) {
  return requireControl(cluster).breakpoints.list().filter(isSecrecyHold);
}
