import type { Observation } from '@quorate/shared/core';
import { useCluster } from '../../stores/index.js';
import { CheckIcon } from '../../ui/icons.js';
import { getProtocolStrings } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { UserText } from '../redaction/UserText.js';

/**
 * A simplified log of the user's own node: its latest committed commands and the number of uncommitted
 * entries.
 */
export function OwnCommands({
  node,
  observation,
}: {
  readonly node: string;
  readonly observation: Observation;
}) {
  const cluster = useCluster();
  const { decided = [] } = cluster.status.value.nodes[node] ?? {};
  const { narration } = getProtocolStrings(getRunProfile(cluster));
  const open = observation.lastIndex - observation.commitIndex;
  if (decided.length === 0 && open <= 0) return <p class="empty">{narration.noCommands}</p>;
  return (
    <ol class="own-commands">
      {decided.map((command, i) => (
        <li key={i}>
          <UserText text={command} /> <CheckIcon />
        </li>
      ))}
      {open > 0 && <li class="open">{narration.uncommittedCount(open)}</li>}
    </ol>
  );
}
