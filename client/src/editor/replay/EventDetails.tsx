import {
  compareStates,
  describeEvent,
  formatAction,
  formatValue,
  listChangedElements,
  type RunEvent,
  type StateField,
  type StepEvent,
} from '@quorate/grader/assignments';
import { clipText } from '@quorate/protocols/core';
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import { useIsNarrow } from '../../ui/hooks/media-queries.js';
import { harnessText } from '../assignments.js';
import { editorText } from '../text.js';
import type { Workspace } from '../workspace.js';
import type { ClusterState } from './cluster-state.js';
import { formatMs } from './EventList.js';
import { describeNode } from './figures.js';
import type { RunReplay } from './run-replay.js';
import './replay.css';
import { mapLine } from '../source-lines.js';

/** Maximum number of rows displayed, because a user's program can have any amount of state and of calls. */
const maxRows = 60;
const maxValueLength = 4_000;
const previewLength = 160;
/** A longer value gets the table's whole width instead of one cell. */
const maxCellLength = 28;

type Props<Event> = { readonly workspace: Workspace; readonly replay: RunReplay; readonly event: Event };

/** Shows an event's input and the calls that its handler made. On a phone, it also shows the node's state. */
export function EventDetails({ workspace, replay, event }: Props<RunEvent>) {
  const isNarrow = useIsNarrow();
  return (
    <section class="run-details" aria-label={editorText.value.selectedEvent}>
      <h3 aria-live="polite">
        <span class="muted">{formatMs(event.timeMs)}</span> {describeEvent(event, harnessText.value)}
      </h3>
      {'message' in event && <Value value={event.message} />}
      {event.kind === 'step' && (
        <>
          <StepInput {...{ workspace, replay, event }} />
          <LogLines actions={event.actions} />
          {isNarrow && <StateTable replay={replay} event={event} />}
          <StepCalls workspace={workspace} event={event} />
        </>
      )}
    </section>
  );
}

function StepInput({ workspace, replay, event }: Props<StepEvent>) {
  const { input, sent } = event;
  if (input.kind === 'request') return <Value value={input.request} />;
  if (input.kind !== 'message' || sent === null) return null;
  const sender = replay.findSender(event);
  return (
    <div class="run-calls incoming">
      <p>
        <Value value={input.message} />
        {' · '}
        <button type="button" class="run-jump" disabled={sender < 0} onClick={() => replay.select(sender)}>
          {editorText.value.sentAt(input.from, formatMs(sent.timeMs))}
        </button>
      </p>
      <SourceLine workspace={workspace} line={sent.line} />
    </div>
  );
}

/** Shows the last lines that a handler logged. */
export function LogLines({ actions }: Pick<StepEvent, 'actions'>) {
  const lines = actions.filter((action) => action.kind === 'log').map(({ text }) => text);
  if (lines.length === 0) return null;
  const omitted = lines.length > maxRows ? [editorText.value.omittedLogs(lines.length - maxRows)] : [];
  return <pre class="run-printed mono">{[...omitted, ...lines.slice(-maxRows)].join('\n')}</pre>;
}

function StepCalls({ workspace, event }: Omit<Props<StepEvent>, 'replay'>) {
  const text = editorText.value;
  if (event.after === null) return <p class="error">{text.handlerFailed}</p>;
  const actions = event.actions.filter(({ kind }) => kind !== 'log');
  if (actions.length === 0) return <p class="muted">{text.noCalls}</p>;
  return (
    <div class="run-calls">
      {actions.slice(0, maxRows).map((action, i, shown) => (
        <Fragment key={i}>
          <LongCode text={formatAction(action, maxValueLength)} />
          {action.line !== shown[i + 1]?.line && <SourceLine workspace={workspace} line={action.line} />}
        </Fragment>
      ))}
      <OmittedRows count={actions.length} />
    </div>
  );
}

/** Shows the selected event's state below the code, where it stays in view while the replay scrolls. */
export function StatePanel({ replay }: { readonly replay: RunReplay }) {
  const text = editorText.value;
  const event = replay.event.value;
  if (!replay.hasState) return null;
  return (
    <details class="run-states docked" open>
      <summary>{text.stateAtEvent}</summary>
      <section aria-label={text.stateAtEvent}>
        {event?.kind === 'step' && (event.before ?? event.after) !== null ? (
          <StateTable replay={replay} event={event} />
        ) : (
          <p class="muted">{text.noState}</p>
        )}
      </section>
    </details>
  );
}

export function TableHead({ titles }: { readonly titles: readonly string[] }) {
  return (
    <thead>
      <tr>
        {titles.map((title) => (
          <th key={title} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  );
}

function StateTable({ replay, event }: Omit<Props<StepEvent>, 'workspace'>) {
  const { node, before, after } = event;
  const text = editorText.value;
  const rows = compareStates(before, after)
    .flatMap((field) =>
      listChangedElements(field, (part) => part.name.endsWith(']')).map((row) => ({
        ...row,
        field: field.name,
      })),
    )
    .sort(
      (a, b) =>
        Number(b.hasChanged) - Number(a.hasChanged) || Number(hasWideValue(a)) - Number(hasWideValue(b)),
    );
  if (rows.length === 0) return null;
  return (
    <>
      <table class="run-table">
        <TableHead titles={[text.stateOf(node), text.before, text.after]} />
        <tbody>
          {rows.slice(0, maxRows).map((row) => (
            <StateRow key={row.name} {...{ replay, event, row }} />
          ))}
        </tbody>
      </table>
      <OmittedRows count={rows.length} />
    </>
  );
}

function hasWideValue({ before, after }: StateField): boolean {
  return [before, after].some((value) => formatValue(value).length > maxCellLength);
}

function StateRow({
  replay,
  event,
  row,
}: Omit<Props<StepEvent>, 'workspace'> & { readonly row: StateField & { readonly field: string } }) {
  const text = editorText.value;
  const { name, before, after, hasChanged } = row;
  const isFirst = event.before === null;
  const isWide = hasWideValue(row);
  const summary = event.after === null ? '–' : text.unchanged;
  const modifier = hasChanged ? 'modified' : '';
  return (
    <>
      <tr class={`run-field ${modifier} ${isWide ? 'continued' : ''}`}>
        <th scope="row" colSpan={isWide ? 2 : 1}>
          <button
            type="button"
            class="run-jump mono"
            title={text.previousChange}
            onClick={() => replay.selectPreviousChange(event.node, row.field)}
          >
            {clipText(name, previewLength)
              .split(/(?=\.)/)
              .flatMap((part, i) => [<wbr key={i} />, part])}
          </button>
        </th>
        {!isWide && <td>{isFirst ? '–' : <Value value={before} />}</td>}
        <td>{hasChanged || isFirst ? !isWide && <Value value={after} /> : summary}</td>
      </tr>
      {isWide && (
        <tr class={`run-field ${modifier}`}>
          <td colSpan={3}>
            <WideValue {...row} />
          </td>
        </tr>
      )}
    </>
  );
}

function WideValue({ before, after, hasChanged }: StateField) {
  if (!hasChanged) return <Value value={after} />;
  return (
    <>
      {before !== undefined && (
        <p class="run-entry removed">
          − <Value value={before} />
        </p>
      )}
      {after !== undefined && (
        <p class="run-entry">
          + <Value value={after} />
        </p>
      )}
    </>
  );
}

/** A folded list of every node's state after the current event. */
export function NodeStates({ cluster }: { readonly cluster: ClusterState }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details class="run-states" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{editorText.value.allStates}</summary>
      {isOpen &&
        cluster.nodes.map((node) => {
          const fields = compareStates(null, node.state);
          return (
            <div key={node.id}>
              <strong>{node.id}</strong> <span class="muted">{describeNode(node)}</span>
              {fields.slice(0, maxRows).map((field) => (
                <div key={field.name}>
                  <code class="muted">{clipText(field.name, previewLength)}:</code> <WideValue {...field} />
                </div>
              ))}
              <OmittedRows count={fields.length} />
            </div>
          );
        })}
    </details>
  );
}

function OmittedRows({ count }: { readonly count: number }) {
  return count > maxRows ? <p class="muted">{editorText.value.more(count - maxRows)}</p> : null;
}

function Value({ value }: { readonly value: unknown }) {
  return <LongCode text={value === undefined ? '–' : formatValue(value, maxValueLength)} />;
}

function LongCode({ text }: { readonly text: string }) {
  const [isExpanded, setExpanded] = useState(false);
  if (text.length <= previewLength) return <code>{text}</code>;
  return (
    <span>
      <code>{isExpanded ? text : `${clipText(text, previewLength)}…`}</code>{' '}
      <button type="button" class="run-jump" onClick={() => setExpanded(!isExpanded)}>
        {editorText.value[isExpanded ? 'showLess' : 'showMore']}
      </button>
    </span>
  );
}

const maxQuotedLength = 160;

/**
 * Shows a line of the tested source, with a button that jumps to it in the editor. The button is disabled if
 * the line has since been edited.
 */
export function SourceLine({
  workspace,
  line,
  isCaller = false,
}: {
  readonly workspace: Workspace;
  readonly line: number | undefined;
  readonly isCaller?: boolean;
}) {
  const isNarrow = useIsNarrow();
  if (line === undefined) return null;
  const tested = workspace.testRun.source.value;
  const code = tested.split('\n')[line - 1];
  if (code === undefined) return null;
  const current = mapLine(tested, workspace.source.value, line);
  const show = (): void => {
    if (isNarrow) workspace.pane.value = 'code';
    workspace.requestedLine.value = { line };
  };
  return (
    <p class="run-source">
      <button type="button" class="run-jump" disabled={current === null} onClick={show}>
        {editorText.value[isCaller ? 'callerLine' : 'line'](current ?? line)}
      </button>
      <code>{clipText(code.trim(), maxQuotedLength)}</code>
    </p>
  );
}
