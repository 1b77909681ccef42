import { useSignal } from '@preact/signals';
import type { CommandCost } from '../../model/commands/costs.js';
import { getSimulatedCommandCost } from '../../model/simulated-costs.js';
import { protocolName } from '../../screens/parts/protocol-names.js';
import { useScreen } from '../../screens/screen.js';
import { formatNumber } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { type MeasurementFailure, measureCommandCostInRoom, measuredCommandCount } from './measure-cost.js';
import { costsText } from './text.js';

/**
 * A table that compares protocols by the cost of one command, such as its number of messages. It shows this
 * room's measurements together with the simulator's.
 */
export function CostsPanel() {
  const screen = useScreen();
  const done = useSignal<number | null>(null);
  const error = useSignal<MeasurementFailure | null>(null);
  const { quorate, status } = screen.app;
  const { protocol, voters } = status.value;
  const text = costsText.value;
  const rows = screen.costs.value;
  const count = async (): Promise<void> => {
    if (protocol === null) return;
    done.value = 0;
    error.value = null;
    const isViaFollower = quorate.status().leader !== screen.self?.id;
    try {
      const cost = await measureCommandCostInRoom(quorate, isViaFollower, (counted) => {
        done.value = counted;
      });
      if (typeof cost === 'string') error.value = cost;
      else screen.storeCost({ protocol, nodes: voters.length, isViaFollower, cost });
    } finally {
      done.value = null;
    }
  };
  const disabledReason =
    done.value === null ? screen.sendDisabledReason() : text.counting(done.value, measuredCommandCount);
  return (
    <section class="panel logs costs" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      <p>
        <Button kind="quiet" disabledReason={disabledReason} onClick={() => screen.act(count)}>
          {done.value === null
            ? text.count(measuredCommandCount)
            : text.counting(done.value, measuredCommandCount)}
        </Button>{' '}
        <span class="muted">{text.hint}</span>
      </p>
      {error.value !== null && (
        <p class="error" role="alert">
          {text[error.value]}
        </p>
      )}
      {rows.length > 0 && (
        <table>
          <caption>{text.bytesHint}</caption>
          <thead>
            <tr>
              <th scope="col">{text.protocol}</th>
              <th scope="col">{text.messages}</th>
              <th scope="col">{text.bytes}</th>
              <th scope="col">{text.writes}</th>
              <th scope="col" title={text.delaysHint}>
                {text.delays}
              </th>
            </tr>
          </thead>
          {rows.map(({ protocol: name, nodes, isViaFollower, cost }) => {
            const simulated = getSimulatedCommandCost(name, nodes, isViaFollower);
            return (
              <tbody key={`${name} ${nodes} ${isViaFollower}`}>
                <tr>
                  <th scope="row">
                    {text.of(protocolName(name), nodes)}
                    {isViaFollower && <span class="muted"> {text.elsewhere}</span>}
                  </th>
                  <Figures cost={cost} />
                </tr>
                {simulated !== undefined && (
                  <tr class="muted">
                    <th scope="row">{text.simulated}</th>
                    <Figures cost={simulated} />
                  </tr>
                )}
              </tbody>
            );
          })}
        </table>
      )}
    </section>
  );
}

function Figures({ cost }: { readonly cost: CommandCost }) {
  return (
    <>
      <td>{formatNumber(cost.messages)}</td>
      <td>{formatNumber(cost.bytes)}</td>
      <td>{formatNumber(cost.writes)}</td>
      <td>{formatNumber(cost.delays)}</td>
    </>
  );
}
