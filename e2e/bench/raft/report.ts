import type { MachineInfo } from '../browser.js';
import type { RaftOptions } from '../options.js';
import {
  formatMachine,
  formatMs,
  formatRate,
  formatReportRows,
  type ReportRow,
  type StorageSetup,
  storageSetupLabels,
} from '../report-parts.js';
import type { SampleSummary } from '../statistics.js';

export type StorageSetupResult = {
  readonly origin: StorageSetup;
  readonly meshMs: readonly number[];
  /**
   * Latency in milliseconds of sequential puts from the leader's tab, and the number of elections during the
   * measurement.
   */
  readonly leader: SampleSummary & { readonly elections: number };
  readonly follower: SampleSummary & { readonly elections: number };
  readonly leaderPerSecond: number;
  readonly followerPerSecond: number;
};

export type RaftResult = {
  readonly machine: MachineInfo;
  readonly tabs: number;
  readonly size: string;
  readonly raw: {
    readonly roundTripMs: SampleSummary;
    readonly workerRoundTripMs: SampleSummary;
    readonly quorumMs: SampleSummary;
    readonly flushMs: SampleSummary;
    readonly valuesPerSecond: number;
  };
  readonly origins: readonly StorageSetupResult[];
  readonly failoverMs: { readonly closed: SampleSummary; readonly killed: SampleSummary };
};

/** Performance targets from the project's requirements. */
export const raftTargets = {
  commitRatio: { opfs: 1.7, indexeddb: 3.5 },
  commitsPerSecond: 8_000,
  failoverMs: 500,
} as const;

/** Builds the report's rows, each with a result and its target. */
export function buildReportRows({ raw, origins, failoverMs }: RaftResult): readonly ReportRow[] {
  return [
    summaryRow('raw round trip, page to page', raw.roundTripMs),
    summaryRow('raw round trip, worker to worker', raw.workerRoundTripMs),
    summaryRow('raw quorum round trip, no disk', raw.quorumMs),
    summaryRow('raw write and flush, OPFS', raw.flushMs),
    { ...emptyRow('raw values per second'), figure: formatRate(raw.valuesPerSecond) },
    ...origins.flatMap((figures) => buildOriginRows(figures, raw.quorumMs.p50)),
    failoverLine('failover, leader closed', failoverMs.closed),
    failoverLine('failover, leader killed', failoverMs.killed),
  ];
}

function buildOriginRows(figures: StorageSetupResult, quorumMs: number): readonly ReportRow[] {
  const { origin, leader, follower } = figures;
  const target = raftTargets.commitRatio[origin];
  const ratio = leader.p50 / quorumMs;
  const where = storageSetupLabels[origin];
  return [
    {
      ...summaryRow(`commit from the leader's tab, ${where}`, leader),
      ratio: `${ratio.toFixed(2)} x quorum`,
      target: `<= ${target} x (${formatMs(target * quorumMs)})`,
      met: ratio <= target,
    },
    {
      ...summaryRow(`commit from another tab, ${where}`, follower),
      ratio: `${(follower.p50 / quorumMs).toFixed(2)} x quorum`,
    },
    {
      ...emptyRow(`commits per second, 256 in flight at the leader's tab, ${where}`),
      figure: formatRate(figures.leaderPerSecond),
      target: `>= ${formatRate(raftTargets.commitsPerSecond)}`,
      met: figures.leaderPerSecond >= raftTargets.commitsPerSecond,
    },
    {
      ...emptyRow(`commits per second, 256 in flight at another tab, ${where}`),
      figure: formatRate(figures.followerPerSecond),
    },
    {
      ...emptyRow(`mesh, from the first tab opened to all links up, ${where}`),
      figure: figures.meshMs.map((ms) => `${(ms / 1_000).toFixed(1)} s`).join(', '),
    },
  ];
}

function failoverLine(name: string, summary: SampleSummary): ReportRow {
  return {
    ...emptyRow(name),
    figure: formatMs(summary.p50),
    details: `worst ${formatMs(summary.max)} of ${summary.count}`,
    target: `< ${formatMs(raftTargets.failoverMs)}`,
    met: summary.p50 < raftTargets.failoverMs,
  };
}

function summaryRow(name: string, summary: SampleSummary): ReportRow {
  const { p50, p95, p99, count } = summary;
  const details = `p95 ${formatMs(p95)}, p99 ${formatMs(p99)}, n ${count}`;
  return { ...emptyRow(name), figure: formatMs(p50), details };
}

function emptyRow(name: string): ReportRow {
  return { name, figure: '', details: '', ratio: '', target: '', met: null };
}

/** Formats the whole report as plain text. Durations are medians. */
export function formatRaftReport(figures: RaftResult): string {
  const { machine, tabs, size, origins } = figures;
  const elections = origins.reduce(
    (sum, { leader, follower }) => sum + leader.elections + follower.elections,
    0,
  );
  const head = [
    `Raft on ${tabs} tabs, ${size} run, ${machine.date}`,
    formatMachine(machine),
    'The foreground tab renders the cluster view throughout; disks are real; Raft uses its default options. Durations are medians.',
    ...(elections > 0 ? [`Leaders changed ${elections} times while commits were measured.`] : []),
  ];
  return [...head, '', ...formatReportRows(buildReportRows(figures))].join('\n');
}

export function formatRaftJson(figures: RaftResult, { json: _json, ...options }: RaftOptions): string {
  const lines = buildReportRows(figures).map(({ name, met, target }) => ({ name, target, met }));
  return JSON.stringify(
    { options, raftTargets, ...figures, verdicts: lines.filter(({ met }) => met !== null) },
    null,
    2,
  );
}
