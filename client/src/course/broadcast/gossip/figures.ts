import type { Figure } from '../../../figure/figure.js';
import { bars } from '../../../figure/parts/bars.js';
import { type TreeNode, tree } from '../../../figure/parts/tree.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findBroadcast, listTracedNodes, type TracedBroadcast } from '../figure-parts.js';
import { type GossipStatistics, sampleCount, trialNodeCount } from './statistics.js';
import { text } from './text.js';

/** Draws the script's latest broadcast, which is the second voter's if there is one. */
export function drawSpread(run: TracedRun, isOver = false): Figure {
  const [first = '', second = ''] = run.voters;
  const later = findBroadcast(run, second);
  const broadcast = later.value === '' ? findBroadcast(run, first) : later;
  const { origin, tone } = broadcast;
  const messages = run.messages('Gossip').filter(({ tracked, summary }) => tracked && !summary['isRepair']);
  const own = messages.filter(({ from, summary }) => from === origin && summary['round'] === 0);
  const arrivals = listFirstArrivals(run, broadcast);
  const nodes = [...new Set([origin, ...listTracedNodes(run), ...arrivals.map(({ node }) => node)])].map(
    (id): TreeNode => {
      if (id === origin) return { ...run.node(id), round: 0 };
      const arrival = arrivals.find(({ node }) => node === id);
      const summary = arrival?.info.summary;
      const round = summary?.['isRepair'] === false ? Number(summary['round']) + 1 : undefined;
      return { ...run.node(id), parent: arrival?.from, round };
    },
  );
  const otherCopies = messages.filter(
    ({ id, summary }) =>
      summary['message'] === own[0]?.summary['message'] && !arrivals.some(({ message }) => message === id),
  );
  const title = own.length === 0 ? '' : text.value.figure.title(own.length, nodes.length);
  return [tree({ title, tone, nodes, otherCopies, isOver, rounds: Math.ceil(Math.log2(nodes.length + 1)) })];
}

/** Draws one run, and the statistics of many once it has ended. */
export function drawTrial(run: TracedRun, statistics: GossipStatistics | undefined): Figure {
  const labels = text.value.figure;
  const describeRow = (label: string, count: number | undefined, total: number) => ({
    label,
    value: count === undefined ? undefined : `${Math.round(10 * count) / 10} / ${total}`,
    spans: [{ from: 0, to: (count ?? 0) / total, tone: 'muted' as const }],
  });
  const rows = [
    describeRow(labels.completeRuns, statistics?.completeRuns, sampleCount),
    describeRow(labels.meanReached, statistics?.meanReached, trialNodeCount),
    describeRow(
      labels.meanCopies,
      statistics && Math.round(statistics.meanCopies),
      trialNodeCount * (trialNodeCount - 1),
    ),
  ];
  return [drawSpread(run, statistics !== undefined)[0], bars({ range: [0, 1], rows })];
}

/** Returns, for each receiver, the arrival that made it deliver the broadcast. */
function listFirstArrivals(run: TracedRun, { deliveries, origin }: TracedBroadcast) {
  const arrivals = run.eventsOf('delivered').filter(({ info, node }) => info.entries > 0 && node !== origin);
  return deliveries.flatMap(
    ({ node, incarnation, seq }) =>
      arrivals.findLast((each) => each.node === node && each.incarnation === incarnation && each.seq < seq) ??
      [],
  );
}
