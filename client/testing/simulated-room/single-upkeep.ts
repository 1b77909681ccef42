import type { Room } from '../../src/room/index.js';
import { startUpkeep } from '../../src/room/upkeep/upkeep.js';

const started = new WeakMap<Room, ReturnType<typeof startUpkeep>>();

/** Starts a room's upkeep at most once, as a page does, although a test may attach several APIs to that room. */
export function startSingleUpkeep(room: Room): ReturnType<typeof startUpkeep> {
  const upkeep = started.get(room) ?? startUpkeep(room);
  started.set(room, upkeep);
  return upkeep;
}
