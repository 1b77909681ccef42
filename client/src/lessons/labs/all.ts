import { getOwn } from '@quorate/shared/core';
import { breakPbft } from './break-pbft/lab.js';
import { crashRaft } from './crash-raft/lab.js';
import { getTheMessageThrough } from './get-the-message-through/lab.js';
import type { Lab } from './lab.js';

/** Every lab by its id, in the order of the course. */
export const labs: { readonly [id: string]: Lab } = {
  'get-the-message-through': getTheMessageThrough,
  'crash-raft': crashRaft,
  'break-pbft': breakPbft,
};

export function findLab(id: string | null): Lab | undefined {
  return id === null ? undefined : getOwn(labs, id);
}
