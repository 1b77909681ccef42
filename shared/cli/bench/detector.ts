import { Command } from 'commander';
import { failureDetector, parseDetectorOptions } from '../../src/detector/index.js';
import {
  type DetectorUnderTest,
  fixedTimeoutDetector,
  type MeasurementConditions,
  measureFailureDetectionTimes,
  measureFalseSuspicions,
  type TabFailure,
} from '../../src/simulator/index.js';
import { createIntegerOptionParser } from '../arguments.js';
import { type DetectionTimes, type DetectorBenchRow, formatDetectorTable } from './detector-table.js';

type Options = { readonly seeds: number; readonly hours: number; readonly json: boolean };

const heartbeatMs = 500;
const ours: DetectorUnderTest = { process: failureDetector, options: parseDetectorOptions({ heartbeatMs }) };
/** A local network without loss. */
const localNetwork: MeasurementConditions = {
  nodes: 5,
  lossChance: 0,
  delayMaxMs: 20,
  straggleChance: 0,
  hidden: 0,
  throttled: 0,
};
const conditions: readonly (readonly [name: string, condition: MeasurementConditions])[] = [
  ['5 tabs', localNetwork],
  ['12 tabs', { ...localNetwork, nodes: 12 }],
  ['5 tabs, 20 % loss', { ...localNetwork, lossChance: 0.2 }],
  ['5 tabs, slow links', { ...localNetwork, delayMaxMs: 300, straggleChance: 0.05 }],
  ['5 tabs, 2 of them hidden', { ...localNetwork, hidden: 2 }],
  ['5 tabs, 2 of them throttled', { ...localNetwork, throttled: 2 }],
  ['5 tabs, 2 of them throttled, 20 % loss', { ...localNetwork, throttled: 2, lossChance: 0.2 }],
];

/** Benchmark conditions for a cluster of a hundred nodes. It is slow to simulate, so it gets few runs. */
const largeCluster: MeasurementConditions = { ...localNetwork, nodes: 100 };
const largeClusterSeeds = 3;
const largeClusterHours = 0.02;

function fixed(timeoutMs: number): DetectorUnderTest {
  return {
    process: fixedTimeoutDetector,
    options: { heartbeatMs, timeoutMs: Math.max(1, Math.round(timeoutMs)) },
  };
}

/** Collects the detection times of all nodes over all seeds. */
function measureFailures(
  contender: DetectorUnderTest,
  condition: MeasurementConditions,
  ending: TabFailure,
  count: number,
): DetectionTimes {
  const noticed = Array.from({ length: count }, (_, i) =>
    measureFailureDetectionTimes(contender, condition, ending, i + 1),
  );
  return {
    suspectedMs: noticed.flatMap(({ suspectedMs }) => suspectedMs),
    trustedMs: noticed.flatMap(({ trustedMs }) => trustedMs),
    accusations: noticed.reduce((sum, { accusations }) => sum + accusations, 0) / count,
  };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

/**
 * Estimates the timeout at which a fixed-timeout failure detector takes `wantedMs`, on average, to detect a
 * killed tab.
 */
function matchingTimeout(condition: MeasurementConditions, wantedMs: number, seeds: number): number {
  let timeoutMs = wantedMs + heartbeatMs / 2;
  for (let i = 0; i < 2; i++) {
    timeoutMs += wantedMs - mean(measureFailures(fixed(timeoutMs), condition, 'killed', seeds).suspectedMs);
  }
  return timeoutMs;
}

function measureWithoutFailures(
  contender: DetectorUnderTest,
  condition: MeasurementConditions,
  hours: number,
): Pick<DetectorBenchRow, 'falsePerHour' | 'framesPerSecond'> {
  // Every node monitors every other, so the work grows quadratically.
  const runs = Math.max(1, Math.round(hours * (localNetwork.nodes / condition.nodes) ** 2));
  const all = Array.from({ length: runs }, (_, i) => measureFalseSuspicions(contender, condition, 1, i + 1));
  return {
    falsePerHour: mean(all.map(({ falseSuspicions }) => falseSuspicions)),
    framesPerSecond: mean(all.map(({ framesPerSecond }) => framesPerSecond)),
  };
}

function measure(
  condition: MeasurementConditions,
  contender: DetectorUnderTest,
  { seeds, hours }: Options,
): Omit<DetectorBenchRow, 'condition' | 'detector'> {
  return {
    closed: measureFailures(contender, condition, 'closed', seeds),
    killed: measureFailures(contender, condition, 'killed', seeds),
    frozen: measureFailures(contender, condition, 'frozen', seeds),
    ...(condition === largeCluster
      ? measureLargeClusterTraffic(contender)
      : measureWithoutFailures(contender, condition, hours)),
  };
}

/**
 * Measures the failure detector's network traffic in a large cluster. False suspicions are not measured,
 * because the run is too short to estimate them.
 */
function measureLargeClusterTraffic(
  contender: DetectorUnderTest,
): Pick<DetectorBenchRow, 'falsePerHour' | 'framesPerSecond'> {
  const { framesPerSecond } = measureFalseSuspicions(contender, largeCluster, largeClusterHours, 1);
  return { falsePerHour: null, framesPerSecond };
}

function runBenchmark(options: Options): void {
  const rows: DetectorBenchRow[] = [];
  for (const [name, condition] of conditions) {
    console.error(name);
    const phi = measure(condition, ours, options);
    const timeoutMs = matchingTimeout(condition, mean(phi.killed.suspectedMs), options.seeds);
    rows.push({ condition: name, detector: 'phi and gossip', ...phi });
    const baseline = measure(condition, fixed(timeoutMs), options);
    rows.push({ condition: name, detector: `fixed, ${Math.round(timeoutMs)} ms`, ...baseline });
  }
  console.error('100 tabs');
  const large = measure(largeCluster, ours, { ...options, seeds: largeClusterSeeds });
  rows.push({ condition: '100 tabs', detector: 'phi and gossip', ...large });
  console.log(options.json ? JSON.stringify(rows) : formatDetectorTable(rows));
}

export const detectorCommand = new Command('detector')
  .summary('measure the speed and accuracy of the failure detector')
  .description(
    'Measures the failure detector in virtual time: how long nodes take to detect a closed, killed or frozen tab, ' +
      'and how often they suspect a running one. The baseline is a fixed timeout that detects a killed tab equally fast.',
  )
  .option('--seeds <n>', 'number of failures of each kind', createIntegerOptionParser(1, 10_000), 30)
  .option(
    '--hours <n>',
    'hours of virtual time without failures, one seed per hour',
    createIntegerOptionParser(1, 1_000),
    3,
  )
  .option('--json', 'print the results as JSON', false)
  .action(runBenchmark);
