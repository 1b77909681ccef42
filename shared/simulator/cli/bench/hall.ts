import { writeFileSync } from 'node:fs';
import { signalingLimits } from '@quorate/runtime/wire';
import { Command } from 'commander';
import { maxSeed } from '../../src/index.js';
import { createIntegerListParser, createIntegerOptionParser } from '../arguments.js';
import { bundleForNode } from '../bundle.js';
import { formatMarkdownTable, type ResultTable, saveResults, showProgress } from '../output.js';

type Options = {
  readonly tabs: readonly number[];
  readonly lesson: string;
  readonly seed: number;
  readonly json: boolean;
  readonly save: boolean;
  readonly svg?: string;
};

type Workload = { measureClass(tabs: number, lesson: string, seed: number): AsyncIterable<ClassTrafficRow> };

/**
 * The module that simulates the class. It is part of the client, which is not compiled for Node, so it is
 * bundled before it runs.
 */
const entry = 'client/testing/lessons/lecture-hall.ts';
const columns = ['tabs', 'phase', 'seconds', 'role', 'links', 'messages', 'bytes'] as const;

export const hallCommand = new Command('hall')
  .summary('measure the links and traffic of each tab against the size of the class')
  .description(
    'Simulates a class that joins a room, takes a lesson with a poll, and then submits to Raft and to PBFT all ' +
      'at once; see docs/benchmarks.md. The default sizes take several minutes.',
  )
  .option(
    '--tabs <list>',
    'class sizes',
    createIntegerListParser(8, signalingLimits.maxMembers),
    [25, 50, 100, 200],
  )
  .option('--lesson <id>', 'the lesson to teach', 'leader-election')
  .option('--seed <n>', 'the seed', createIntegerOptionParser(1, maxSeed), 1)
  .option('--json', 'print the results as JSON', false)
  .option('--save', 'save the results in docs/results.json', false)
  .option('--svg <file>', 'also write a plot of cost against class size')
  .action(runBenchmark);

async function runBenchmark({ tabs, lesson, seed, json, save, svg }: Options): Promise<void> {
  const { moduleUrl, remove } = await bundleForNode(entry);
  const workload: Workload = await import(moduleUrl);
  const rows: ClassTrafficRow[] = [];
  for (const size of tabs.toSorted((a, b) => a - b))
    for await (const row of workload.measureClass(size, lesson, seed)) {
      showProgress(`${size} tabs, finished: ${row.phase}`);
      rows.push(row);
    }
  remove();
  showProgress('');
  const cells = rows.map((row) => columns.map((column) => row[column]));
  console.log(json ? JSON.stringify({ lesson, seed, rows }, null, 2) : formatMarkdownTable(columns, cells));
  if (svg !== undefined) writeFileSync(svg, plotClassTraffic(rows));
  if (save) saveResults({ hall: tabulateLesson(rows) });
}

/** Returns the traffic during the lesson, with a row for each role and a column for each class size. */
function tabulateLesson(rows: readonly ClassTrafficRow[]): ResultTable {
  const cellsByRole = new Map<string, string[]>();
  for (const { role, ...traffic } of rows.filter(({ phase }) => phase === 'Lesson with a poll')) {
    cellsByRole.set(role, [...(cellsByRole.get(role) ?? [role]), formatTraffic(traffic)]);
  }
  const sizes = new Set(rows.map(({ tabs }) => `${tabs} tabs`));
  return [['Links, messages and KB during the lesson', ...sizes], ...cellsByRole.values()];
}

export type Traffic = Pick<ClassTrafficRow, 'links' | 'messages' | 'bytes'>;

/** Formats a tab's traffic as "links / messages / KB". */
export function formatTraffic({ links, messages, bytes }: Traffic): string {
  return [links, messages, bytes / 1_000]
    .map((count) => Math.round(count).toLocaleString('en-US'))
    .join(' / ');
}

/** The traffic of one role during one phase of a simulated class. */
type ClassTrafficRow = Readonly<
  Record<'phase' | 'role', string> & Record<'tabs' | 'seconds' | 'links' | 'messages' | 'bytes', number>
>;

const measures = [
  { label: 'Peak links', of: ({ links }: ClassTrafficRow) => links },
  { label: 'Messages (thousands)', of: ({ messages }: ClassTrafficRow) => messages / 1e3 },
  { label: 'Megabytes', of: ({ bytes }: ClassTrafficRow) => bytes / 1e6 },
] as const;
/** Colours from the Okabe-Ito palette, which colour-blind readers can distinguish. */
const colours = ['#000000', '#0072b2', '#009e73', '#d55e00'] as const;
/** The size of a panel, the distance between panels, and the position of the first, in pixels. */
const panel = { width: 180, height: 120, stepX: 230, stepY: 160, left: 70, top: 70 } as const;

const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];
const text = (x: number, y: number, content: string | number, attributes = ''): string =>
  `<text x="${x}" y="${y}" ${attributes}>${content}</text>`;

/** Returns an SVG image with one panel for each phase and measure, and one line for each role. */
function plotClassTraffic(rows: readonly ClassTrafficRow[]): string {
  const { width, height, stepX, stepY, left, top } = panel;
  const phases = unique(rows.map(({ phase }) => phase));
  const roles = unique(rows.map(({ role }) => role));
  const [right, bottom] = [left + phases.length * stepX - 20, top + measures.length * stepY + 10];
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${right} ${bottom}" font-family="sans-serif" font-size="12" text-anchor="middle">`,
    '<title>Links, messages and bytes per tab against the size of the class</title>',
    '<rect width="100%" height="100%" fill="white"/>',
    ...roles.map((role, i) => text(right / 2 + (i - 1.5) * 130, 22, `● ${role}`, `fill="${colours[i]}"`)),
    ...phases.map((phase, i) => text(left + i * stepX + width / 2, top - 16, phase, 'font-weight="bold"')),
    ...measures.flatMap(({ label, of }, row) => [
      text(-top - row * stepY - height / 2, 24, label, 'transform="rotate(-90)"'),
      ...phases.map((phase, column) => {
        const content = plotPanel(
          rows.filter((each) => each.phase === phase),
          roles,
          of,
        );
        return `<g transform="translate(${left + column * stepX} ${top + row * stepY})">${content}</g>`;
      }),
    ]),
    text(right / 2, bottom - 10, 'Tabs in the room'),
    '</svg>\n',
  ].join('\n');
}

function plotPanel(
  rows: readonly ClassTrafficRow[],
  roles: readonly string[],
  of: (row: ClassTrafficRow) => number,
): string {
  const { width, height } = panel;
  const sizes = unique(rows.map(({ tabs }) => tabs));
  const max = 2 * Math.ceil(Math.max(...rows.map(of)) / 2);
  const x = (tabs: number): number => Math.round((width * tabs) / Math.max(...sizes));
  const y = (value: number): number => Math.round(height * (1 - value / max));
  return [
    ...[0, max / 2, max].flatMap((value) => [
      `<path d="M0 ${y(value)}h${width}" stroke="#ddd"/>`,
      text(-6, y(value) + 4, value, 'text-anchor="end"'),
    ]),
    ...sizes.map((tabs) => text(x(tabs), height + 16, tabs)),
    ...roles.flatMap((role, i) => {
      const points = rows.filter((row) => row.role === role).map((row) => [x(row.tabs), y(of(row))]);
      return [
        `<polyline points="${points.join(' ')}" fill="none" stroke="${colours[i]}" stroke-width="1.5"/>`,
        ...points.map(([cx, cy]) => `<circle cx="${cx}" cy="${cy}" r="2.5" fill="${colours[i]}"/>`),
      ];
    }),
  ].join('');
}
