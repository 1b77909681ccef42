export * from './events.js';
export * from './kinds.js';
export { maxTracedServers, type TraceLimits, unlimitedTraceLimits } from './limits.js';
export * from './quiet.js';
export * from './recorder.js';
export * from './schema.js';
export {
  addNodeWeight,
  findFloodSurplus,
  getTraceEventWeight,
  sumTraceEventWeights,
  takeFromSurplus,
} from './weight.js';
