import type { NodeId } from '@quorate/shared/core';
import type { Room, Still } from '../room/index.js';

/** Names a time that a run stood still. */
export function stillKey({ run }: Still): string {
  return `${run.id} ${run.pauses}`;
}

/** Names at home, the same at every tab: first the run's servers, then all others by their ids. */
export function animalsIn(
  room: Room,
  animals: readonly string[],
  servers: readonly NodeId[],
): (node: NodeId) => string {
  const others = room.info().tabs.map(({ id }) => id);
  const all = [...new Set([...servers, ...others.sort()])];
  return (node) => {
    const at = all.indexOf(node);
    const round = Math.floor(at / animals.length);
    return `${animals[at % animals.length]}${round === 0 ? '' : ` ${round + 1}`}`;
  };
}
