import { assert } from '../../core/index.js';
import { compactTo, completeSnapshot, snapshotIfDue } from '../log/index.js';
import { zxidAt } from './history.js';
import type { Step } from './step.js';

export function takeSnapshotIfDue(step: Step): void {
  const { history, options } = step.state;
  const { snapshotEveryTransactions: every, snapshotTrailingTransactions: trailing } = options;
  snapshotIfDue(step, history, every, trailing, (index, compactedIndex) => {
    const zxid = zxidAt(history, index);
    const compactedZxid = zxidAt(history, compactedIndex);
    assert(
      zxid !== null && compactedZxid !== null,
      'the zxids at the snapshot and compaction indexes are known',
    );
    return { zxid, compactedIndex, compactedZxid };
  });
}

export function onSnapshotTaken({ state }: Step): void {
  const { compactedIndex, compactedZxid: zxid } = completeSnapshot(state);
  compactTo(state.history, compactedIndex, { zxid });
}
