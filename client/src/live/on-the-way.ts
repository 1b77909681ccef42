import type { OnTheWay } from '../course/branches.js';
import { runStrings } from '../strings/index.js';
import { nextTurn } from './next-turn.js';

/** So long a class works before the page has its turn: to draw takes from the time that somebody waits. */
const turnEveryMs = 200;
/** Whoever waits longer is shown how far it has come. */
const shownAfterMs = 1_000;

/** Shows in `page` how far a class has come on a long way to a moment, with a button that ends the way there. */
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
