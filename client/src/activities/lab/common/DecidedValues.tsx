import { useRoster } from '../../../stores/index.js';
import { redact } from '../../../ui/redaction/redact.js';
import type { RoundViewProps } from '../lab.js';
import { labsText } from '../text.js';
import { getValuesKey, type Snapshot } from './cluster.js';
import './decided-values.css';

type Props = RoundViewProps<Snapshot> & {
  readonly kind: 'committed' | 'delivered';
  /** Labels for the nodes that had a special role. */
  readonly roles: { readonly [node: string]: string };
  /** A value to strike out in one node's row, after that row's first value. */
  readonly overwritten?: { readonly node: string; readonly value: string };
};

/** The colour of pizza in the tables of PBFT's messages. Tea has the next one. */
const firstColour = 2;

/** Draws what each node had committed or delivered when the round's snapshot was taken. */
export function DecidedValues({ players, facts, kind, roles, overwritten }: Props) {
  const roster = useRoster();
  const text = labsText.value;
  const listValues = (node: string) => [facts[getValuesKey(node)] ?? []].flat().map(String);
  const distinct = [
    ...new Set([facts['pizza'] ?? 'pizza', facts['tea'] ?? 'tea', ...players.flatMap(listValues)]),
  ];
  const drawValues = (node: string) => {
    const cells = listValues(node).map((value, i) => (
      <span key={i} style={{ background: `var(--epoch-${(firstColour + distinct.indexOf(value)) % 12})` }}>
        {redact(value)}
      </span>
    ));
    if (overwritten?.node === node)
      cells.splice(
        1,
        0,
        <span key="overwritten" class="overwritten">
          <del>{redact(overwritten.value)}</del> <small>{text.overwritten}</small>
        </span>,
      );
    return cells.length === 0 ? <i>{text.nothing}</i> : cells;
  };
  return (
    <table class="decided-values">
      <caption>{text.captions[kind]}</caption>
      <tbody>
        {players.map((node) => (
          <tr key={node}>
            <th scope="row">
              {roster.nameOf(node)} <small>{roles[node]}</small>{' '}
              {facts.down.includes(node) && <em>{text.crashed}</em>}
            </th>
            <td>{getValuesKey(node) in facts && drawValues(node)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
