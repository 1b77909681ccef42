export type { FuzzResult } from './outcome.js';
export { fuzzTarget, fuzzTargets } from './targets.js';
