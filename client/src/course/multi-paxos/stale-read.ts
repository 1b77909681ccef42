import type { NodeId } from '@quorate/protocols/core';
import { without } from '../../activities/stage/nodes.js';
import type { Stage } from '../../activities/stage/stage.js';
import { createLeaseBreakingClockFault } from '../../cluster/state/faults/node-faults.js';
import { createPartitionFaults } from '../../cluster/state/faults/partition-faults.js';

/** A key in the store, and the value that it has before and after the leader is partitioned. */
export type OverwrittenValue = { readonly path: string; readonly before: string; readonly after: string };

export const exampleOverwrittenValue: OverwrittenValue = {
  path: '/lunch',
  before: 'pizza',
  after: 'bulgogi',
};

/**
 * Prepares a stale read at the leader. Its clock is slowed and it is partitioned, so that its lease outlasts
 * the election of a new leader. `writer`, another voter, then overwrites a value that the old leader stores.
 */
export async function prepareStaleRead(
  stage: Stage,
  { leader, writer }: { readonly leader: NodeId; readonly writer: NodeId },
  { path, before, after }: OverwrittenValue = exampleOverwrittenValue,
): Promise<void> {
  const { voters, speed } = stage.status;
  const majority = without(voters, leader);
  await stage.resume();
  await stage.submit(writer, { op: 'put', path, value: before });
  await stage.setFaults([
    createLeaseBreakingClockFault(leader, speed),
    ...createPartitionFaults([leader], majority, stage.clients),
  ]);
  await stage.untilLeader(majority);
  await stage.submit(writer, { op: 'put', path, value: after });
}
