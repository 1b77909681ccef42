import { assert, type NodeId, type ProtocolName } from '../../core/index.js';
import type { CommandCost } from './cost.js';
import { openCostMeasurementCluster, takeMessageAndWriteCounts } from './quiet-cluster.js';
import type { SimulatedScenarioDriver } from './virtual-driver.js';

const commands = 200;
/** Maximum wait for all answers, and the time allowed for follow-up messages, in ms. */
const [answersMs, settleMs] = [200_000, 30];

/**
 * Measures the average cost per command, summed over all nodes, with `concurrency` commands in flight in
 * virtual time. The nodes' clients take turns. Messages sent after the answers are included.
 */
export async function measureCommandCostUnderLoad(
  protocol: ProtocolName,
  nodes: number,
  concurrency: number,
): Promise<Pick<CommandCost, 'messages' | 'bytes' | 'writes'>> {
  const { driver, ids } = await openCostMeasurementCluster(protocol, nodes, 1);
  // A client's first command opens a session.
  await submitCommands(driver, ids, nodes, nodes);
  takeMessageAndWriteCounts(driver);
  await submitCommands(driver, ids, commands, concurrency);
  const { sent, writes } = takeMessageAndWriteCounts(driver);
  return {
    messages: sent.length / commands,
    bytes: sent.reduce((sum, { bytes }) => sum + bytes, 0) / commands,
    writes: writes / commands,
  };
}

async function submitCommands(
  driver: SimulatedScenarioDriver,
  ids: readonly NodeId[],
  count: number,
  concurrency: number,
): Promise<void> {
  let [asked, answered] = [0, 0];
  const ask = (): void => {
    const id = ids[asked % ids.length];
    if (id === undefined || asked === count) return;
    asked += 1;
    driver.request(id, { op: 'put', path: '/x', value: 'one' }, ({ ok }) => {
      assert(ok, 'a cluster without faults executes every command');
      answered += 1;
      ask();
    });
  };
  for (let i = 0; i < concurrency; i += 1) ask();
  await driver.run(driver.nowMs + answersMs, () => answered === count);
  assert(answered === count, 'every command is answered');
  await driver.run(driver.nowMs + settleMs, () => false);
}
