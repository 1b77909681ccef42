import { getLogCell } from '../../model/layout/log-strip.js';
import { useCluster, useCommands, useRoom, useSelection } from '../../stores/index.js';
import { isSpectator } from '../../stores/room.js';
import { runStrings } from '../../strings/index.js';
import { redact } from '../../ui/redaction/redact.js';
import type { ClusterMember } from '../members.js';
import { getProtocolStrings, useProtocolTerms } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { DivergenceSummary } from './DivergenceSummary.js';

/** The index above a column of the logs. Clicking it selects or deselects that entry. */
export function LogIndexButton(props: { readonly index: number }) {
  const selection = useSelection();
  const { chosenEntry } = selection;
  const { index } = props;
  const isChosen = chosenEntry.value === index;
  return (
    <button
      type="button"
      class="index"
      aria-pressed={isChosen}
      aria-label={runStrings.value.logs.follow(index)}
      onClick={() => {
        chosenEntry.value = isChosen ? null : index;
      }}
    >
      {index}
    </button>
  );
}

/** Describes the selected log entry. The line is always rendered, so that the layout does not shift. */
export function SelectedEntryLine(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const room = useRoom();
  const commands = useCommands();
  const selection = useSelection();
  const text = getProtocolStrings(getRunProfile(cluster)).logs;
  const terms = useProtocolTerms();
  const index = selection.chosenEntry.value;
  if (index === null) return <DivergenceSummary members={props.members} of="stores" otherwise={<Idle />} />;
  const cells = props.members.flatMap(({ node }) => {
    const observation = node?.observation ?? null;
    const cell = observation === null ? null : getLogCell(observation, index);
    return cell?.kind === 'entry' ? [cell] : [];
  });
  // If the logs differ, describe the committed entry, or else the one from the newest term.
  const cell = cells.find((each) => each.committed) ?? cells.toSorted((a, b) => b.epoch - a.epoch)[0];
  if (cell === undefined) return <Idle />;
  const held = cells.filter((each) => each.epoch === cell.epoch).length;
  const own = commands.ownCommands.value.get(index);
  const parts = [
    text.entry(index, terms.myNode.epoch(cell.epoch)),
    text.held(held, props.members.length),
    cell.committed ? text.committed : text.uncommitted,
    // A spectator submits no commands, so it cannot know an entry's text.
    ...(isSpectator(room) ? [] : [own === undefined ? text.unknown : text.command(redact(own))]),
  ];
  return (
    <p class="entry-line clip" role="status">
      {parts.join(' · ')}
    </p>
  );
}

function Idle() {
  const room = useRoom();
  const text = runStrings.value.logs;
  if (isSpectator(room)) return <p class="hint entry-line">{text.choose}</p>;
  return (
    <p class="hint entry-line">
      <span class="own-mark" /> {text.own} · {text.choose}
    </p>
  );
}
