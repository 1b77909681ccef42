import { createSimulatedRoom, type SimulatedRoom } from './simulated-room.js';

export const exampleNames = [
  'Ada',
  'Jun',
  '민지 Minji',
  'Tomás',
  'Lea',
  'Oto',
  'Sofía',
  '하준 Hajun',
  'Nele',
  'Iris',
  'Kofi',
  '서연 Seoyeon',
];
const seed = 1;

/**
 * Creates a simulated room in which the tab at `tabIndex` has the given name. If `tabIndex` is null, all tabs
 * get example names.
 */
export function createSimulatedRoomWithNamedTab(
  name: string,
  tabIndex: number | null,
  tabs: number,
  isFast = false,
): SimulatedRoom {
  const tabNames = exampleNames.filter((other) => other !== name);
  if (tabIndex !== null) tabNames.splice(tabIndex, 0, name);
  return createSimulatedRoom(tabs, seed, { names: tabNames, isFast });
}
