export type { HistoryLine } from './history.js';
export { checkLinearizability } from './linearizability.js';
