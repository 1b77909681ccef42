import { effect, untracked } from '@preact/signals';
import { questionsFor, type Scene, type Topic } from '../../story/index.js';
import type { Screen } from '../screen.js';
import { sceneOf } from './scene.js';

/** The poll topics for which each scenario pauses the run. */
const stories = {
  crash: ['who-leads'],
  split: ['who-wins'],
  'half-way': ['will-hear'],
  value: ['which-value'],
  clock: ['what-is-read'],
  minority: ['whose-word', 'is-struck', 'is-lost'],
  liar: ['who-lies'],
  silent: ['is-next-decided'],
  conspiracy: ['same-for-all'],
} as const satisfies { readonly [story: string]: readonly Topic[] };
/** Maximum number of polls to remember, so that the run pauses only once for each. */
const seenMax = 64;

/**
 * The poll topics about Byzantine nodes that only this tab knows of. Each is asked once, and its answer ends
 * the scenario.
 */
export const ofSecrets: ReadonlySet<string> = new Set(['is-next-decided', 'same-for-all']);

/** Returns whether a run is still in progress, whether or not it is displayed. */
function isThere(screen: Screen, run: string | undefined): boolean {
  return screen.groups.some((group) => group.run === run) || (screen.isOn && screen.run === run);
}

/**
 * Makes this the active scenario, and pauses the displayed run whenever one of the scenario's polls becomes
 * applicable.
 */
export function tellStory(screen: Screen, story: keyof typeof stories): void {
  const { run } = screen;
  const topics: readonly Topic[] = stories[story];
  // Dismiss the previous poll's result, which would otherwise stay on screen until the host presses "Done".
  if (screen.question.peek()?.phase === 'told') screen.act(() => screen.app.quorate.questions.withdraw());
  let seen: readonly string[] = [];
  const end = effect(() => {
    screen.store.now.value;
    screen.story.value;
    const { paused } = screen.app.status.value;
    // End the scenario with its run, so that it cannot expose secret Byzantine nodes in the next run.
    if (!isThere(screen, run)) {
      queueMicrotask(() => {
        if (screen.story.peek() === story) screen.storyTold(null);
      });
      return;
    }
    // A poll whose result is still displayed does not block the next one.
    const isOpen = screen.question.value !== null && screen.question.value.phase !== 'told';
    if (run !== screen.run || paused || isOpen) return;
    const found = questionsFor(untracked(() => sceneOf(screen))).find(({ topic }) => topics.includes(topic));
    // The playground has no class to poll.
    if (found === undefined || screen.app.lab !== null) return;
    // Key these polls by topic alone, because each new command would otherwise trigger them again.
    const key = ofSecrets.has(found.topic) ? found.topic : [found.topic, ...found.about].join(' ');
    if (seen.includes(key)) return;
    seen = [...seen, key].slice(-seenMax);
    untracked(() => screen.act(() => screen.app.quorate.pause(run, 'question')));
  });
  screen.storyTold(end, story);
}

/**
 * Resolves once the condition holds in the displayed run. Never resolves if another scenario starts first.
 */
export function comesTo(screen: Screen, isSo: (scene: Scene) => boolean): Promise<void> {
  const { run } = screen;
  return new Promise((resolve) => {
    const end = effect(() => {
      screen.store.now.value;
      if (run === screen.run && isSo(untracked(() => sceneOf(screen)))) resolve();
    });
    screen.storyTold(end);
  });
}
