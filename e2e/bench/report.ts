import type { Machine } from './browser.js';
import type { RaftOptions } from './options.js';
import {
  type Line,
  milliseconds,
  type Origin,
  originNames,
  perSecond,
  placeOf,
  tableOfLines,
} from './report-parts.js';
import type { Summary } from './statistics.js';

export type OriginFigures = {
  readonly origin: Origin;
  readonly meshMs: readonly number[];
  /**
   * Latency of sequential puts in milliseconds, from the leader's tab. `follower` is the same from another
   * tab.
   */
  readonly leader: Summary & { readonly elections: number };
  readonly follower: Summary & { readonly elections: number };
  readonly leaderPerSecond: number;
  readonly followerPerSecond: number;
};

export type Figures = {
  readonly machine: Machine;
  readonly tabs: number;
  readonly size: string;
  readonly raw: {
    readonly roundTripMs: Summary;
    readonly workerRoundTripMs: Summary;
    readonly quorumMs: Summary;
    readonly flushMs: Summary;
    readonly valuesPerSecond: number;
  };
  readonly origins: readonly OriginFigures[];
  readonly failoverMs: { readonly closed: Summary; readonly killed: Summary };
};

/** Performance targets from the project's requirements. */
export const targets = {
  commitRatio: { opfs: 1.7, indexeddb: 3.5 },
  commitsPerSecond: 8_000,
  failoverMs: 500,
} as const;

/** Builds the report's rows, each with a result and its target. */
export function linesOf({ raw, origins, failoverMs }: Figures): readonly Line[] {
  return [
    plain('raw round trip, page to page', raw.roundTripMs),
    plain('raw round trip, worker to worker', raw.workerRoundTripMs),
    plain('raw quorum round trip, no disk', raw.quorumMs),
    plain('raw write and flush, OPFS', raw.flushMs),
    { ...bare('raw values per second'), figure: perSecond(raw.valuesPerSecond) },
    ...origins.flatMap((figures) => linesOfOrigin(figures, raw.quorumMs.p50)),
    failoverLine('failover, leader closed', failoverMs.closed),
    failoverLine('failover, leader killed', failoverMs.killed),
  ];
}

function linesOfOrigin(figures: OriginFigures, quorumMs: number): readonly Line[] {
  const { origin, leader, follower } = figures;
  const target = targets.commitRatio[origin];
  const ratio = leader.p50 / quorumMs;
  const where = originNames[origin];
  return [
    {
      ...plain(`commit from the leader's tab, ${where}`, leader),
      ratio: `${ratio.toFixed(2)} x quorum`,
      target: `<= ${target} x (${milliseconds(target * quorumMs)})`,
      met: ratio <= target,
    },
    {
      ...plain(`commit from another tab, ${where}`, follower),
      ratio: `${(follower.p50 / quorumMs).toFixed(2)} x quorum`,
    },
    {
      ...bare(`commits per second, 256 in flight at the leader's tab, ${where}`),
      figure: perSecond(figures.leaderPerSecond),
      target: `>= ${perSecond(targets.commitsPerSecond)}`,
      met: figures.leaderPerSecond >= targets.commitsPerSecond,
    },
    {
      ...bare(`commits per second, 256 in flight at another tab, ${where}`),
      figure: perSecond(figures.followerPerSecond),
    },
    {
      ...bare(`mesh, from the first tab opened to all links up, ${where}`),
      figure: figures.meshMs.map((ms) => `${(ms / 1_000).toFixed(1)} s`).join(', '),
    },
  ];
}

function failoverLine(name: string, summary: Summary): Line {
  return {
    ...bare(name),
    figure: milliseconds(summary.p50),
    more: `worst ${milliseconds(summary.max)} of ${summary.count}`,
    target: `< ${milliseconds(targets.failoverMs)}`,
    met: summary.p50 < targets.failoverMs,
  };
}

function plain(name: string, summary: Summary): Line {
  const { p50, p95, p99, count } = summary;
  const more = `p95 ${milliseconds(p95)}, p99 ${milliseconds(p99)}, n ${count}`;
  return { ...bare(name), figure: milliseconds(p50), more };
}

function bare(name: string): Line {
  return { name, figure: '', more: '', ratio: '', target: '', met: null };
}

/** Formats the whole report as plain text. Durations are medians. */
export function textOf(figures: Figures): string {
  const { machine, tabs, size, origins } = figures;
  const elections = origins.reduce(
    (sum, { leader, follower }) => sum + leader.elections + follower.elections,
    0,
  );
  const head = [
    `Raft on ${tabs} tabs, ${size} run, ${machine.date}`,
    placeOf(machine),
    'The foreground tab renders the cluster view throughout; disks are real; Raft uses its default options. Durations are medians.',
    ...(elections > 0 ? [`Leaders changed ${elections} times while commits were measured.`] : []),
  ];
  return [...head, '', ...tableOfLines(linesOf(figures))].join('\n');
}

export function jsonOf(figures: Figures, { json: _json, ...options }: RaftOptions): string {
  const lines = linesOf(figures).map(({ name, met, target }) => ({ name, target, met }));
  return JSON.stringify(
    { options, targets, ...figures, verdicts: lines.filter(({ met }) => met !== null) },
    null,
    2,
  );
}
