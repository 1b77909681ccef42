export type { FuzzResult } from './outcome.js';
export { fuzzTargetNames, runFuzzTarget } from './targets.js';
