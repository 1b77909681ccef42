import type { Narration } from './narration.js';

/**
 * The initial narration (the summary of a run that the UI displays), before anything has happened. It has its
 * own module so that a page can use it before the narration code has loaded.
 */
export const emptyNarration: Narration = {
  members: new Map(),
  cuts: new Map(),
  cut: [],
  uncommitted: new Map(),
  committed: new Map(),
  proposals: new Map(),
  notes: [],
  leaseReads: new Map(),
  broadcasts: new Map(),
  events: [],
};
