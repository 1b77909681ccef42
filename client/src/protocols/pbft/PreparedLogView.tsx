import type { Epoch } from '@quorate/shared/core';
import { epochColourIndex } from '../../model/layout/diagram-style.js';
import type { SubmittedCommand } from '../../model/narration/command-entry.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { QuorumBar } from '../../ui/QuorumBar.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { MergedLogView } from '../common/log/MergedLogView.js';
import type { PanelProps } from '../protocol-view.js';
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

/**
 * A PBFT command in the prepare phase, with the number of PREPARE messages collected for it. Replicas may
 * report different numbers, and `votes` is the lowest.
 */
type PbftPrepareProgress = {
  readonly command: SubmittedCommand;
  readonly epoch: Epoch;
  readonly votes: number;
  readonly seenMs: number;
};

/**
 * Returns the PREPARE count of each PBFT command that no running replica has executed yet, ordered by
 * sequence number. If proposals conflict, the one with the most PREPARE messages is used.
 */
export function computePbftPrepareProgress({
  proposals,
  members,
}: Narration): readonly PbftPrepareProgress[] {
  const shown = [...members.values()].flatMap(({ isUp, observation }) =>
    isUp && observation?.slots !== undefined ? [observation.slots] : [],
  );
  const executed = Math.max(0, ...shown.map((slots) => slots.executed));
  const found = new Map<number, PbftPrepareProgress>();
  for (const { sequence, digest, epoch, commands, seenMs } of proposals.values()) {
    const [command] = commands;
    if (command === undefined || sequence <= executed) continue;
    const slots = shown.flatMap((each) =>
      each.shown.filter((slot) => slot.sequence === sequence && slot.digest === digest),
    );
    const votes = slots.length === 0 ? 0 : Math.min(...slots.map(({ prepares }) => prepares));
    if (votes > (found.get(sequence)?.votes ?? 0)) found.set(sequence, { command, epoch, votes, seenMs });
  }
  return [...found].sort(([a], [b]) => a - b).map(([, progress]) => progress);
}
