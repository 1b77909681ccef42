import { useEffect, useRef } from 'preact/hooks';
import { type Cluster, getRunId, requireControl } from '../../cluster/cluster.js';
import { useStores } from '../../stores/index.js';
import { getTabs, requireRoom } from '../../stores/room.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { getPollContext } from './poll-context.js';
import { getPoll } from './poll-state.js';
import { isPollVoid } from './poll-validity.js';
import { findCorrectPollChoice } from './templates/index.js';

/**
 * Publishes the correct answer of a poll in which students predict what the cluster will do.
 * Once the poll has closed, it watches the cluster until the outcome is known. It acts only in the tab that
 * started the poll, and renders nothing.
 */
export function PollResolver() {
  const stores = useStores();
  const { cluster, room, commands } = stores;
  const closed = useRef<{
    readonly serial: number;
    watchedMs: number;
    atMs: number;
    isPublished: boolean;
  } | null>(null);
  usePeriodicRerender(500);
  const question = getPoll(room);
  const context = getPollContext(stores);
  useEffect(() => {
    // Events in another group's run cannot resolve the poll.
    if (question?.phase !== 'closed' || question.run !== (getRunId(cluster) ?? null)) return;
    const atMs = performance.now();
    if (closed.current?.serial !== question.serial)
      closed.current = { serial: question.serial, watchedMs: 0, atMs, isPublished: false };
    const { current } = closed;
    // Time spent paused does not count as watching.
    if (!cluster.status.value.paused) current.watchedMs += atMs - current.atMs;
    current.atMs = atMs;
    const right = findCorrectPollChoice(question, { ...context, watchedMs: current.watchedMs });
    if (right === null || current.isPublished) return;
    current.isPublished = true;
    commands.act(async () => {
      try {
        const isNone = right === 'none' || isPollVoid(question, right, context.narration, getTabs(room));
        await requireRoom(room).api.polls.reveal(isNone ? null : right);
        // Reveal the Byzantine node, so that it stays marked after the poll is dismissed.
        const byzantineNode =
          question.topic === 'who-is-byzantine' && right !== 'none' ? question.choices[right] : undefined;
        if (byzantineNode !== undefined && isSecret(cluster, byzantineNode))
          await requireControl(cluster).reveal(byzantineNode);
      } catch (error) {
        current.isPublished = false;
        throw error;
      }
    });
  });
  return null;
}

/** Returns whether this tab knows that the node is Byzantine and the room does not. */
function isSecret(cluster: Cluster, node: string): boolean {
  const byzantineNodes = cluster.byzantineNodes.value;
  return byzantineNodes.some(
    (byzantineNode) => byzantineNode.node === node && !byzantineNode.revealed && !byzantineNode.ended,
  );
}
