import { yieldToEventLoop } from '../../browser/event-loop.js';
import type { ReplayProgressListener } from '../../cluster/simulated/branching-simulation.js';
import { branchesText } from './text.js';
import './playground.css';

/** How long a replay runs before it yields to the page. Rendering more often would slow the replay down. */
const yieldIntervalMs = 100;
/** The progress bar appears only if a replay takes longer than this. */
const shownAfterMs = 300;

/**
 * Returns a replay listener that shows a progress bar in `page` during long replays, with a button to stop
 * early.
 */
export function createReplayProgressBar(page: Element): ReplayProgressListener {
  let replay: { readonly begunMs: number; turnMs: number; bar: Bar | null } | null = null;
  return async (share) => {
    if (share === 1) {
      replay?.bar?.element.remove();
      replay = null;
      return undefined;
    }
    const nowMs = performance.now();
    replay ??= { begunMs: nowMs, turnMs: nowMs, bar: null };
    if (nowMs - replay.turnMs < yieldIntervalMs) return undefined;
    if (nowMs - replay.begunMs > shownAfterMs) replay.bar ??= createBar(page);
    if (replay.bar !== null) replay.bar.progress.value = share;
    await yieldToEventLoop();
    replay.turnMs = performance.now();
    return replay.bar?.isStopped() === true ? 'stop' : undefined;
  };
}

type Bar = { readonly element: Element; readonly progress: HTMLProgressElement; isStopped(): boolean };

function createBar(page: Element): Bar {
  const text = branchesText.peek();
  const element = Object.assign(document.createElement('div'), { className: 'replay-progress panel' });
  const label = Object.assign(document.createElement('label'), { textContent: text.replaying });
  const progress = label.appendChild(document.createElement('progress'));
  const stop = Object.assign(document.createElement('button'), {
    className: 'button',
    textContent: text.stopHere,
  });
  stop.addEventListener('click', () => {
    stop.disabled = true;
  });
  element.append(label, stop);
  page.append(element);
  return { element, progress, isStopped: () => stop.disabled };
}
