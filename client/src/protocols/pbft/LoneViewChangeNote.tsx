import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { PanelProps } from '../protocol-view.js';
import { findPrimaryDuringLoneViewChange } from './lone-view-change.js';
import { sequencesText } from './text.js';

/**
 * Names the replicas that have started a view change without the others, and explains what they are
 * waiting for.
 */
export function LoneViewChangeNote({ run }: PanelProps) {
  const { voters, nodes } = run.status;
  const away = run.members.filter(
    ({ id, look }) =>
      isNodeShownAsRunning(look) && findPrimaryDuringLoneViewChange(voters, nodes, id) !== null,
  );
  // The summaries describe the present, so hide the note while an earlier time is shown.
  if (away.length === 0 || run.isProjector || run.isPast) return null;
  return (
    <p class="hint cluster-note" role="status">
      <Sentence text={sequencesText.value.loneViewChange(away.map(({ name }) => markUpNodeName(name)))} />
    </p>
  );
}
