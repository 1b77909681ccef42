import { assert, type NodeId } from '@quorate/protocols/core';
import type { ProtocolName } from '@quorate/protocols/manifest';
import { protocols } from '@quorate/runtime/registry';
import type { CommandCost } from './cost.js';
import { openCostMeasurementCluster, takeMessageAndWriteCounts } from './quiet-cluster.js';
import type { ScriptedCluster } from './scripted-cluster.js';

const commands = 200;
/** Maximum wait for all answers, and the time allowed for follow-up messages, in ms. */
const [answersMs, settleMs] = [200_000, 30];

/**
 * Measures the average cost per command, summed over all nodes, with `concurrency` commands in flight in
 * virtual time. The nodes' clients take turns. Messages sent after the answers are included.
 */
export function measureCommandCostUnderLoad(
  protocol: ProtocolName,
  nodes: number,
  concurrency: number,
): Pick<CommandCost, 'messages' | 'bytes' | 'writes'> {
  const { cluster, ids } = openCostMeasurementCluster(
    protocol,
    nodes,
    1,
    protocols[protocol].cost?.batchingOptions,
  );
  // Leave out each client's first command, for which it may have to find the leader.
  submitCommands(cluster, ids, nodes, nodes);
  takeMessageAndWriteCounts(cluster);
  submitCommands(cluster, ids, commands, concurrency);
  const { sent, writes } = takeMessageAndWriteCounts(cluster);
  return {
    messages: sent.length / commands,
    bytes: sent.reduce((sum, { bytes }) => sum + bytes, 0) / commands,
    writes: writes / commands,
  };
}

function submitCommands(
  cluster: ScriptedCluster,
  ids: readonly NodeId[],
  count: number,
  concurrency: number,
): void {
  let [asked, answered] = [0, 0];
  const ask = (): void => {
    const id = ids[asked % ids.length];
    if (id === undefined || asked === count) return;
    asked += 1;
    cluster.request(id, { op: 'put', path: '/x', value: 'one' }, ({ ok }) => {
      assert(ok, 'a cluster without faults executes every command');
      answered += 1;
      ask();
    });
  };
  for (let i = 0; i < concurrency; i += 1) ask();
  cluster.run(cluster.nowMs + answersMs, () => answered === count);
  assert(answered === count, 'every command is answered');
  cluster.run(cluster.nowMs + settleMs);
}
