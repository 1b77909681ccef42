import { defineInvariants, getInvariant } from '@quorate/protocols/core';
import type { TraceInvariant } from '../core/index.js';

const descriptions = {
  'one-prepared': 'In one view at most one batch prepares at a sequence number.',
  'prepared-needs-quorum':
    'A batch prepares only after a quorum, including the primary, has durably accepted it.',
  'no-contradiction':
    'A replica accepts at most one batch per sequence number and view, even across crashes.',
  'only-primary-proposes': 'A replica accepts proposals only from the primary of their view.',
  'commit-needs-quorum':
    'A batch is executed only after a quorum has sent COMMIT, each replica with a durable certificate.',
  'learned-needs-proof':
    'A replica executes a batch without its own certificate only after it has directly received a quorum of matching COMMITs or f + 1 matching reports, and has persisted the batch.',
  'committed-survives':
    'Once a batch has prepared at a quorum or been executed, later views accept no other batch at its sequence number.',
  'new-view-valid':
    'A new view starts with exactly the pre-prepares that follow from a quorum of view changes.',
  'view-change-complete': 'A view change includes every batch that prepared above its stable checkpoint.',
  agreement:
    'No two replicas execute different batches at a sequence number, or at different entries of the store.',
  'executed-in-order': 'Batches are executed in order, without gaps or repeats.',
  'stable-needs-quorum':
    'A checkpoint is stable only with a quorum of matching statements, and a state is installed only with f + 1.',
  'equal-checkpoints':
    'Correct replicas announce the same digest for a checkpoint, and only that digest becomes stable.',
  watermarks:
    'A replica holds and accepts only sequence numbers between its watermarks. The low watermark is a checkpoint and never decreases.',
  'view-monotonic': 'A replica never returns to an earlier view, even across crashes.',
  'no-messages-in-old-view':
    'A replica that has started a view change sends no more votes for earlier views.',
  'catches-up': 'Once faults stop, every replica reaches the latest stable checkpoint.',
  'durable-before-send': 'A replica persists its state before it sends a message that depends on it.',
} as const;

export type InvariantName = keyof typeof descriptions;

/**
 * The invariants that the simulator checks for PBFT: the properties of section 4 and some that are specific
 * to this implementation.
 */
export const pbftInvariants = defineInvariants(descriptions);

/** The PBFT invariants that can be checked from the events that nodes record (their traces). */
export const pbftTraceInvariants: readonly TraceInvariant[] = [
  { ...getInvariant(pbftInvariants, 'agreement'), kind: 'applied' },
  { ...getInvariant(pbftInvariants, 'one-prepared'), kind: 'prepared' },
  { ...getInvariant(pbftInvariants, 'executed-in-order'), kind: 'in-order' },
  {
    name: 'one-primary-per-view',
    description: 'At most one replica is the primary of a view.',
    kind: 'leads',
    role: 'primary',
  },
  { ...getInvariant(pbftInvariants, 'view-monotonic'), kind: 'epoch-monotonic' },
];
