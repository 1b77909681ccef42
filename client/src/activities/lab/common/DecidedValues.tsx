import { PanelView } from '../../../figure/PanelView.js';
import { type Detail, measureDetail } from '../../../figure/parts/details.js';
import { describeLogRows, type LogCell, type LogRow, logs } from '../../../figure/parts/logs.js';
import { drawCross, fitName, type Point } from '../../../figure/shapes.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { useRoster } from '../../../stores/index.js';
import type { RoundViewProps } from '../lab.js';
import { labsText } from '../text.js';
import { getValuesKey, type Snapshot } from './cluster.js';

type Props = RoundViewProps<Snapshot> & {
  readonly kind: 'committed' | 'delivered';
  /** Labels for the nodes that had a special role. */
  readonly roles: { readonly [node: string]: string };
  /** A value to strike out at the second position of one node's row. */
  readonly overwritten?: { readonly node: string; readonly value: string };
};

const maxNameWidth = 52;
const crashIcon = { width: 9, draw: ({ x, y }: Point) => [drawCross({ x: x + 4, y }, 3.5)] };

/** Draws what each node had committed or delivered when the round's snapshot was taken. */
export function DecidedValues({ players, facts, self, kind, roles, overwritten }: Props) {
  const roster = useRoster();
  const text = labsText.value;
  const rows = players.map((node): LogRow => {
    const values = [facts[getValuesKey(node)] ?? []].flat().map(String);
    const cells = values.map(
      (value): LogCell => ({ text: value, tone: getValueTone(value), isCommitted: true }),
    );
    if (overwritten?.node === node) cells.splice(1, 1, { ...cells[1], overwritten: overwritten.value });
    const isCrashed = facts.down.includes(node);
    const note: Detail = isCrashed
      ? { text: roles[node] ?? text.crashed, tone: 'fault', icon: crashIcon }
      : { text: roles[node] ?? '' };
    const others = players.flatMap((other) => (other === node ? [] : roster.nameOf(other)));
    return {
      name: fitName(roster.nameOf(node), others, maxNameWidth),
      isSelf: node === self,
      isCrashed,
      cells,
      note,
    };
  });
  const panel = logs({
    rows,
    columns: Math.max(1, ...rows.map(({ cells }) => cells.length)),
    heading: '',
    legend: null,
    hasHistory: overwritten !== undefined,
    nameWidth: maxNameWidth + 14,
    noteWidth: 8 + Math.max(0, ...rows.map(({ note }) => (note ? measureDetail(note) : 0))),
  });
  return (
    <>
      <p class="muted">{text.captions[kind]}</p>
      <PanelView panel={panel} description={describeLogRows(rows)} />
    </>
  );
}
