#!/usr/bin/env node
import { detector, parseDetectorOptions } from '../src/detector/index.js';
import {
  type Condition,
  type Contender,
  type Ending,
  fixedTimeout,
  measureEnding,
  measureQuiet,
} from '../src/sim/index.js';
import { parseBenchArguments } from './bench-detector-options.js';
import { type DetectorFigures, detectorTable, type Times } from './bench-detector-table.js';

const { seeds, hours, json } = parseBenchArguments(process.argv.slice(2));

const heartbeatMs = 500;
const ours: Contender = { process: detector, options: parseDetectorOptions({ heartbeatMs }) };
/** A local network without loss. */
const calm: Condition = {
  nodes: 5,
  lossChance: 0,
  delayMaxMs: 20,
  straggleChance: 0,
  hidden: 0,
  throttled: 0,
};
const conditions: readonly (readonly [name: string, condition: Condition])[] = [
  ['5 tabs', calm],
  ['12 tabs', { ...calm, nodes: 12 }],
  ['5 tabs, 20 % loss', { ...calm, lossChance: 0.2 }],
  ['5 tabs, slow links', { ...calm, delayMaxMs: 300, straggleChance: 0.05 }],
  ['5 tabs, 2 of them hidden', { ...calm, hidden: 2 }],
  ['5 tabs, 2 of them throttled', { ...calm, throttled: 2 }],
  ['5 tabs, 2 of them throttled, 20 % loss', { ...calm, throttled: 2, lossChance: 0.2 }],
];

/** A hundred tabs. This condition is slow to simulate, so it gets few runs. */
const crowd: Condition = { ...calm, nodes: 100 };
const crowdSeeds = 3;
const crowdHours = 0.02;

function fixed(timeoutMs: number): Contender {
  return { process: fixedTimeout, options: { heartbeatMs, timeoutMs: Math.max(1, Math.round(timeoutMs)) } };
}

/** Collects the detection times of all nodes over all seeds. */
function endings(contender: Contender, condition: Condition, ending: Ending, count = seeds): Times {
  const noticed = Array.from({ length: count }, (_, i) => measureEnding(contender, condition, ending, i + 1));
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
 * Finds, in two iterations, the fixed timeout whose mean detection time for a killed tab equals `wantedMs`.
 */
function sameTimeout(condition: Condition, wantedMs: number): number {
  let timeoutMs = wantedMs + heartbeatMs / 2;
  for (let i = 0; i < 2; i++) {
    timeoutMs += wantedMs - mean(endings(fixed(timeoutMs), condition, 'killed').suspectedMs);
  }
  return timeoutMs;
}

function quiet(
  contender: Contender,
  condition: Condition,
): Pick<DetectorFigures, 'falsePerHour' | 'framesPerSecond'> {
  // Every node monitors every other, so the work grows quadratically.
  const runs = Math.max(1, Math.round(hours * (calm.nodes / condition.nodes) ** 2));
  const all = Array.from({ length: runs }, (_, i) => measureQuiet(contender, condition, 1, i + 1));
  return {
    falsePerHour: mean(all.map(({ falseSuspicions }) => falseSuspicions)),
    framesPerSecond: mean(all.map(({ framesPerSecond }) => framesPerSecond)),
  };
}

function figures(condition: Condition, contender: Contender, count = seeds): Omit<DetectorFigures, Named> {
  return {
    closed: endings(contender, condition, 'closed', count),
    killed: endings(contender, condition, 'killed', count),
    frozen: endings(contender, condition, 'frozen', count),
    ...(condition === crowd ? quietCrowd(contender) : quiet(contender, condition)),
  };
}

/** Measures only the traffic, because the run is too short to estimate false suspicions. */
function quietCrowd(contender: Contender): Pick<DetectorFigures, 'falsePerHour' | 'framesPerSecond'> {
  const { framesPerSecond } = measureQuiet(contender, crowd, crowdHours, 1);
  return { falsePerHour: null, framesPerSecond };
}

type Named = 'condition' | 'detector';
const rows: DetectorFigures[] = [];
for (const [name, condition] of conditions) {
  process.stderr.write(`${name}\n`);
  const phi = figures(condition, ours);
  const timeoutMs = sameTimeout(condition, mean(phi.killed.suspectedMs));
  rows.push({ condition: name, detector: 'phi and gossip', ...phi });
  const simple = figures(condition, fixed(timeoutMs));
  rows.push({ condition: name, detector: `fixed, ${Math.round(timeoutMs)} ms`, ...simple });
}
process.stderr.write('100 tabs\n');
rows.push({ condition: '100 tabs', detector: 'phi and gossip', ...figures(crowd, ours, crowdSeeds) });
console.log(json ? JSON.stringify(rows) : detectorTable(rows));
