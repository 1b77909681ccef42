import type { Observation } from '@quorate/shared/core';
import { runStrings } from '../../strings/index.js';
import { WrittenWord } from '../cover/WrittenWord.js';
import { Check } from '../parts/icons.js';
import { useScreen } from '../screen.js';

/**
 * A simplified log of the user's own node: its latest committed commands and the number of uncommitted
 * entries.
 */
export function OwnWords({
  node,
  observation,
}: {
  readonly node: string;
  readonly observation: Observation;
}) {
  const { decided = [] } = useScreen().app.status.value.nodes[node] ?? {};
  const { story } = runStrings.value;
  const open = observation.lastIndex - observation.commitIndex;
  if (decided.length === 0 && open <= 0) return <p class="empty">{story.noCommands}</p>;
  return (
    <ol class="own-words">
      {decided.map((word, i) => (
        <li key={i}>
          <WrittenWord text={word} /> <Check />
        </li>
      ))}
      {open > 0 && <li class="open">{story.waitHere(open)}</li>}
    </ol>
  );
}
