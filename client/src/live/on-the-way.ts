import type { OnTheWay } from '../course/branches.js';
import { runStrings } from '../strings/index.js';
import { nextTurn } from './next-turn.js';

/** How long a replay runs before it yields to the page. Rendering more often would slow the replay down. */
const turnEveryMs = 200;
/** The progress bar appears only if a replay takes longer than this. */
const shownAfterMs = 1_000;

/**
 * Returns a replay listener that shows a progress bar in `page` during long replays, with a button to stop
 * early.
 */
export function showingTheWay(page: Element): OnTheWay {
  let way: { readonly begunMs: number; turnMs: number; bar: Bar | null } | null = null;
  return async (share) => {
    if (share === 1) {
      way?.bar?.element.remove();
      way = null;
      return undefined;
    }
    const nowMs = performance.now();
    way ??= { begunMs: nowMs, turnMs: nowMs, bar: null };
    if (nowMs - way.turnMs < turnEveryMs) return undefined;
    if (nowMs - way.begunMs > shownAfterMs) way.bar ??= barIn(page);
    if (way.bar !== null) way.bar.progress.value = share;
    await nextTurn();
    way.turnMs = performance.now();
    return way.bar?.isStopped() === true ? 'stop' : undefined;
  };
}

type Bar = { readonly element: Element; readonly progress: HTMLProgressElement; isStopped(): boolean };

function barIn(page: Element): Bar {
  const text = runStrings.peek().branches;
  const element = Object.assign(document.createElement('div'), { className: 'on-the-way panel' });
  const label = Object.assign(document.createElement('label'), { textContent: text.onTheWay });
  const progress = label.appendChild(document.createElement('progress'));
  const stop = Object.assign(document.createElement('button'), {
    className: 'button',
    textContent: text.farEnough,
  });
  stop.addEventListener('click', () => {
    stop.disabled = true;
  });
  element.append(label, stop);
  page.append(element);
  return { element, progress, isStopped: () => stop.disabled };
}
