import { assert, type NodeId, note } from '../../core/index.js';
import { validateCheckpointProof } from './certificates.js';
import { onCheckpointProven, recordOwnCheckpoint, tallyCheckpoints } from './checkpoints.js';
import { stateDigest } from './digests.js';
import { rollBack } from './execution.js';
import type { StateMessage } from './messages.js';
import { broadcast, type Step } from './step.js';
import { endFetch, startFetch } from './transfer.js';

/**
 * Handles a state transfer (section 4.6.2). The sender need not be trusted, because f + 1 CHECKPOINT
 * statements authenticate the snapshot's bytes.
 */
export function onState(
  step: Step,
  from: NodeId,
  { checkpoint, meta }: StateMessage,
  snapshotDigest: string,
): void {
  const { state } = step;
  const isBusy = state.installing !== null || state.pendingSnapshot !== null || state.executing.length > 0;
  const { sequence } = checkpoint;
  const isWanted = sequence > state.executed && sequence >= state.stable.sequence;
  const problem =
    validateCheckpointProof(
      state.group,
      checkpoint,
      state.options.checkpointInterval,
      state.group.maxFaulty + 1,
    ) ??
    (meta.sequence === sequence && stateDigest(snapshotDigest, meta) === checkpoint.digest
      ? null
      : 'state does not match the checkpoint digest');
  if (isBusy || !isWanted || problem !== null) {
    if (problem !== null) note(step, 'state-refused', { from, sequence, why: problem });
    return;
  }
  rollBack(step);
  state.installing = { checkpoint, meta };
  step.effects.push({ type: 'installSnapshot', index: meta.index, meta, ops: [] });
}

/**
 * Moves the replica to the checkpoint whose snapshot is now in the store and on disk. Waiting requests are
 * dropped, because the snapshot may already include them. Their clients will retransmit.
 */
export function onSnapshotInstalled(step: Step): void {
  const { state } = step;
  const { installing } = state;
  assert(installing !== null, 'a snapshot was installed without being requested');
  const { checkpoint, meta } = installing;
  state.installing = null;
  state.executed = meta.sequence;
  state.lastSubmitted = meta.sequence;
  state.submittedIndex = meta.index;
  state.appliedIndex = meta.index;
  state.epochs.splice(0);
  state.newest = [...meta.newest];
  state.waiting.splice(0);
  state.snapshot = { meta, digest: checkpoint.digest };
  const { sequence, digest, proof } = checkpoint;
  const statement = recordOwnCheckpoint(state, { sequence, digest });
  if (statement !== null) broadcast(step, { type: 'checkpoint', checkpoints: [statement] });
  if (proof.length >= state.group.quorum) onCheckpointProven(step, checkpoint);
  tallyCheckpoints(step, sequence);
  if (state.executed >= state.stable.sequence) endFetch(step);
  else startFetch(step);
}

/**
 * Handles a corrupt or invalid snapshot. The replica's state is unchanged, and the state transfer continues
 * with the next replica.
 */
export function onSnapshotRejected(step: Step): void {
  assert(step.state.installing !== null, 'a snapshot was rejected without being requested');
  step.state.installing = null;
}
