import { useLayoutEffect, useRef } from 'preact/hooks';
import { editorText } from '../text/index.js';
import { TextWithCode } from '../views/TextWithCode.js';
import { formatMs, revealRow } from './EventList.js';
import type { RunReplay } from './run-replay.js';
import './replay.css';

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
