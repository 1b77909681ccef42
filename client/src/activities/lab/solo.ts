import { effect, signal } from '@preact/signals';
import type { GroupAnswer } from '../../api/groups.js';

import { runInRealTime } from '../../cluster/real-time.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { createExampleNodes } from '../../workbench/setup/example-nodes.js';
import { LabDriver, type LabScheduler, type LabStore } from './driver.js';
import type { Lab } from './lab.js';
import { findOutcome, initialProgress } from './progress.js';

/* A lab in a simulated cluster. This module includes the simulator, so a room's page imports it lazily. */

export type SoloOptions = {
  readonly round?: number;
  readonly playerCount?: number;
  readonly seed?: number;
  /** Returns whether to suspend the simulation, because the learner's group is paused. */
  readonly isSuspended?: () => boolean;
};

/** Starts a lab in which one learner plays every member. */
export function startSoloLab(lab: Lab, scheduler: LabScheduler, options: SoloOptions = {}) {
  const { round = 1, playerCount = lab.simulatedPlayers, isSuspended = () => false } = options;
  const { names, seed } = createExampleNodes(playerCount);
  const cluster = new SimulatedCluster({ names, seed: options.seed ?? seed });
  const members = cluster.nodes.peek().map(({ id }) => id);
  const progress = signal({ ...initialProgress, round });
  const answers = signal<readonly GroupAnswer[]>([]);
  const store: LabStore = {
    read: () => ({
      progress: progress.value,
      members,
      answers: answers.value,
      coordinator: null,
      isCoordinator: true,
      isPausedByTeacher: isSuspended(),
      move: null,
    }),
    subscribe: (listener) => progress.subscribe(listener),
    record: async (next) => {
      if (next.revision !== progress.peek().revision + 1) return;
      // The roles rotate with every attempt, and the first player has the first move.
      const [first] = next.players;
      if (next.phase === 'setUp' && first !== undefined) cluster.control.setOwnNode?.(first);
      progress.value = next;
    },
    answer: async (answer) => {
      const others = answers
        .peek()
        .filter(({ node, question }) => node !== answer.node || question !== answer.question);
      answers.value = [...others, answer];
    },
  };
  const driver = new LabDriver(lab, store, cluster, scheduler);
  const stopDriver = driver.run();
  const stopClock = runInRealTime(scheduler, (ms) => {
    if (!isSuspended()) cluster.advance(ms);
  });
  const stop = (): void => {
    stopDriver();
    stopClock();
  };
  return { driver, cluster, stop };
}

/**
 * Plays a small group's current round in this page's own simulation. The first member to solve it records the
 * verdict for the group. `act` runs an action and displays its error.
 */
export function simulateGroupRound(
  group: LabDriver,
  scheduler: LabScheduler,
  act: (action: () => Promise<void>) => void,
) {
  const {
    lab,
    progress: { round, attemptId },
  } = group;
  const solo = startSoloLab(lab, scheduler, { round, isSuspended: () => group.wasPausedAtLastTick });
  act(() => solo.driver.start());
  const stopReporting = effect(() => {
    const outcome = findOutcome(lab, solo.driver.progress);
    const shared = group.progress;
    if (outcome?.isSolved === true && shared.attemptId === attemptId && shared.phase === 'play')
      act(() => group.complete({ verdict: outcome.verdict }, shared));
  });
  const stop = (): void => {
    stopReporting();
    solo.stop();
  };
  return { ...solo, stop };
}
