import type { NodeId } from '@quorate/protocols/core';
import { defineLesson } from '../../../activities/lesson/lesson.js';
import type { Nodes } from '../../../activities/stage/nodes.js';
import type { Stage } from '../../../activities/stage/stage.js';
import { createPartitionFaults } from '../../../cluster/state/faults/partition-faults.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { electionTimer, electLeader, path, startMultiPaxos, submitUntilLearned } from '../set-up.js';
import prose from './en.md';
import { drawLease, drawQuestion, driftPercent, grantMs, leaseMs } from './figures.js';
import { text } from './text.js';

/** The lease then outlasts the lesson, even on slow tabs. */
const lessonSlowPercent = 90;
/** Plays one lease in about five seconds. */
const speed = 1 / 12;
/** Real time to wait for the reply to a read. */
const readMs = 1_000;
const options = {
  electionTimeoutMinMs: grantMs,
  electionTimeoutMaxMs: grantMs,
  heartbeatMs: 100,
  clockDriftPercent: driftPercent,
};

/** A leader whose clock is too slow serves a stale read under its lease (Paxos Made Live, section 5.2). */
export const leases = defineLesson({
  prose,
  text,
  nodeCount: 3,
  code: {
    path: 'shared/protocols/src/multi-paxos/leader.ts',
    functionName: 'takeReads',
    load: () => import('../../../../../shared/protocols/src/multi-paxos/leader.ts?raw'),
  },
  steps: {
    lease: { figure: drawLease },
    drift: { figure: drawLease },
    predict: { figure: drawQuestion, answer: 'stale' },
    stale: { figure: drawLease },
    explore: {},
  },
  facts: {
    lease: { leader: String, grantMs: Number, leaseMs: Number },
    drift: { leader: String, slowdown: Number },
    predict: { leader: String, successor: String, pizza: String, tea: String },
    stale: { leader: String, pizza: String, tea: String },
    explore: { leader: String, driftPercent: Number },
  },
  async *play(stage) {
    const { pizza, tea } = exampleValues.value;
    const voters = await startWithLease(stage);
    const [leader, successor] = voters;
    yield { step: 'lease', facts: { leader, grantMs, leaseMs } };

    await isolateLeader(stage, voters, lessonSlowPercent);
    yield { step: 'drift', facts: { leader, slowdown: 100 / (100 - lessonSlowPercent) } };

    await overwriteValue(stage, voters);
    yield { step: 'predict', facts: { leader, successor, pizza, tea } };

    await stage.resume();
    await untilLeaseExtended(stage, successor);
    await stage.submit(leader, { op: 'get', path });
    yield { step: 'stale', facts: { leader, pizza, tea } };
    yield { step: 'explore', facts: { leader, driftPercent } };
  },
  experiment: {
    control: 'slider',
    values: [0, 5, 20, 30, 40, 50, 60],
    nodeCount: 3,
    figure: drawLease,
    async *run(stage, slowPercent) {
      const voters = await startWithLease(stage);
      yield;

      // The pause has ended the lease.
      await stage.resume();
      await untilLeaseExtended(stage, voters[0]);
      await isolateLeader(stage, voters, slowPercent);
      await overwriteValue(stage, voters);
      stage.beginSubmit(voters[0], { op: 'get', path });
      await stage.sleep(readMs);
      return {
        isWithinBound: 100 / (100 - slowPercent) <= 1 + driftPercent / 100,
        isViolation: stage.events().some((event) => event.type === 'note' && event.code === 'read-by-lease'),
      };
    },
  },
});

/** Elects the first voter, which writes a value and acquires a lease. */
async function startWithLease(stage: Stage): Promise<Nodes<3>> {
  const voters = await startMultiPaxos(stage, options);
  const [leader] = voters;
  // A node that has just started waits out a whole grant, in case it gave one before a crash.
  await stage.setSpeed(1);
  await untilGrantsExpired(stage, voters);
  await stage.setSpeed(speed);
  await electLeader(stage, leader);
  await submitUntilLearned(stage, leader, { op: 'put', path, value: exampleValues.value.pizza }, voters);
  await untilLeaseExtended(stage, leader);
  await untilLeaseExtended(stage, leader);
  return voters;
}

/** Slows the leader's clock and partitions it, and runs until the other nodes' grants have expired. */
async function isolateLeader(
  stage: Stage,
  [leader, ...others]: Nodes<3>,
  slowPercent: number,
): Promise<void> {
  await stage.hold({ event: 'timeout', timer: 'heartbeat' }, [leader]);
  const slowClock = { kind: 'clock', node: leader, rate: 1 - slowPercent / 100 } as const;
  await stage.setFaults([slowClock, ...createPartitionFaults([leader], others, stage.clients)]);
  // Resuming ends the lease of a leader whose clock is still correct.
  await stage.until(() => stage.events().some(({ type, node }) => type === 'cuts' && node === leader));
  await stage.resume();
  await untilGrantsExpired(stage, others);
}

async function overwriteValue(stage: Stage, [, successor, third]: Nodes<3>): Promise<void> {
  await electLeader(stage, successor);
  await submitUntilLearned(stage, successor, { op: 'put', path, value: exampleValues.value.tea }, [
    successor,
    third,
  ]);
}

/** Waits until the nodes' election timers have expired. A grant never outlasts that timer. */
async function untilGrantsExpired(stage: Stage, nodes: readonly NodeId[]): Promise<void> {
  await stage.until(() => nodes.every((node) => stage.isTimerStopped(node, electionTimer)));
}

/** Waits until the leader acquires a lease or renews it. */
async function untilLeaseExtended(stage: Stage, leader: NodeId): Promise<void> {
  const getExpiryMs = (): number => stage.observe(leader)?.lease?.heldUntilMs ?? 0;
  const beforeMs = getExpiryMs();
  await stage.until(() => getExpiryMs() > beforeMs);
}
