import type { NodeId } from '@quorate/shared/core';
import { createPartitionFaults } from '../../../model/faults/partition-faults.js';
import { watchingSpeed } from '../../common/start.js';
import { defineLesson } from '../../lesson.js';
import { exampleOverwrittenValue } from '../../scenarios/stale-read/script.js';
import { without } from '../../stage/nodes.js';
import type { Stage } from '../../stage/stage.js';
import { exampleValues } from '../../text.js';
import { electionTimer, electLeader, startMultiPaxos, submitUntilLearned } from '../set-up.js';
import { text } from './text.js';

/** How long an acceptor's grant lasts. It is also the minimum election timeout. */
const grantMs = 200;
const driftPercent = 10;
/** Factor by which the leader's clock is slowed. Its lease then outlasts the lesson, even on slow tabs. */
const slowdown = 50;
/** Time after which an expired grant has scrolled out of the lease chart. */
const chartHistoryMs = 700;
const options = { electionTimeoutMinMs: grantMs, electionTimeoutMaxMs: 220, clockDriftPercent: driftPercent };

/** A leader whose clock is too slow serves a stale read under its lease (Paxos Made Live, section 5.2). */
export const leases = defineLesson({
  text,
  nodeCount: 5,
  code: {
    path: 'shared/src/protocols/multi-paxos/leader.ts',
    functionName: 'takeReads',
    load: () => import('../../../../../shared/src/protocols/multi-paxos/leader.ts?raw'),
  },
  steps: {
    reads: {},
    lease: { panel: 'leases' },
    drift: { panel: 'leases' },
    // The lease chart would warn of stale reads.
    predict: { panel: 'nodes', answer: 'stale' },
    stale: { panel: 'leases' },
    conclusion: { panel: 'nodes' },
  },
  async *play(stage) {
    const { pizza, bulgogi } = exampleValues.value;
    const { path } = exampleOverwrittenValue;
    const voters = await startMultiPaxos(stage, options);
    const [leader, successor] = voters;
    const majority = without(voters, leader);
    // A node that has just started waits out a whole grant, in case it gave one before a crash.
    await stage.setSpeed(1);
    await untilGrantsExpired(stage, voters);
    await stage.sleep(chartHistoryMs);
    yield { step: 'reads', facts: { leader, pizza } };

    await stage.setSpeed(watchingSpeed);
    await electLeader(stage, leader);
    await submitUntilLearned(stage, leader, { op: 'put', path, value: pizza }, voters);
    await untilLeaseExtended(stage, leader);
    await untilLeaseExtended(stage, leader);
    yield { step: 'lease', facts: { leader, grantMs } };

    const slowClock = { kind: 'clock', node: leader, rate: 1 / slowdown } as const;
    await stage.hold({ event: 'timeout', timer: 'heartbeat' }, [leader]);
    await stage.setFaults([slowClock, ...createPartitionFaults([leader], majority, stage.clients)]);
    // Resuming ends the lease of a leader whose clock is still correct.
    await stage.until(() => stage.events().some(({ type, node }) => type === 'cuts' && node === leader));
    await stage.resume();
    await untilGrantsExpired(stage, majority);
    yield { step: 'drift', facts: { leader, slowdown } };

    await electLeader(stage, successor);
    const entry = await submitUntilLearned(stage, successor, { op: 'put', path, value: bulgogi }, majority);
    yield { step: 'predict', facts: { leader, successor, pizza, bulgogi }, entry };

    await stage.resume();
    await untilLeaseExtended(stage, successor);
    await stage.submit(leader, { op: 'get', path });
    await untilLeaseExtended(stage, successor);
    yield { step: 'stale', facts: { leader, pizza, bulgogi } };

    await stage.setFaults([]);
    await stage.resume();
    await stage.until(() => (stage.observe(leader)?.commitIndex ?? 0) >= entry);
    yield { step: 'conclusion', facts: { leader, bulgogi, driftPercent }, entry };
  },
});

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
