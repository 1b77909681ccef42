import { isSecrecyHold } from '@quorate/runtime';
import { anyNodeWildcard, type ManualPhase } from '@quorate/runtime/faults';
import type { Goal, Round, RoundContext } from '../../../activities/lab/lab.js';
import { labSpeed } from '../../../activities/lab/round-parts.js';
import { without } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { requireControl } from '../../../cluster/cluster.js';
import type { SecretFacts } from './facts.js';
import { dealRoles, type PlayerCount } from './roles.js';
import { AwaitedTraces, Reveal } from './SecretViews.js';
import { accusation, briefing, createPhaseStep, discussion } from './secret-tasks.js';
import { startContestedSlot } from './slot/contested-slot.js';
import { releasePhase } from './slot/phases.js';
import { findVerdict } from './verdict.js';

/** Time for a phase's messages to arrive before the next task is shown. Later ones appear when they arrive. */
const transitMs = 1_000;

/** Returns the parts of a round in which one member plays a Byzantine replica, or two collude. */
export function createSecretRound(
  playerCount: PlayerCount,
): Pick<Round<SecretFacts>, 'minPeople' | 'setUp' | 'goals' | 'Result'> {
  const secret = { isAnonymous: true, check: checkSecrecy };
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
      briefing: { ...secret, byHand: briefing },
      prePrepare: { ...secret, byHand: createPhaseStep('PrePrepare') },
      prepare: { ...secret, enter: send('PrePrepare'), byHand: createPhaseStep('Prepare') },
      commit: { ...secret, enter: send('Prepare'), byHand: createPhaseStep('Commit') },
      discuss: { ...secret, enter: send('Commit'), byHand: discussion },
      accuse: { isAnonymous: true, byHand: accusation },
      reveal,
    },
    Result: Reveal,
  };
}

function send(phase: ManualPhase) {
  return async ({ stage }: RoundContext<SecretFacts>): Promise<void> => {
    await stage.control(({ breakpoints }, run) => releasePhase(breakpoints, phase, run));
    await stage.sleep(transitMs);
  };
}

/** Ends the attempt if a member has lifted the secrecy from the console, even if it has been restored since. */
function checkSecrecy({ stage }: RoundContext<SecretFacts>) {
  const { hasSharedClock, byzantineNodes } = stage.cluster;
  const isRevealed = !hasSharedClock && byzantineNodes.value.some(({ revealed }) => revealed);
  return (isRevealed || listSecrecyHolds(stage).length === 0) && { verdict: 'abandoned' };
}

const reveal: Goal<SecretFacts> = {
  async enter({ stage }) {
    // Otherwise a replica that returns could send its messages after the verdict.
    await stage.addFaults([{ kind: 'cut', from: anyNodeWildcard, to: anyNodeWildcard }]);
    for (const { id } of listSecrecyHolds(stage))
      await stage.control(({ breakpoints }) => breakpoints.remove(id));
    await stage.setSpeed(labSpeed);
  },
  check: findVerdict,
  View: AwaitedTraces,
};

function listSecrecyHolds({ cluster }: Stage) {
  return requireControl(cluster).breakpoints.list().filter(isSecrecyHold);
}
