import { getRunId, requireControl } from '../../cluster/cluster.js';
import type { Stores } from '../../stores/index.js';
import { getPresets } from '../../stores/room.js';

/**
 * Submits the first preset message, if there is one.
 * If this tab's node is down or not in the cluster, another correct node submits it.
 */
export function submitPresetMessage(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster' | 'commands'>,
): void {
  const { cluster, room, roster, commands } = stores;
  const run = getRunId(cluster);
  const [value] = getPresets(room).values;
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
