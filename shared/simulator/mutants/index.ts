export { applySourceEdit, SourceEditError } from './edits.js';
export { listMutants } from './lists.js';
export type { BaseMutant, ListedMutant, SeedResult, SourceEdit } from './mutant.js';
export type { MutantTask } from './simulate-seed.js';
