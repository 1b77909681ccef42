import type { NodeId } from '@quorate/protocols/core';
import { manualPhases } from '@quorate/runtime/faults';
import { getValueTone } from '../../../../figure/value-tone.js';
import { exampleValues } from '../../../../ui/text/example-values.js';
import { getValueColour, getValueFill } from '../../../../ui/theme.js';
import { manualText, phaseNames } from '../../../../workbench/byzantine/text.js';
import { useRoster } from '../../../../workbench/stores/index.js';
import { findRequest, listSenders, type RequestIndex, type SlotHistory } from './slot-messages.js';
import './slot-tables.css';

export function formatRequest(request: RequestIndex | null): string {
  return request === null ? manualText.value.nothing : exampleValues.value[request === 0 ? 'pizza' : 'tea'];
}

/** Shows the whole slot in one table: what every correct replica received from whom, and what it executed. */
export function SlotPicture(props: { readonly history: SlotHistory; readonly players: readonly NodeId[] }) {
  const { history, players } = props;
  const text = manualText.value;
  const roster = useRoster();
  const correct = history.replicas.filter((node) => !players.includes(node));
  return (
    <section class="slot-messages">
      <table>
        <caption>
          {players.length > 0 && (
            <strong>{text.byzantine(players.map((node) => roster.nameOf(node)).join(', '))}</strong>
          )}{' '}
          {text.picture}
        </caption>
        <thead>
          <tr>
            <td colSpan={2}>{text.fromTo}</td>
            {correct.map((node) => (
              <th key={node} scope="col">
                {roster.nameOf(node)}
              </th>
            ))}
          </tr>
        </thead>
        <MessageRows history={history} receivers={correct} players={players} />

        <tfoot>
          <tr>
            <th scope="row" colSpan={2}>
              {text.executed}
            </th>
            {correct.map((node) =>
              history.unknown?.includes(node) ? (
                <td key={node}>?</td>
              ) : (
                <RequestCell key={node} request={history.executed[history.replicas.indexOf(node)] ?? null} />
              ),
            )}
          </tr>
        </tfoot>
      </table>
    </section>
  );
}

function MessageRows(props: {
  readonly history: SlotHistory;
  readonly receivers: readonly NodeId[];
  readonly players: readonly NodeId[];
}) {
  const { history, receivers, players } = props;
  const roster = useRoster();
  return (
    <>
      {manualPhases.map((phase) => (
        <tbody key={phase}>
          {listSenders(history.replicas, phase).map((from, row, senders) => (
            <tr key={from} class={players.includes(from) ? 'slot-sender byzantine' : 'slot-sender'}>
              {row === 0 && (
                <th scope="rowgroup" rowSpan={senders.length}>
                  {phaseNames[phase]}
                </th>
              )}
              <th scope="row">{roster.nameOf(from)}</th>
              {receivers.map((to) => (
                <RequestCell key={to} request={findRequest(history, phase, from, to)} />
              ))}
            </tr>
          ))}
        </tbody>
      ))}
    </>
  );
}

function RequestCell({ request }: { readonly request: RequestIndex | null }) {
  const tint = getValueTone(request === 0 ? 'pizza' : 'tea');
  const { fill, text } = getValueFill(tint);
  return (
    <td>
      <span
        class={`slot-request ${request === null ? '' : 'valued'}`}
        style={{ '--request-colour': getValueColour(tint), '--request-fill': fill, '--on-request': text }}
      >
        {formatRequest(request)}
      </span>
    </td>
  );
}
