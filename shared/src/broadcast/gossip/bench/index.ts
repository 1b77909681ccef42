export { type BroadcastMetrics, benchNetworkConditions, benchOptions, benchSchedule } from './experiment.js';
export { type BenchmarkCell, type BenchmarkRow, runBenchmarkCell, toBenchmarkRows } from './table.js';
