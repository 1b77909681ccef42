import type { TraceEvent } from '@quorate/shared/trace';
import { QuorateError } from '../../api/error.js';
import type { QuorateApi } from '../../api/types.js';

/** The interval in real-time ms at which the trace is checked for an awaited event. */
const pollIntervalMs = 100;
const maxPolls = 600;

/**
 * Broadcasts `message` from this tab's node, and crashes the node when the broadcast has reached only part of
 * the cluster.
 *
 * To achieve that, it temporarily cuts the links to half of the other nodes. Rejects if an API call fails.
 */
export async function crashMidBroadcast(
  quorate: QuorateApi,
  others: readonly string[],
  message: string,
): Promise<void> {
  const self = quorate.nodeId();
  const { traceCursor, run } = quorate.status();
  try {
    // Resume first, because no message is delivered while the run is paused.
    await quorate.resume(run ?? undefined);
    await cutFrom(quorate, others.slice(Math.ceil(others.length / 2)));
    await quorate.broadcast(message);
    const isDelivered = await waitForTraceEvent(
      quorate,
      run,
      traceCursor,
      (event) => event.type === 'delivery' && event.origin === self && others.includes(event.node),
    );
    if (isDelivered) await quorate.crash();
  } finally {
    if (isRunning(quorate, run)) await quorate.faults.clear(run ?? undefined);
  }
}

/** A speed that leaves time to crash a node before its next message arrives. */
const slowTimeScale = 1 / 20;

/**
 * Proposes `value` in Paxos from this tab's node, and crashes the node once exactly one other voter has
 * accepted it.
 *
 * It also crashes the remaining nodes that promised, so that exactly a quorum is left running. Requires an
 * odd number of voters, at least five.
 */
export async function crashMidProposal(
  quorate: QuorateApi,
  others: readonly string[],
  value: string,
): Promise<void> {
  const self = quorate.nodeId();
  const { traceCursor, run, pace } = quorate.status();
  const promising = Math.floor((others.length + 1) / 2);
  const [acceptor, ...spared] = others.slice(0, promising);
  try {
    await quorate.resume(run ?? undefined);
    if (pace > slowTimeScale) await quorate.pace.set(slowTimeScale, run ?? undefined);
    await cutFrom(quorate, others.slice(promising));
    // The proposal never completes, because this node crashes.
    quorate.propose(value).catch(() => undefined);
    if (!(await waitForTraceEvent(quorate, run, traceCursor, (event) => hasNoted(event, self, 'value-free'))))
      return;
    for (const node of spared) await quorate.crash(node);
    if (
      !(await waitForTraceEvent(quorate, run, traceCursor, (event) => hasNoted(event, acceptor, 'accepted')))
    )
      return;
    await quorate.crash();
    await quorate.pause(run ?? undefined, 'poll');
  } finally {
    if (isRunning(quorate, run)) await quorate.faults.clear(run ?? undefined);
  }
}

/**
 * Replaces all active faults with cuts of the links from this tab to the given nodes. The cuts are made
 * together, so that the timeline shows one event.
 */
async function cutFrom(quorate: QuorateApi, others: readonly string[]): Promise<void> {
  const from = quorate.nodeId();
  const cuts = others.map((to) => ({ kind: 'cut' as const, from, to }));
  await quorate.faults.set(cuts, quorate.status().run ?? undefined);
}

function hasNoted(event: TraceEvent, node: string | undefined, code: string): boolean {
  return event.type === 'note' && event.node === node && event.code === code;
}

function isRunning(quorate: QuorateApi, run: string | null): boolean {
  return quorate.status().run === run || quorate.groups.list().some((group) => group.run === run);
}

/**
 * Resolves to true once a matching event is in the trace, or to false if the run stops first. Rejects with a
 * `timeout` error if neither happens in time.
 */
async function waitForTraceEvent(
  quorate: QuorateApi,
  run: string | null,
  since: number,
  matches: (event: TraceEvent) => boolean,
): Promise<boolean> {
  for (let attempt = 0; attempt < maxPolls; attempt++) {
    if (!isRunning(quorate, run)) return false;
    if (quorate.trace(since).some(matches)) return true;
    await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
  }
  throw new QuorateError('timeout', 'The scenario timed out. Clear all faults and try again.');
}
