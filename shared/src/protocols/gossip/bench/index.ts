export { benchNetworkConditions, benchSchedule } from './experiment.js';
export { type BenchmarkCaseResult, type BenchmarkRow, runBenchmarkCase, toBenchmarkRows } from './table.js';
