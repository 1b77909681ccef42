import type { PollInfo } from '../../api/types.js';
import { isNonRelayingProtocol } from '../../model/narration/index.js';
import type { Screen } from '../../screens/screen.js';

/**
 * For each kind of poll, the action to perform on the cluster after the poll has closed, so that the run
 * shows the correct answer.
 */
const followUpActions: { readonly [topic: string]: (screen: Screen, about: readonly string[]) => void } = {
  // This poll asks what happens once the partition heals.
  'is-overwritten': (screen) => screen.act(() => screen.app.quorate.faults.clear(screen.run)),
  'stale-read': (screen, [reader = '', path = '']) =>
    screen.act(() => screen.app.quorate.submitAt(reader, { op: 'get', path: `/${path}` }, screen.run)),
  'next-commits': (screen) => submitPresetMessages(screen, 1),
  'agreement-holds': (screen) => submitPresetMessages(screen, 2),
  // Without relaying, the only remaining event that matters is the sender's restart.
  'will-deliver': (screen, [sender]) => {
    if (isNonRelayingProtocol(screen.app.status.value.protocol))
      screen.act(() => screen.app.quorate.restart(sender));
  },
};

/** Closes a poll and resumes the run, triggering any action that is needed to produce the answer. */
export async function closePollAndResume(
  screen: Screen,
  { topic, about, run }: Pick<PollInfo, 'topic' | 'about' | 'run'>,
): Promise<void> {
  // The host may have switched to another group, whose run cannot resolve this poll.
  if (run !== null && run !== screen.run) screen.showGroup(run);
  await screen.app.quorate.polls.close();
  if (Object.hasOwn(followUpActions, topic)) followUpActions[topic]?.(screen, about);
}

/**
 * Submits `count` messages from the list of presets, starting at index `skipped`.
 * If this tab's node is down or not in the cluster, another correct node submits them.
 */
export function submitPresetMessages(screen: Screen, count: number, skipped = 0): void {
  const { quorate } = screen.app;
  const { run } = screen;
  const messages = screen.presets.values.slice(skipped, skipped + count);
  // Query the current status, because the rendered one may predate a crash of this node.
  const { running, isMember, voters } = quorate.status();
  if (running && isMember) {
    for (const message of messages) screen.sendMessage(message);
    return;
  }
  const unfit = new Set([
    screen.self?.id,
    ...(screen.app.room.value?.byzantineNodes ?? []).map(({ node }) => node),
  ]);
  const submitter = pickSubmittingNode(
    screen,
    voters.filter((node) => !unfit.has(node)),
  );
  if (submitter === undefined) return;
  for (const value of messages)
    screen.act(() => quorate.submitAt(submitter, { op: 'put', path: '/word', value }, run));
}

/**
 * Picks a running node to submit a command. It prefers this tab's own node, to avoid attributing the command
 * to another user.
 */
export function pickSubmittingNode(screen: Screen, nodes: readonly string[]): string | undefined {
  const { members } = screen.store.now.value.narration;
  const running = nodes.filter((node) => members.get(node)?.isUp === true);
  return running.find((node) => node === screen.self?.id) ?? running[0];
}
