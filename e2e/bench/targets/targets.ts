import { formatResults, readResults, saveResults } from '@quorate/simulator/cli/output.js';
import { startServer } from '../../support/server.js';
import { getItemOrThrow } from '../../support/tabs.js';
import { measureLesson, measureSubmissions } from '../class/classroom.js';
import { measureProjectorFrameRate, measureTaps } from '../class/slow-devices.js';
import type { TargetGroup, TargetOptions } from '../options.js';
import { comparePbftWithBaseline, compareWithOtherSystems } from '../peers/peers.js';
import { type BenchReport, log } from '../report-parts.js';
import { measureChoices } from './choices.js';
import { measureIdleCpu } from './idle-cpu.js';
import { collectRuns, type TargetSample, tabulateTargets } from './samples.js';

type Measure = (url: string, options: TargetOptions) => Promise<readonly TargetSample[]>;

const groups: { readonly [group in TargetGroup]: Measure } = {
  peers: async (_url, { size }) => {
    const { bare, pairs } = await compareWithOtherSystems(5, size);
    const { ours: raft, peer: etcd } = getItemOrThrow(pairs, 0);
    const { ours: zab, peer: zookeeper } = getItemOrThrow(pairs, 1);
    return [
      {
        name: 'Raft writes per second / etcd',
        value: raft.perSecond,
        reference: etcd.perSecond,
        atLeast: 1.5,
      },
      {
        name: 'ZAB writes per second / ZooKeeper',
        value: zab.perSecond,
        reference: zookeeper.perSecond,
        atLeast: 1,
      },
      {
        name: 'Raft median latency / bare loop (ms)',
        value: raft.latency.p50,
        reference: bare.latency.p50,
        atMost: 1.25,
      },
      {
        name: 'Raft 95th percentile / bare loop (ms)',
        value: raft.latency.p95,
        reference: bare.latency.p95,
        atMost: 2,
      },
    ];
  },
  pbft: async (url, { size }) => {
    const { pbftMs, bareMs } = await comparePbftWithBaseline(url, size);
    return [
      {
        name: 'PBFT median latency / three-phase bare loop (ms)',
        value: pbftMs,
        reference: bareMs,
        atMost: 1.5,
      },
    ];
  },
  idle: async (url, { size }) => {
    const { voterMs, bareMs } = await measureIdleCpu(url, size.costMs);
    return [
      {
        name: 'CPU of a hidden idle voter / bare heartbeats (ms per second)',
        value: voterMs,
        reference: bareMs,
        atMost: 1.5,
      },
    ];
  },
  submit: async (url) => {
    const { allMs, aloneMs } = await measureSubmissions(url, 30);
    return [{ name: '30 tabs submit at once / one tab (ms)', value: allMs, reference: aloneMs, atMost: 2 }];
  },
  phone: async (url) => {
    const value = Math.max(...(await measureTaps(url)));
    return [{ name: 'Slowest tap on a throttled phone / 100 ms', value, reference: 100, atMost: 1 }];
  },
  projector: async (url) => {
    const value = await measureProjectorFrameRate(url);
    return [{ name: 'Frames per second of a throttled projector / 60', value, reference: 60, atLeast: 1 }];
  },
  choice: async (url) => {
    const { choices, drags } = await measureChoices(url);
    return [
      {
        name: 'Slowest start of a choice in a lesson / 300 ms',
        value: Math.max(...choices),
        reference: 300,
        atMost: 1,
      },
      {
        name: 'Slowest response to a dragged slider / 100 ms',
        value: Math.max(...drags),
        reference: 100,
        atMost: 1,
      },
    ];
  },
  lesson: async (url, { tabs }) => {
    // This throws unless every tab completes the lesson.
    const { lessonMs, pollMs } = await measureLesson(url, tabs);
    log(`the lesson took ${Math.round(lessonMs)} ms, and its poll ${Math.round(pollMs)} ms`);
    return [
      { name: 'Real tabs that complete a lesson with a poll / 60', value: tabs, reference: 60, atLeast: 1 },
    ];
  },
};

/** Measures each performance target and its reference alternately, and reports the median ratios. */
export async function benchmarkTargets(options: TargetOptions): Promise<BenchReport> {
  const { only, runs } = options;
  const server = await startServer();
  const samples: TargetSample[] = [];
  const keep = (measured: readonly TargetSample[]): void => {
    for (const { name, value, reference } of measured)
      log(`${name}: ${value.toFixed(1)} / ${reference.toFixed(1)}`);
    samples.push(...measured);
    if (!options.save) return;
    // Rows that were not measured keep their saved results.
    const rows = [...(readResults()['targets'] ?? []), ...tabulateTargets(samples, options.size.name)];
    saveResults({ targets: [...new Map(rows.map((row) => [row[0], row])).values()] });
  };
  const incomplete: TargetGroup[] = [];
  try {
    for (const group of only)
      if (!(await collectRuns(group, runs, () => groups[group](server.url, options), keep)))
        incomplete.push(group);
  } finally {
    await server.stop();
  }
  const text = formatResults(tabulateTargets(samples, options.size.name));
  if (incomplete.length > 0)
    throw new Error(`Repeat with --only ${incomplete.join(' ')}. The results so far:\n${text}`);
  return { text, json: JSON.stringify(samples, null, 2) };
}
