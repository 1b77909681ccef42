import type { QuorateApi } from '../../api/types.js';
import { type Cost, costOf } from '../model/costs.js';

export const countedCommands = 10;
/** The pause between two measured commands, in cluster ms, so that they do not overlap. */
const restMs = 20;
/** How long to wait for all nodes' traces to arrive, in real-time ms. */
const toldMs = 1_500;

/** Why a cost measurement failed: the traces were `incomplete`, or other clients' entries `disturbed` it. */
export type Uncounted = 'incomplete' | 'disturbed';

/**
 * Submits several commands one after another and computes the cost of one from the nodes' traces.
 * `isViaFollower` means that another node is the leader.
 */
export async function countCost(
  quorate: QuorateApi,
  isElsewhere: boolean,
  onDone: (count: number) => void,
): Promise<Cost | Uncounted> {
  const { run, pace } = quorate.status();
  /** Submits one command and resolves to its log index. */
  const put = async (): Promise<number> => {
    const result = await quorate.submit({ op: 'put', path: '/cost', value: 'one' });
    await passed(restMs / pace);
    return 'index' in result ? result.index : 0;
  };
  // Do not measure the first command, because it may open a session.
  const before = await put();
  const { traced } = quorate.status();
  for (let count = 1; count <= countedCommands; count += 1) {
    if ((await put()) !== before + count) return 'disturbed';
    onDone(count);
  }
  await passed(toldMs);
  const events = quorate.trace(traced).filter((event) => event.run === run);
  return costOf(events, countedCommands, quorate.nodeId(), isElsewhere) ?? 'incomplete';
}

function passed(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
