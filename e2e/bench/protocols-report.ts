import type { Machine } from './browser.js';
import type { ClusterFigures, RunFigures } from './protocols.js';
import {
  aligned,
  type Line,
  milliseconds,
  originNames,
  perSecond,
  placeOf,
  tableOfLines,
} from './report-parts.js';

/**
 * The benchmarked variants: every protocol that orders commands, and PBFT with tentative execution, which
 * replies once a request is prepared.
 */
export const kinds = ['raft', 'multi-paxos', 'zab', 'pbft', 'tentative'] as const;
export type Kind = (typeof kinds)[number];

/** The quorum that a protocol waits for. All protocols except PBFT use a majority. */
export type QuorumKind = 'majority' | 'byzantine';
export const quorumKindOf = (kind: Kind): QuorumKind =>
  kind === 'pbft' || kind === 'tentative' ? 'byzantine' : 'majority';

export type ProtocolsFigures = {
  readonly machine: Machine;
  readonly size: string;
  readonly clusters: readonly ClusterFigures[];
};

/**
 * Performance targets on a secure origin. `commitRatio` is the commit latency divided by the raw round trip
 * to a PBFT quorum.
 */
export const targets = { tabs: 4, commitRatio: { pbft: 5, tentative: 4 }, perSecond: 3_000 } as const;

const kindNames: { readonly [kind in Kind]: string } = {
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
export function protocolsTextOf(figures: ProtocolsFigures): string {
  const { machine, size, clusters } = figures;
  const aims = aimsIn(clusters);
  return [
    `Protocol comparison, ${size} run, ${machine.date}`,
    placeOf(machine),
    'The foreground tab renders the cluster view throughout; disks are real. Durations are medians.',
    ...(aims.length > 0 ? ['', ...tableOfLines(aims)] : []),
    ...clusters.flatMap((cluster) => ['', ...clusterText(cluster)]),
  ].join('\n');
}

/**
 * Compares the results with the targets. Returns no rows if the cluster size that has targets was not
 * measured.
 */
export function aimsIn(clusters: readonly ClusterFigures[]): readonly Line[] {
  return clusters
    .filter(({ tabs }) => tabs === targets.tabs)
    .flatMap((cluster) =>
      cluster.runs
        .filter(({ origin }) => origin === 'opfs')
        .flatMap((run) => aimsOf(run, cluster.quorums.byzantine.p50)),
    );
}

function aimsOf({ kind, leader, perSecond: reached }: RunFigures, quorumMs: number): readonly Line[] {
  if (kind !== 'pbft' && kind !== 'tentative') return [];
  const limit = targets.commitRatio[kind];
  const ratio = leader.p50 / quorumMs;
  const commit = {
    name: `${kindNames[kind]}: commit from the primary's tab`,
    figure: milliseconds(leader.p50),
    more: '',
    ratio: `${ratio.toFixed(2)} x quorum`,
    target: `<= ${limit} x (${milliseconds(limit * quorumMs)})`,
    met: ratio <= limit,
  };
  if (kind === 'tentative') return [commit];
  const load = {
    name: `${kindNames[kind]}: commits per second`,
    figure: perSecond(reached),
    more: '',
    ratio: '',
    target: `>= ${perSecond(targets.perSecond)}`,
    met: reached >= targets.perSecond,
  };
  return [commit, load];
}

/** Formats the table for one cluster size, headed by its raw quorum round trips. */
export function clusterText({ tabs, quorums, runs }: ClusterFigures): readonly string[] {
  const { majority, byzantine } = quorums;
  const reference = ({ quorum, p50, p95 }: typeof majority): string =>
    `${quorum} of ${tabs}: ${milliseconds(p50)}, p95 ${milliseconds(p95)}`;
  const header = ['', "leader's tab", 'p95', 'x quorum', 'another tab', 'p95', 'x quorum', 'commits'];
  const rows = runs.map((run) => {
    const quorumMs = quorums[quorumKindOf(run.kind)].p50;
    const { kind, origin, leader, other, sentPerCommit } = run;
    return [
      `${kindNames[kind]}, ${originNames[origin]}`,
      ...[leader, other].flatMap(({ p50, p95 }) => [
        milliseconds(p50),
        milliseconds(p95),
        (p50 / quorumMs).toFixed(2),
      ]),
      perSecond(run.perSecond),
      sentPerCommit.messages.toFixed(1),
      `${(sentPerCommit.bytes / 1_024).toFixed(1)} KiB`,
      changes(leader.elections + other.elections),
    ];
  });
  return [
    `${tabs} tabs. Raw round trip to a majority, ${reference(majority)}; to PBFT's quorum, ${reference(byzantine)}`,
    ...aligned([[...header, 'messages per commit', 'bytes per commit', ''], ...rows]),
  ];
}

function changes(count: number): string {
  return count === 0 ? '' : `leaders changed ${count} times during the run`;
}

export function protocolsJsonOf(figures: ProtocolsFigures): string {
  const verdicts = aimsIn(figures.clusters).map(({ name, target, met }) => ({ name, target, met }));
  return JSON.stringify({ targets: targets, ...figures, verdicts }, null, 2);
}
