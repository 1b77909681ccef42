import { getOwn } from '@quorate/shared/core';
import type { PollInfo } from '../../api/types.js';
import { getRunId, requireControl } from '../../cluster/cluster.js';
import { getRunProtocol } from '../../screens/run-protocol.js';
import { showGroup } from '../../stores/group-navigation.js';
import type { Stores } from '../../stores/index.js';
import { getPresets, requireRoom } from '../../stores/room.js';

type PollStores = Stores<'cluster' | 'room' | 'viewStore' | 'roster' | 'commands'>;

/**
 * For each kind of poll, the action to perform on the cluster after the poll has closed, so that the run
 * shows the correct answer.
 */
const followUpActions: { readonly [topic: string]: (stores: PollStores, about: readonly string[]) => void } =
  {
    // This poll asks what happens once the partition heals.
    'is-overwritten': ({ cluster, commands }) =>
      commands.act(() => requireControl(cluster).faults.clear(getRunId(cluster))),
    'stale-read': ({ cluster, commands }, [reader = '', path = '']) =>
      commands.act(() =>
        requireControl(cluster).submit(reader, { op: 'get', path: `/${path}` }, getRunId(cluster)),
      ),
    // Without relaying, the only remaining event that matters is the sender's restart.
    'will-deliver': (stores, [sender]) => {
      if (getRunProtocol(stores.cluster).isNeverRelayed === true)
        stores.commands.act(() => requireControl(stores.cluster).restart(sender));
    },
  };

/** Closes a poll and resumes the run, triggering any action that is needed to produce the answer. */
export async function closePollAndResume(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster' | 'commands' | 'navigation' | 'selection'>,
  { topic, about, run }: Pick<PollInfo, 'topic' | 'about' | 'run'>,
): Promise<void> {
  const { cluster, room } = stores;
  // The host may have switched to another group, whose run cannot resolve this poll.
  if (run !== null && run !== getRunId(cluster)) showGroup(stores, run);
  await requireRoom(room).api.polls.close();
  getOwn(followUpActions, topic)?.(stores, about);
}

/**
 * Submits the preset message with this index, if there is one.
 * If this tab's node is down or not in the cluster, another correct node submits it.
 */
export function submitPresetMessage(stores: PollStores, index = 0): void {
  const { cluster, room, roster, commands } = stores;
  const run = getRunId(cluster);
  const { values } = getPresets(room);
  const value = values[index % values.length];
  if (value === undefined) return;
  // Query the current status, because the rendered one may predate a crash of this node.
  const { running, isMember, voters } = cluster.readStatus();
  if (running && isMember) {
    commands.sendMessage(value);
    return;
  }
  const unfit = new Set([roster.self?.id, ...cluster.byzantineNodes.value.map(({ node }) => node)]);
  const submitter = pickSubmittingNode(
    stores,
    voters.filter((node) => !unfit.has(node)),
  );
  if (submitter === undefined) return;
  commands.act(() => requireControl(cluster).submit(submitter, { op: 'put', path: '/word', value }, run));
}

/**
 * Picks a running node to submit a command. It prefers this tab's own node, to avoid attributing the command
 * to another user.
 */
export function pickSubmittingNode(
  { viewStore, roster }: Stores<'viewStore' | 'roster'>,
  nodes: readonly string[],
): string | undefined {
  const { members } = viewStore.now.value.narration;
  const running = nodes.filter((node) => members.get(node)?.isUp === true);
  return running.find((node) => node === roster.self?.id) ?? running[0];
}
