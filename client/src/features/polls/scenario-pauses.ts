import { effect, untracked } from '@preact/signals';
import { getRunId, isRunActive, requireControl } from '../../cluster/cluster.js';
import type { Stores } from '../../stores/index.js';
import { getGroups, requireRoom } from '../../stores/room.js';
import { getPollContext } from './poll-context.js';
import { getPoll } from './poll-state.js';
import { type PollTopic, suggestPolls } from './templates/index.js';

/** Maximum number of polls to remember, so that the run pauses only once for each. */
const maxSeenPolls = 64;

/** Returns whether a run is still in progress, whether or not it is displayed. */
function isRunStillActive({ cluster, room }: Stores<'cluster' | 'room'>, run: string | undefined): boolean {
  return (
    getGroups(room).some((group) => group.run === run) || (isRunActive(cluster) && getRunId(cluster) === run)
  );
}

/** Dismisses the previous poll's result, which would otherwise stay on screen until the host presses "Done". */
export function dismissPollResult({ room, commands }: Stores<'room' | 'commands'>): void {
  if (getPoll(room)?.phase === 'revealed') commands.act(() => requireRoom(room).api.polls.withdraw());
}

/**
 * Activates a scenario. From then on, the cluster pauses whenever it reaches a situation about which
 * a poll with one of these topics can be asked.
 */
export function pauseForPolls(
  stores: Stores<'cluster' | 'room' | 'connection' | 'viewStore' | 'roster' | 'commands'>,
  scenario: string,
  topics: readonly PollTopic[],
): void {
  const { cluster, room, connection, viewStore, commands } = stores;
  const run = getRunId(cluster);
  let seen: readonly string[] = [];
  const end = effect(() => {
    viewStore.now.value;
    commands.scenarioName.value;
    const { paused } = cluster.status.value;
    // End the scenario with its run, so that it cannot pause the next run.
    if (!isRunStillActive(stores, run)) {
      queueMicrotask(() => {
        if (commands.scenarioName.peek() === scenario) commands.setScenario(null);
      });
      return;
    }
    // A poll whose result is still displayed does not block the next one.
    const poll = getPoll(room);
    const isOpen = poll !== null && poll.phase !== 'revealed';
    if (run !== getRunId(cluster) || paused || isOpen) return;
    const found = suggestPolls(untracked(() => getPollContext(stores))).find(({ topic }) =>
      topics.includes(topic),
    );
    // The playground has no class to poll.
    if (found === undefined || connection === null) return;
    const key = [found.topic, ...found.about].join(' ');
    if (seen.includes(key)) return;
    seen = [...seen, key].slice(-maxSeenPolls);
    untracked(() => commands.act(() => requireControl(cluster).pause(run, 'poll')));
  });
  commands.setScenario(end, scenario);
}
