import type { NodeId } from '@quorate/shared/core';
import { without } from '../../activities/stage/nodes.js';
import type { Hold, Stage } from '../../activities/stage/stage.js';

export type PartialBroadcast = {
  readonly message: string;
  readonly sender: NodeId;
  /** The nodes that deliver the message, apart from the sender. */
  readonly receivers: readonly NodeId[];
};

/**
 * Crashes the sender of a broadcast when exactly the given receivers have delivered it. Leaves the run paused.
 * The receivers relay nothing until it resumes.
 */
export async function crashMidBroadcast(stage: Stage, broadcast: PartialBroadcast): Promise<void> {
  const hold = await broadcastPartially(stage, broadcast);
  await hold.releaseOnResume();
  await stage.pause();
  await stage.crash(broadcast.sender);
}

/**
 * Broadcasts a message, and waits until exactly the sender and the given receivers have delivered it. Returns
 * the hold that keeps it from the other nodes.
 */
export async function broadcastPartially(
  stage: Stage,
  { message, sender, receivers }: PartialBroadcast,
): Promise<Hold> {
  const reached = [sender, ...receivers];
  const hold = await stage.hold({ event: 'send', minEntries: 1, exceptTo: reached }, reached);
  await stage.resume();
  const { traceCursor } = stage.status;
  await stage.submit(sender, message);
  await stage.until(() => {
    const deliveries = stage
      .events(traceCursor)
      .flatMap((event) => (event.type === 'delivery' && event.origin === sender ? event : []));
    const sequence = deliveries.find(({ node, preview }) => node === sender && preview === message)?.sequence;
    return reached.every((node) =>
      deliveries.some((each) => each.node === node && each.sequence === sequence),
    );
  });
  return hold;
}

/**
 * Returns half of the other running voters. In a gossip overlay
 * only the sender's neighbours can be reached directly, so non-voters among them may take voters' places.
 * Returns undefined if no node qualifies yet.
 */
export function chooseReceivers(stage: Stage, sender: NodeId): readonly NodeId[] | undefined {
  const others = without([...new Set([...stage.status.voters, ...stage.nodes])], sender).filter((node) =>
    stage.isUp(node),
  );
  const state = stage.observe(sender);
  if (state === undefined) return undefined;
  const { eager, lazy } = state.detail;
  const neighbours = eager === undefined ? others : `${eager} ${lazy}`.split(' ');
  const count = Math.ceil(others.filter((node) => stage.status.voters.includes(node)).length / 2);
  const receivers = others.filter((node) => neighbours.includes(node)).slice(0, Math.max(1, count));
  return receivers.length === 0 ? undefined : receivers;
}
