export { findMutants, listProtocolsWithMutants } from './lists.js';
export type { Mutant, MutantList } from './mutant.js';
export type { MutantResult } from './run-mutant.js';
export { simulationStepsPerSeed } from './run-mutant.js';
export { runMutantOnThread } from './run-on-thread.js';
