import { exampleValues } from '../../ui/text/example-values.js';
import './home-page.css';

/* The contents of the cards' pictures, which are 320 by 96 units. */

/** Three logs that disagree at their second index. */
export function LogsIllustration() {
  const { pizza, tea, soup } = exampleValues.value;
  const drawEntry = (x: number, value: string, look: string) => (
    <g class={`sample-entry ${look}`}>
      <rect x={x} width="96" height="21" rx="5" />
      <text x={x + 48} y="15">
        {value}
      </text>
    </g>
  );
  const rows = [
    ['Ada', tea, 'second-value'],
    ['Jun', soup, 'third-value'],
    ['Kim', soup, 'third-value'],
  ] as const;
  return (
    <>
      {rows.map(([name, value, look], i) => (
        <g key={name} transform={`translate(0 ${13.5 + 24 * i})`}>
          <text x="36" y="15" font-weight="600">
            {name}
          </text>
          {drawEntry(76, pizza, 'first-value')}
          {drawEntry(182, value, look)}
        </g>
      ))}
      <rect class="sample-tab faulty" x="177.5" y="9" width="105" height="78" rx="8" />
    </>
  );
}

/** Three groups of four tabs. Each has a leader, and one has a Byzantine node. */
export function GroupsIllustration() {
  const groups = [
    ['leading', '', '', ''],
    ['', 'leading', '', 'lying'],
    ['', '', 'leading', ''],
  ];
  return (
    <>
      {groups.flatMap((tabs, group) =>
        tabs.map((look, i) => (
          <g
            key={`${group} ${i}`}
            class={`sample-tab ${look}`}
            transform={`translate(${16 + 104 * group + 42 * (i % 2)} ${i < 2 ? 16 : 50})`}
          >
            <rect width="38" height="30" rx="5" />
            <path d="M0 10V5a5 5 0 0 1 5-5h28a5 5 0 0 1 5 5v5z" />
          </g>
        )),
      )}
    </>
  );
}

/** The line of a student's program that elects two leaders. */
export function CodeIllustration() {
  return (
    <g class="sample-code">
      <rect x="-320" y="36" width="960" height="24" />
      <text x="20" y="28">
        {'if (++votes >= peers.length / 2) {'}
      </text>
      <text x="36" y="53">
        {'role = "leader"; // two leaders'}
      </text>
      <text x="20" y="77">
        {'}'}
      </text>
    </g>
  );
}
