import { CheckIcon } from '../../../ui/icons.js';
import type { OwnStateProps } from '../../protocol-view.js';
import { logText } from './text.js';
import './logs.css';

/**
 * A simplified log of the user's own node: its latest committed commands and the number of uncommitted
 * entries.
 */
export function OwnCommands({ run, node, observation }: OwnStateProps) {
  if (observation.lastIndex === 0) return <p class="empty">{logText.value.table.empty}</p>;
  const { decided = [] } = run.status.nodes[node] ?? {};
  const open = observation.lastIndex - observation.commitIndex;
  if (decided.length === 0 && open <= 0) return <p class="empty">{logText.value.merged.noCommands}</p>;
  return (
    <ol class="own-commands">
      {decided.map((command, i) => (
        <li key={i}>
          <run.UserText text={command} /> <CheckIcon />
        </li>
      ))}
      {open > 0 && <li class="uncommitted">{run.text.wording.uncommittedCount(open)}</li>}
    </ol>
  );
}
