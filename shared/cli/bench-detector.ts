#!/usr/bin/env node
import { failureDetector, parseDetectorOptions } from '../src/detector/index.js';
import {
  type DetectorUnderTest,
  fixedTimeoutDetector,
  type MeasurementConditions,
  measureFailureDetectionTimes,
  measureFalseSuspicions,
  type TabFailure,
} from '../src/simulator/index.js';
import { parseBenchArguments } from './bench-detector-options.js';
import { type DetectionTimes, type DetectorBenchRow, formatDetectorTable } from './bench-detector-table.js';

const { seeds, hours, json } = parseBenchArguments(process.argv.slice(2));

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
const crowdSeeds = 3;
const crowdHours = 0.02;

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
  count = seeds,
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
function matchingTimeout(condition: MeasurementConditions, wantedMs: number): number {
  let timeoutMs = wantedMs + heartbeatMs / 2;
  for (let i = 0; i < 2; i++) {
    timeoutMs += wantedMs - mean(measureFailures(fixed(timeoutMs), condition, 'killed').suspectedMs);
  }
  return timeoutMs;
}

function quiet(
  contender: DetectorUnderTest,
  condition: MeasurementConditions,
): Pick<DetectorBenchRow, 'falsePerHour' | 'framesPerSecond'> {
  // Every node monitors every other, so the work grows quadratically.
  const runs = Math.max(1, Math.round(hours * (localNetwork.nodes / condition.nodes) ** 2));
  const all = Array.from({ length: runs }, (_, i) => measureFalseSuspicions(contender, condition, 1, i + 1));
  return {
    falsePerHour: mean(all.map(({ falseSuspicions }) => falseSuspicions)),
    framesPerSecond: mean(all.map(({ framesPerSecond }) => framesPerSecond)),
  };
}

function figures(
  condition: MeasurementConditions,
  contender: DetectorUnderTest,
  count = seeds,
): Omit<DetectorBenchRow, Named> {
  return {
    closed: measureFailures(contender, condition, 'closed', count),
    killed: measureFailures(contender, condition, 'killed', count),
    frozen: measureFailures(contender, condition, 'frozen', count),
    ...(condition === largeCluster ? measureLargeClusterTraffic(contender) : quiet(contender, condition)),
  };
}

/**
 * Measures the failure detector's network traffic in a large cluster. False suspicions are not measured,
 * because the run is too short to estimate them.
 */
function measureLargeClusterTraffic(
  contender: DetectorUnderTest,
): Pick<DetectorBenchRow, 'falsePerHour' | 'framesPerSecond'> {
  const { framesPerSecond } = measureFalseSuspicions(contender, largeCluster, crowdHours, 1);
  return { falsePerHour: null, framesPerSecond };
}

type Named = 'condition' | 'detector';
const rows: DetectorBenchRow[] = [];
for (const [name, condition] of conditions) {
  process.stderr.write(`${name}\n`);
  const phi = figures(condition, ours);
  const timeoutMs = matchingTimeout(condition, mean(phi.killed.suspectedMs));
  rows.push({ condition: name, detector: 'phi and gossip', ...phi });
  const simple = figures(condition, fixed(timeoutMs));
  rows.push({ condition: name, detector: `fixed, ${Math.round(timeoutMs)} ms`, ...simple });
}
process.stderr.write('100 tabs\n');
rows.push({ condition: '100 tabs', detector: 'phi and gossip', ...figures(largeCluster, ours, crowdSeeds) });
console.log(json ? JSON.stringify(rows) : formatDetectorTable(rows));
