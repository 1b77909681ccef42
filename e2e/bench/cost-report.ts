import type { Machine } from './browser.js';
import type { CostFigures } from './cost.js';
import { aligned, percent, placeOf } from './report-parts.js';
import type { Spent } from './threads.js';

/**
 * Formats the CPU cost report as plain text, with two lines per room state. The last state is the
 * bare-exchange baseline.
 */
export function costTextOf({
  machine,
  states,
}: {
  readonly machine: Machine;
  readonly states: readonly CostFigures[];
}): string {
  const bare = states.at(-1)?.tabs ?? [];
  const header = ['ms per second', 'tab', 'main thread', 'worker', 'others', 'all', 'x bare', 'cores busy'];
  const rows = states.flatMap(({ name, tabs, busy, elections }) => [
    [
      elections > 0 ? `${name}, ${elections} elections` : name,
      'leader',
      ...cells(tabs.slice(0, 1), bare.slice(0, 1)),
      percent(busy),
    ],
    ['', 'each follower', ...cells(tabs.slice(1), bare.slice(1)), ''],
  ]);
  return [
    `CPU time per tab with ${bare.length} tabs, ${machine.date}`,
    placeOf(machine),
    '',
    ...aligned([header, ...rows]),
  ].join('\n');
}

/** Returns the table cells for the mean of these tabs. */
function cells(tabs: readonly Spent[], bare: readonly Spent[]): readonly string[] {
  const mean = (kind: keyof Spent): number => tabs.reduce((sum, tab) => sum + tab[kind], 0) / tabs.length;
  const all = allOf(tabs);
  return [
    ...[mean('main'), mean('workers'), mean('others'), all].map((ms) => ms.toFixed(1)),
    (all / allOf(bare)).toFixed(2),
  ];
}

const allOf = (tabs: readonly Spent[]): number =>
  tabs.reduce((sum, { main, workers, others }) => sum + main + workers + others, 0) / tabs.length;
