export { checkLinearizability } from './linearizability.js';
export type { HistoryLine } from './operations.js';
