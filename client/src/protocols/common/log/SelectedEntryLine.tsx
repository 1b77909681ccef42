import { getLogCell } from '../../../model/layout/log-strip.js';
import { redact } from '../../../ui/redaction/redact.js';
import type { PanelProps } from '../../protocol-view.js';
import { DivergenceSummary } from '../DivergenceSummary.js';
import { logText } from './text.js';
import '../node-table.css';
import './logs.css';

/** The index above a column of the logs. Clicking it selects or deselects that entry. */
export function LogIndexButton(props: PanelProps & { readonly index: number }) {
  const { run, index } = props;
  const isChosen = run.selectedEntry === index;
  return (
    <button
      type="button"
      class="index"
      aria-pressed={isChosen}
      aria-label={logText.value.table.follow(index)}
      onClick={() => run.selectEntry(isChosen ? null : index)}
    >
      {index}
    </button>
  );
}

/** Describes the selected log entry. The line is always rendered, so that the layout does not shift. */
export function SelectedEntryLine({ run }: PanelProps) {
  const text = logText.value.table;
  const { wording } = run.text;
  const index = run.selectedEntry;
  if (index === null)
    return (
      <DivergenceSummary
        run={run}
        digests={run.state.stores}
        describe={text.storeDiffers}
        otherwise={<Idle run={run} />}
      />
    );
  const cells = run.members.flatMap(({ node }) => {
    const observation = node?.observation ?? null;
    const cell = observation === null ? null : getLogCell(observation, index);
    return cell?.kind === 'entry' ? [cell] : [];
  });
  // If the logs differ, describe the committed entry, or else the one from the newest term.
  const cell = cells.find((each) => each.committed) ?? cells.toSorted((a, b) => b.epoch - a.epoch)[0];
  if (cell === undefined) return <Idle run={run} />;
  const held = cells.filter((each) => each.epoch === cell.epoch).length;
  const own = run.ownCommands.get(index);
  const parts = [
    text.entry(index, wording.epochLabel(cell.epoch)),
    text.held(held, run.members.length),
    cell.committed ? wording.committedEntry : wording.uncommittedEntry,
    // A spectator submits no commands, so it cannot know an entry's text.
    ...(run.isSpectator ? [] : [own === undefined ? text.unknown : text.command(redact(own))]),
  ];
  return (
    <p class="entry-line clip" role="status">
      {parts.join(' · ')}
    </p>
  );
}

function Idle({ run }: PanelProps) {
  const text = logText.value.table;
  if (run.isSpectator) return <p class="hint entry-line">{text.choose}</p>;
  return (
    <p class="hint entry-line">
      <span class="own-mark" /> {text.own} · {text.choose}
    </p>
  );
}
