import { Stage } from '../../src/activities/stage/stage.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { RoomSignals } from '../../src/room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';

/**
 * Returns a `Stage` with which a lesson script controls a simulated room from one of its tabs, in virtual
 * time. It adds a delay of `lagMs` after each of the script's actions, to imitate a busy laptop.
 */
export function createRoomStage(sim: SimulatedRoom, lagMs = 0, tab = sim.host, StageClass = Stage): Stage {
  const room = new RoomSignals(tab.quorate);
  room.setTraceScope('run');
  room.follow(tab.room);
  return new StageClass(new LiveCluster(room), {
    advance: (ms) => sim.advance(ms + lagMs),
    waitFor: (call) => sim.waitFor(call).finally(() => sim.advance(lagMs)),
  });
}
