import type { MachineInfo } from '../browser.js';
import { alignColumns, formatMachine, formatPercent } from '../report-parts.js';
import type { CpuCostResult } from './cost.js';
import { type CpuTime, meanTotalMs } from './threads.js';

/**
 * Formats the CPU cost report as plain text, with two lines per measured condition. The last condition is the
 * baseline: the same messages without a protocol.
 */
export function formatCostReport({
  machine,
  states,
}: {
  readonly machine: MachineInfo;
  readonly states: readonly CpuCostResult[];
}): string {
  const bare = states.at(-1)?.tabs ?? [];
  const header = ['ms per second', 'tab', 'main thread', 'worker', 'others', 'all', 'x bare', 'cores busy'];
  const rows = states.flatMap(({ name, tabs, busy, elections }) => [
    [
      elections > 0 ? `${name}, ${elections} elections` : name,
      'leader',
      ...cells(tabs.slice(0, 1), bare.slice(0, 1)),
      formatPercent(busy),
    ],
    ['', 'each follower', ...cells(tabs.slice(1), bare.slice(1)), ''],
  ]);
  return [
    `CPU time per tab with ${bare.length} tabs, ${machine.date}`,
    formatMachine(machine),
    '',
    ...alignColumns([header, ...rows]),
  ].join('\n');
}

/** Returns the table cells for the mean CPU time of `tabs`. `bare` is the baseline without a protocol. */
function cells(tabs: readonly CpuTime[], bare: readonly CpuTime[]): readonly string[] {
  const mean = (kind: keyof CpuTime): number => tabs.reduce((sum, tab) => sum + tab[kind], 0) / tabs.length;
  const all = meanTotalMs(tabs);
  return [
    ...[mean('main'), mean('workers'), mean('others'), all].map((ms) => ms.toFixed(1)),
    (all / meanTotalMs(bare)).toFixed(2),
  ];
}
