import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { Stage } from '../../src/lessons/stage/stage.js';
import { RoomSignals } from '../../src/room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';

/**
 * Returns a stage that controls a simulated room from its host's tab, in virtual time. After each of the
 * script's steps, `lagMs` passes, as on a busy laptop.
 */
export function createRoomStage(sim: SimulatedRoom, lagMs = 0): Stage {
  const room = new RoomSignals(sim.host.quorate);
  room.setTraceScope('run');
  room.follow(sim.host.room);
  return new Stage(new LiveCluster(room), {
    advance: (ms) => sim.advance(ms + lagMs),
    waitFor: (call) => sim.waitFor(call).finally(() => sim.advance(lagMs)),
  });
}
