import { LiveCluster } from '../../cluster/live-cluster.js';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import { RoomSignals } from '../../room/index.js';
import { Stage } from './stage.js';

/**
 * Returns a stage that controls a simulated room from its host's tab and can send requests as any node. Its
 * scripts advance the room's virtual time, so they take no real time and are deterministic.
 */
export function createSimulatedStage(sim: SimulatedRoom): Stage {
  const room = new RoomSignals(sim.host.quorate);
  room.setTraceScope('run');
  room.follow(sim.host.room);
  const cluster = new LiveCluster(room);
  cluster.control.clientOf = (node) => sim.tabs.find(({ id }) => id === node)?.quorate ?? null;
  return new Stage(cluster, { sleep: async (ms) => sim.advance(ms), waitFor: (call) => sim.waitFor(call) });
}
