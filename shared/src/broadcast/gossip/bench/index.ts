export { type BenchmarkCell, runBenchmarkCell, type BenchmarkRow, toBenchmarkRows } from './table.js';
export { benchOptions, benchNetworkConditions, type BroadcastMetrics, benchSchedule } from './trial.js';
