export { type BroadcastMetrics, benchNetworkConditions, benchOptions, benchSchedule } from './experiment.js';
export { type BenchmarkCaseResult, type BenchmarkRow, runBenchmarkCase, toBenchmarkRows } from './table.js';
