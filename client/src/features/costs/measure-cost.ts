import type { ClientApi } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import { type CommandCost, measureCommandCost } from './command-cost.js';

export const measuredCommandCount = 10;
/** The pause between two measured commands, in cluster ms, so that they do not overlap. */
const gapMs = 20;
/** How long to wait for all nodes' traces to arrive, in real-time ms. */
const traceDelayMs = 1_500;

/**
 * Why measuring the cost of a command failed: `incomplete` if trace events were missing, or `disturbed` if
 * other clients wrote to the log meanwhile.
 */
export type MeasurementFailure = 'incomplete' | 'disturbed';

/**
 * Measures the cost of one command by submitting several in sequence and analysing the nodes' traces. Set
 * `isViaFollower` if this tab's node is not the leader.
 */
export async function measureCommandCostInCluster(
  cluster: Pick<Cluster, 'trace'>,
  node: string,
  client: ClientApi,
  isViaFollower: boolean,
  onDone: (count: number) => void,
): Promise<CommandCost | MeasurementFailure> {
  const { run, speed } = client.status();
  /** Submits one command and resolves to its log index. */
  const put = async (): Promise<number> => {
    const result = await client.submit({ op: 'put', path: '/cost', value: 'one' });
    await sleep(gapMs / speed);
    return 'index' in result ? result.index : 0;
  };
  // Do not measure the first command, because it may open a session.
  const before = await put();
  const { traceCursor } = client.status();
  for (let count = 1; count <= measuredCommandCount; count += 1) {
    if ((await put()) !== before + count) return 'disturbed';
    onDone(count);
  }
  await sleep(traceDelayMs);
  const events = cluster.trace(traceCursor).filter((event) => event.run === run);
  return measureCommandCost(events, measuredCommandCount, node, isViaFollower) ?? 'incomplete';
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
