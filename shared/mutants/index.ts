export { applySourceEdit, SourceEditError } from './edits.js';
export { getMutants, listProtocolsWithMutants } from './lists.js';
export type { BaseMutant, Mutant, SeedResult, SourceEdit } from './mutant.js';
export { roomMutants } from './room.js';
export type { MutantTask } from './simulate-seed.js';
