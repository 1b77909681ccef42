import type { TraceEvent } from '@quorate/shared/trace';
import { QuorateError } from '../../api/error.js';
import type { QuorateApi } from '../../api/types.js';

/** So often it is looked whether the message has come anywhere, and at most so many times. Real ms. */
const lookEveryMs = 100;
const looksMax = 600;

/**
 * This tab's node broadcasts `said`, and crashes when only the first half of the others has got it: the links to the rest
 * are cut meanwhile. Rejects as the calls do; the cuts are taken back in any case.
 */
export async function halfWay(quorate: QuorateApi, others: readonly string[], said: string): Promise<void> {
  const self = quorate.nodeId();
  const { traced, run } = quorate.status();
  try {
    // Nothing comes to anything in a lab that stands still.
    await quorate.resume(run ?? undefined);
    await cutFrom(quorate, others.slice(Math.ceil(others.length / 2)));
    await quorate.broadcast(said);
    const isDelivered = await happens(
      quorate,
      run,
      traced,
      (event) => event.type === 'delivery' && event.origin === self && others.includes(event.node),
    );
    if (isDelivered) await quorate.crash();
  } finally {
    if (isRunning(quorate, run)) await quorate.faults.clear(run ?? undefined);
  }
}

/** At this pace there is time to crash a node before the next message reaches it. */
const slowPace = 1 / 20;

/**
 * Under Paxos this tab's node proposes `value`, and crashes when a single other voter has accepted it. Those who had promised crash, too, so that just
 * as many are left as it takes: an odd number of voters, five at least, can spare them.
 */
export async function proposeHalfWay(
  quorate: QuorateApi,
  others: readonly string[],
  value: string,
): Promise<void> {
  const self = quorate.nodeId();
  const { traced, run, pace } = quorate.status();
  const promising = Math.floor((others.length + 1) / 2);
  const [acceptor, ...spared] = others.slice(0, promising);
  try {
    await quorate.resume(run ?? undefined);
    if (pace > slowPace) await quorate.pace.set(slowPace, run ?? undefined);
    await cutFrom(quorate, others.slice(promising));
    // It is never answered: its node crashes.
    quorate.propose(value).catch(() => undefined);
    if (!(await happens(quorate, run, traced, (event) => hasNoted(event, self, 'value-free')))) return;
    for (const node of spared) await quorate.crash(node);
    if (!(await happens(quorate, run, traced, (event) => hasNoted(event, acceptor, 'accepted')))) return;
    await quorate.crash();
    await quorate.pause(run ?? undefined, 'question');
  } finally {
    if (isRunning(quorate, run)) await quorate.faults.clear(run ?? undefined);
  }
}

/** Cuts this tab's links to these, all at once: it is one moment of the story. Other faults end. */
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

/** Resolves to true once a matching event is in the trace, or to false if the run stops first. Rejects with `timeout`. */
async function happens(
  quorate: QuorateApi,
  run: string | null,
  since: number,
  isIt: (event: TraceEvent) => boolean,
): Promise<boolean> {
  for (let look = 0; look < looksMax; look++) {
    if (!isRunning(quorate, run)) return false;
    if (quorate.trace(since).some(isIt)) return true;
    await new Promise((resolve) => setTimeout(resolve, lookEveryMs));
  }
  throw new QuorateError('timeout', 'It did not come to that in time. Press "Repair all", and try again.');
}
