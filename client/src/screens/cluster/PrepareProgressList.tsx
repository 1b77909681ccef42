import type { PbftPrepareProgress } from '../../model/narration/index.js';
import { useCluster, useRoster } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { QuorumBar } from '../parts/QuorumBar.js';
import { epochColourIndex, getRunProfile } from '../protocol-profiles.js';
import { getQuorumConfig } from '../quorum.js';
import { UserText } from '../redaction/UserText.js';

/** Lists the PBFT commands that have not been executed yet, each with a bar that counts its prepares. */
export function PrepareProgressList(props: { readonly items: readonly PbftPrepareProgress[] }) {
  const cluster = useCluster();
  const roster = useRoster();
  const { needed } = getQuorumConfig({ cluster, roster });
  return (
    <ol class="prepare-progress">
      {props.items.map(({ command, epoch, prepareCount }) => (
        <li
          key={`${command.author} ${command.request}`}
          class="command-entry open"
          title={redact(command.text)}
          style={{ '--epoch': getEpochColourCssVar(epochColourIndex(getRunProfile(cluster), epoch)) }}
        >
          <strong class="clip">
            <UserText text={command.text} />
          </strong>
          <small class="clip author">{roster.nameOf(command.author)}</small>
          <QuorumBar count={prepareCount} of={needed} />
          <small>{runStrings.value.narration.agree(Math.min(prepareCount, needed), needed)}</small>
        </li>
      ))}
    </ol>
  );
}
