import { epochColourIndex } from '../../model/layout/diagram-style.js';
import { QuorumBar } from '../../ui/QuorumBar.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { MergedLogView } from '../common/log/MergedLogView.js';
import type { PanelProps } from '../protocol-view.js';
import { computePbftPrepareProgress, type PbftPrepareProgress } from './prepare-progress.js';
import { sequencesText } from './text.js';
import '../common/log/merged-log.css';
import './prepared-log.css';

/** Draws the merged log, followed by the commands that are still being prepared. */
export function PreparedLogView({ run }: PanelProps) {
  const items = computePbftPrepareProgress(run.state.narration);
  const pending = items.length === 0 ? undefined : <PrepareProgressList run={run} items={items} />;
  return <MergedLogView run={run} pending={pending} />;
}

/** Lists the commands that have not been executed yet, each with a bar that counts its prepares. */
function PrepareProgressList(props: PanelProps & { readonly items: readonly PbftPrepareProgress[] }) {
  const { run } = props;
  const { needed } = run.quorum;
  return (
    <ol class="prepare-progress">
      {props.items.map(({ command, epoch, votes }) => (
        <li
          key={`${command.author} ${command.request}`}
          class="command-entry open"
          title={redact(command.text)}
          style={{ '--epoch': getEpochColourCssVar(epochColourIndex(run.diagram, epoch)) }}
        >
          <strong class="clip">
            <run.UserText text={command.text} />
          </strong>
          <small class="clip author">{run.nameOf(command.author)}</small>
          <QuorumBar count={votes} of={needed} />
          <small>{sequencesText.value.agree(Math.min(votes, needed), needed)}</small>
        </li>
      ))}
    </ol>
  );
}
