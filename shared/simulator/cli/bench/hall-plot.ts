/** The traffic of one role during one phase of a simulated class. */
export type ClassTrafficRow = Readonly<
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
export function plotClassTraffic(rows: readonly ClassTrafficRow[]): string {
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
