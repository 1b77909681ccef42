import { compactLog, completeSnapshot, requestSnapshotIfDue } from '../../common/log/index.js';
import { assert } from '../../core/index.js';
import { getZxidAtIndex } from '../history.js';
import type { ZabStepContext } from '../step.js';

export function takeSnapshotIfDue(step: ZabStepContext): void {
  const { history, options } = step.state;
  const { snapshotEveryTransactions: every, snapshotTrailingTransactions: trailing } = options;
  requestSnapshotIfDue(step, history, every, trailing, (index, compactedIndex) => {
    const zxid = getZxidAtIndex(history, index);
    const compactedZxid = getZxidAtIndex(history, compactedIndex);
    assert(
      zxid !== null && compactedZxid !== null,
      'the zxids at the snapshot and compaction indexes are known',
    );
    return { zxid, compactedIndex, compactedZxid };
  });
}

export function onSnapshotTaken({ state }: ZabStepContext): void {
  const { compactedIndex, compactedZxid: zxid } = completeSnapshot(state);
  compactLog(state.history, compactedIndex, { zxid });
}
