import type { MachineInfo } from '../browser.js';
import {
  alignColumns,
  formatMachine,
  formatMs,
  formatRate,
  formatReportRows,
  type ReportRow,
  type StorageSetup,
  storageSetupLabels,
} from '../report-parts.js';
import type { SampleSummary } from '../statistics.js';
import type { TrafficCount } from '../traffic.js';

/**
 * The protocols that the benchmark compares. `tentative` is PBFT with tentative execution, which replies as
 * soon as a request is prepared.
 */
export const protocolVariants = ['raft', 'multi-paxos', 'zab', 'pbft', 'tentative'] as const;
export type ProtocolVariant = (typeof protocolVariants)[number];

/** The quorum that a protocol waits for. All protocols except PBFT use a majority. */
export type QuorumKind = 'majority' | 'byzantine';
export const quorumKindByProtocol = (kind: ProtocolVariant): QuorumKind =>
  kind === 'pbft' || kind === 'tentative' ? 'byzantine' : 'majority';

export type ProtocolResult = {
  readonly kind: ProtocolVariant;
  readonly origin: StorageSetup;
  /**
   * Latency in milliseconds of sequential puts from the leader's (or primary's) tab, and the number of
   * elections during the measurement.
   */
  readonly leader: SampleSummary & { readonly elections: number };
  readonly other: SampleSummary & { readonly elections: number };
  /** Total traffic of all tabs per put from the leader's tab, excluding telemetry. */
  readonly sentPerCommit: TrafficCount;
  /** Commits per second with 256 puts in flight from the leader's tab, whose client batches them. */
  readonly perSecond: number;
};

export type ClusterBenchmarkResult = {
  readonly tabs: number;
  /**
   * The network round-trip time, without a protocol, to a majority and to a PBFT quorum. The quorum size
   * includes the sender.
   */
  readonly quorums: { readonly [kind in QuorumKind]: SampleSummary & { readonly quorum: number } };
  readonly runs: readonly ProtocolResult[];
};

export type ProtocolComparison = {
  readonly machine: MachineInfo;
  readonly size: string;
  readonly clusters: readonly ClusterBenchmarkResult[];
};

/**
 * PBFT's performance targets, for four tabs in a secure context (HTTPS or localhost). `commitRatio` is the
 * commit latency divided by the network round trip to a quorum.
 */
export const pbftTargets = { tabs: 4, commitRatio: { pbft: 5, tentative: 4 }, perSecond: 3_000 } as const;

const kindNames: { readonly [kind in ProtocolVariant]: string } = {
  raft: 'Raft',
  'multi-paxos': 'Multi-Paxos',
  zab: 'ZAB',
  pbft: 'PBFT',
  tentative: 'PBFT, tentative execution',
};

/**
 * Formats the comparison as plain text: the targets first, then one table per cluster size. Durations are
 * medians.
 */
export function formatProtocolsReport(figures: ProtocolComparison): string {
  const { machine, size, clusters } = figures;
  const targetRows = checkPbftPerformanceTargets(clusters);
  return [
    `Protocol comparison, ${size} run, ${machine.date}`,
    formatMachine(machine),
    'The foreground tab renders the cluster view throughout; disks are real. Durations are medians.',
    ...(targetRows.length > 0 ? ['', ...formatReportRows(targetRows)] : []),
    ...clusters.flatMap((cluster) => ['', ...formatClusterTable(cluster)]),
  ].join('\n');
}

/**
 * Compares the results with PBFT's performance targets, and returns the report rows. The targets apply only
 * to four tabs, so there are no rows if that size was not measured.
 */
export function checkPbftPerformanceTargets(
  clusters: readonly ClusterBenchmarkResult[],
): readonly ReportRow[] {
  return clusters
    .filter(({ tabs }) => tabs === pbftTargets.tabs)
    .flatMap((cluster) =>
      cluster.runs
        .filter(({ origin }) => origin === 'opfs')
        .flatMap((run) => checkRunTargets(run, cluster.quorums.byzantine.p50)),
    );
}

function checkRunTargets(
  { kind, leader, perSecond: reached }: ProtocolResult,
  quorumMs: number,
): readonly ReportRow[] {
  if (kind !== 'pbft' && kind !== 'tentative') return [];
  const limit = pbftTargets.commitRatio[kind];
  const ratio = leader.p50 / quorumMs;
  const commit = {
    name: `${kindNames[kind]}: commit from the primary's tab`,
    figure: formatMs(leader.p50),
    details: '',
    ratio: `${ratio.toFixed(2)} x quorum`,
    target: `<= ${limit} x (${formatMs(limit * quorumMs)})`,
    met: ratio <= limit,
  };
  if (kind === 'tentative') return [commit];
  const load = {
    name: `${kindNames[kind]}: commits per second`,
    figure: formatRate(reached),
    details: '',
    ratio: '',
    target: `>= ${formatRate(pbftTargets.perSecond)}`,
    met: reached >= pbftTargets.perSecond,
  };
  return [commit, load];
}

/**
 * Formats the results for one cluster size as a table. Its heading gives the network round-trip time to a
 * quorum.
 */
export function formatClusterTable({ tabs, quorums, runs }: ClusterBenchmarkResult): readonly string[] {
  const { majority, byzantine } = quorums;
  const reference = ({ quorum, p50, p95 }: typeof majority): string =>
    `${quorum} of ${tabs}: ${formatMs(p50)}, p95 ${formatMs(p95)}`;
  const header = ['', "leader's tab", 'p95', 'x quorum', 'another tab', 'p95', 'x quorum', 'commits'];
  const rows = runs.map((run) => {
    const quorumMs = quorums[quorumKindByProtocol(run.kind)].p50;
    const { kind, origin, leader, other, sentPerCommit } = run;
    return [
      `${kindNames[kind]}, ${storageSetupLabels[origin]}`,
      ...[leader, other].flatMap(({ p50, p95 }) => [
        formatMs(p50),
        formatMs(p95),
        (p50 / quorumMs).toFixed(2),
      ]),
      formatRate(run.perSecond),
      sentPerCommit.messages.toFixed(1),
      `${(sentPerCommit.bytes / 1_024).toFixed(1)} KiB`,
      changes(leader.elections + other.elections),
    ];
  });
  return [
    `${tabs} tabs. Raw round trip to a majority, ${reference(majority)}; to PBFT's quorum, ${reference(byzantine)}`,
    ...alignColumns([[...header, 'messages per commit', 'bytes per commit', ''], ...rows]),
  ];
}

function changes(count: number): string {
  return count === 0 ? '' : `leaders changed ${count} times during the run`;
}

export function formatProtocolsJson(figures: ProtocolComparison): string {
  const verdicts = checkPbftPerformanceTargets(figures.clusters).map(({ name, target, met }) => ({
    name,
    target,
    met,
  }));
  return JSON.stringify({ pbftTargets, ...figures, verdicts }, null, 2);
}
