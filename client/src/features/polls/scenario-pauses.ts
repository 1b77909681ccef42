import { effect, untracked } from '@preact/signals';
import type { Screen } from '../../screens/screen.js';
import { getPollContext } from './poll-context.js';
import { type PollSuggestionInput, type PollTopic, suggestPolls } from './templates/index.js';

/** For each scripted scenario, the kinds of classroom poll for which it pauses the run. */
const topicsByScenario = {
  crash: ['next-leader'],
  'split-vote': ['split-vote-winner'],
  'mid-broadcast-crash': ['will-deliver'],
  'interrupted-proposal': ['which-value'],
  'stale-read': ['stale-read'],
  minority: ['which-entry-commits', 'is-overwritten', 'retry-outcome'],
  equivocation: ['who-is-byzantine'],
  silent: ['next-commits'],
  collusion: ['agreement-holds'],
} as const satisfies { readonly [scenario: string]: readonly PollTopic[] };
/** Maximum number of polls to remember, so that the run pauses only once for each. */
const maxSeenPolls = 64;

/**
 * The kinds of classroom poll that are asked while some nodes are secretly Byzantine. A scripted scenario
 * asks such a poll once, and ends when the answer is revealed.
 */
export const secretByzantinePollTopics: ReadonlySet<string> = new Set(['next-commits', 'agreement-holds']);

/** Returns whether a run is still in progress, whether or not it is displayed. */
function isRunActive(screen: Screen, run: string | undefined): boolean {
  return screen.groups.some((group) => group.run === run) || (screen.isRunActive && screen.run === run);
}

/**
 * Activates a scripted scenario. From then on, the cluster pauses whenever it reaches a situation about which
 * the scenario has a classroom poll.
 */
export function pauseForScenarioPolls(screen: Screen, scenario: keyof typeof topicsByScenario): void {
  const { run } = screen;
  const topics: readonly PollTopic[] = topicsByScenario[scenario];
  // Dismiss the previous poll's result, which would otherwise stay on screen until the host presses "Done".
  if (screen.poll.peek()?.phase === 'revealed') screen.act(() => screen.app.quorate.polls.withdraw());
  let seen: readonly string[] = [];
  const end = effect(() => {
    screen.store.now.value;
    screen.scenarioName.value;
    const { paused } = screen.app.status.value;
    // End the scenario with its run, so that it cannot expose secret Byzantine nodes in the next run.
    if (!isRunActive(screen, run)) {
      queueMicrotask(() => {
        if (screen.scenarioName.peek() === scenario) screen.setScenario(null);
      });
      return;
    }
    // A poll whose result is still displayed does not block the next one.
    const isOpen = screen.poll.value !== null && screen.poll.value.phase !== 'revealed';
    if (run !== screen.run || paused || isOpen) return;
    const found = suggestPolls(untracked(() => getPollContext(screen))).find(({ topic }) =>
      topics.includes(topic),
    );
    // The playground has no class to poll.
    if (found === undefined || screen.app.playground !== null) return;
    // Key these polls by topic alone, because each new command would otherwise trigger them again.
    const key = secretByzantinePollTopics.has(found.topic)
      ? found.topic
      : [found.topic, ...found.about].join(' ');
    if (seen.includes(key)) return;
    seen = [...seen, key].slice(-maxSeenPolls);
    untracked(() => screen.act(() => screen.app.quorate.pause(run, 'poll')));
  });
  screen.setScenario(end, scenario);
}

/**
 * Resolves once the condition holds in the displayed run. Never resolves if another scenario starts first.
 */
export function waitForCondition(
  screen: Screen,
  condition: (context: PollSuggestionInput) => boolean,
): Promise<void> {
  const { run } = screen;
  return new Promise((resolve) => {
    const end = effect(() => {
      screen.store.now.value;
      if (run === screen.run && condition(untracked(() => getPollContext(screen)))) resolve();
    });
    screen.setScenario(end);
  });
}
