import { describeEvent, formatValue, type RunEvent } from '@quorate/grader/assignments';
import { listNodeIds } from '@quorate/grader/sdk';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../../ui/Button.js';
import { useSize } from '../../ui/hooks/observers.js';
import { harnessText } from '../assignments.js';
import { editorText } from '../text.js';
import type { RunReplay } from './run-replay.js';
import '../../ui/styles/select.css';
import './replay.css';
import { TextWithCode } from '../../ui/TextWithCode.js';

type Props = { readonly replay: RunReplay };

const maxOutcomeLength = 60;
const listKeys: Readonly<Record<string, number>> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -10,
  PageDown: 10,
  Home: -Infinity,
  End: Infinity,
};
const pageKeys: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

function moveByKey(replay: RunReplay, distances: typeof listKeys, event: KeyboardEvent): void {
  const distance = distances[event.key];
  if (distance === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  event.preventDefault();
  replay.move(distance);
}

export function formatMs(timeMs: number): string {
  return `${Math.round(timeMs)} ms`;
}

/** Scrolls a list to a row and its neighbours. `scrollIntoView` would also scroll the page, away from the details. */
function revealRow(box: HTMLElement | null, row: HTMLElement | null | undefined): void {
  if (!box || !row) return;
  const margin = box.clientHeight / 4;
  box.scrollTop = Math.min(
    row.offsetTop - margin,
    Math.max(box.scrollTop, row.offsetTop + row.offsetHeight + margin - box.clientHeight),
  );
}

export function EventFilter({ replay }: Props) {
  const text = editorText.value;
  return (
    <select
      class="button dropdown"
      aria-label={text.filter}
      value={replay.filter.value}
      onChange={({ currentTarget }) => {
        replay.filter.value = currentTarget.value;
      }}
    >
      <option value="all">
        {text[replay.laterCount > 0 ? 'eventsToCause' : 'allEvents'](replay.recording.events.length)}
      </option>
      <option value="key">{text.keyEvents}</option>
      {listNodeIds(replay.recording.spec.nodeCount).map((id) => (
        <option key={id} value={id}>
          {text.eventsAt(id)}
        </option>
      ))}
    </select>
  );
}

/** Keeps the selected event in view. If the user has scrolled away from it, a resize keeps that place instead. */
function useListScroll(replay: RunReplay) {
  const { ref: list, size } = useSize<HTMLDivElement>();
  const { ref: rows, size: rowsSize } = useSize<HTMLDivElement>();
  const scrolledFraction = useRef<number | null>(null);
  const findSelected = () => list.current?.querySelector<HTMLElement>('[aria-selected="true"]');
  const selection = [replay.listed.value, replay.index.value];
  useLayoutEffect(() => {
    scrolledFraction.current = null;
  }, selection);
  useLayoutEffect(() => {
    if (scrolledFraction.current === null) revealRow(list.current, findSelected());
    else list.current?.scrollTo({ top: scrolledFraction.current * rowsSize.height });
  }, [...selection, size.height, rowsSize.height]);
  const onScroll = ({ currentTarget: box }: { readonly currentTarget: HTMLElement }): void => {
    // A resize also causes a scroll event, before the new size is reported.
    if (Math.abs((rows.current?.offsetHeight ?? 0) - rowsSize.height) > 1) return;
    const top = (findSelected()?.offsetTop ?? 0) - box.scrollTop;
    scrolledFraction.current = top >= 0 && top < box.clientHeight ? null : box.scrollTop / rowsSize.height;
  };
  return { list, rows, onScroll };
}

/** Lists the events of a replay. `children` is a diagram that scrolls with the rows, to their left. */
export function EventList({ replay, children }: Props & { readonly children?: ComponentChildren }) {
  const { list, rows, onScroll } = useListScroll(replay);
  const current = replay.index.value;
  const { failure } = replay.recording;
  return (
    <div
      ref={list}
      class="run-event-list"
      role="listbox"
      tabIndex={0}
      aria-label={editorText.value.events}
      aria-activedescendant={`event-${current}`}
      onScroll={onScroll}
      onKeyDown={(event) => moveByKey(replay, listKeys, event)}
    >
      <div ref={rows} class="run-events">
        {children}
        {replay.listed.value.map(({ event, index }) => (
          // biome-ignore lint/a11y/useFocusableInteractive lint/a11y/useKeyWithClickEvents: the list has the focus and handles the keys
          <div
            key={index}
            id={`event-${index}`}
            class={`run-event ${event.kind === 'step' || event.kind === 'heal' ? '' : 'injected'}`}
            role="option"
            aria-selected={index === current}
            onClick={() => replay.select(index)}
          >
            <p>
              <span class="muted">{formatMs(event.timeMs)}</span> {describeEvent(event, harnessText.value)}{' '}
              <strong>{describeOutcome(event)}</strong>
            </p>
          </div>
        ))}
        {failure !== null && (
          <div class="run-event violated" aria-hidden="true">
            <p>{failure.violation.title}</p>
          </div>
        )}
      </div>
    </div>
  );
}

/** Summarises the outcome of an event: the node's new role, its outputs and its replies, as in "→ leader". */
function describeOutcome(event: RunEvent): string {
  if (event.kind !== 'step') return '';
  const role = event.after?.display.role;
  const outcomes = new Set(role && event.before !== null && role !== event.before.display.role ? [role] : []);
  for (const action of event.actions) {
    if (action.kind === 'reply') outcomes.add(`reply ${formatValue(action.result, maxOutcomeLength)}`);
    if (action.kind !== 'output') continue;
    const { type, ...fields } = action.output;
    outcomes.add(
      Object.keys(fields).length === 0 ? type : `${type} ${formatValue(fields, maxOutcomeLength)}`,
    );
  }
  const shown = [...[...outcomes].slice(0, 3), ...(outcomes.size > 3 ? ['…'] : [])];
  return outcomes.size === 0 ? '' : `→\u00a0${shown.join(', ')}`;
}

/** The buttons and the slider that move through a replay. It also handles the left and right arrow keys. */
export function StepControls({ replay }: Props) {
  const text = editorText.value;
  useLayoutEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (
        event.target instanceof Element &&
        event.target.closest('input, select, textarea, [role="textbox"]')
      )
        return;
      moveByKey(replay, pageKeys, event);
    };
    addEventListener('keydown', onKey);
    return () => removeEventListener('keydown', onKey);
  }, [replay]);
  const position = replay.position.value;
  const last = replay.listed.value.length - 1;
  return (
    <div class="run-controls">
      <Button
        label={text.previous}
        title={text.stepKeys}
        disabledReason={position === 0 ? text.isFirst : null}
        onClick={() => replay.move(-1)}
      >
        ← {text.previous}
      </Button>
      <input
        type="range"
        min={0}
        max={last}
        value={position}
        aria-label={text.position}
        aria-valuetext={`${position + 1} / ${last + 1}`}
        onInput={({ currentTarget }) => replay.move(currentTarget.valueAsNumber - replay.position.value)}
      />
      <Button
        label={text.next}
        title={text.stepKeys}
        disabledReason={position === last ? text.isLast : null}
        onClick={() => replay.move(1)}
      >
        {text.next} →
      </Button>
    </div>
  );
}

const maxLines = 2_000;

/** Lists what the program logged in the listed events. Clicking a line selects its step. */
export function ConsoleOutput({ replay }: { readonly replay: RunReplay }) {
  const box = useRef<HTMLDivElement>(null);
  const current = replay.index.value;
  const lines = replay.logs.value.slice(-maxLines);
  const omittedCount = replay.logs.value.length - lines.length;
  useLayoutEffect(() => {
    const position = lines.findLastIndex(({ index }) => index <= current);
    revealRow(box.current, box.current?.querySelectorAll('button')[position]);
  }, [current, replay.logs.value]);
  if (lines.length === 0)
    return (
      <p class="hint">
        <TextWithCode text={editorText.value.noLogs} />
      </p>
    );
  return (
    <div ref={box} class="run-event-list">
      {omittedCount > 0 && <p class="run-log muted">{editorText.value.omittedLogs(omittedCount)}</p>}
      {lines.map(({ index, timeMs, node, text }, i) => (
        <button
          key={i}
          type="button"
          class="run-log"
          tabIndex={i === 0 ? 0 : -1}
          aria-current={index === current}
          onClick={() => replay.select(index)}
        >
          <span class="muted">{formatMs(timeMs)}</span> <strong>{node}</strong> <code>{text}</code>
        </button>
      ))}
    </div>
  );
}
