import { assert, type NodeId } from '../../core/index.js';
import type { Cost } from './cost.js';
import { openQuietCluster, takeCounts } from './quiet-cluster.js';
import type { VirtualStage } from './virtual-stage.js';

const commands = 200;
/** Maximum wait for all answers, and the time allowed for follow-up messages, in ms. */
const [answersMs, restMs] = [200_000, 30];

/**
 * Measures the average cost per command, summed over all nodes, with `concurrency` commands in flight in
 * virtual time. The nodes' clients take turns. Messages sent after the answers are included.
 */
export async function measureLoad(
  protocol: string,
  nodes: number,
  atOnce: number,
): Promise<Pick<Cost, 'messages' | 'bytes' | 'writes'>> {
  const { stage, ids } = await openQuietCluster(protocol, nodes, 1);
  // A client's first command opens a session.
  await play(stage, ids, nodes, nodes);
  takeCounts(stage);
  await play(stage, ids, commands, atOnce);
  const { sent, writes } = takeCounts(stage);
  return {
    messages: sent.length / commands,
    bytes: sent.reduce((sum, { bytes }) => sum + bytes, 0) / commands,
    writes: writes / commands,
  };
}

async function play(
  stage: VirtualStage,
  ids: readonly NodeId[],
  count: number,
  atOnce: number,
): Promise<void> {
  let [asked, answered] = [0, 0];
  const ask = (): void => {
    const id = ids[asked % ids.length];
    if (id === undefined || asked === count) return;
    asked += 1;
    stage.request(id, { op: 'put', path: '/x', value: 'one' }, ({ ok }) => {
      assert(ok, 'a cluster without faults executes every command');
      answered += 1;
      ask();
    });
  };
  for (let i = 0; i < atOnce; i += 1) ask();
  await stage.run(stage.nowMs + answersMs, () => answered === count);
  assert(answered === count, 'every command is answered');
  await stage.run(stage.nowMs + restMs, () => false);
}
