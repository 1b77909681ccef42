import { getOwn } from '@quorate/shared/core';
import type { Lab } from './lab.js';

/** Every lab by its id, in the order of the course. */
export const labs: { readonly [id: string]: Lab } = {};

export function findLab(id: string | null): Lab | undefined {
  return id === null ? undefined : getOwn(labs, id);
}
