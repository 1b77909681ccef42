import { useSignal } from '@preact/signals';
import { num, runStrings } from '../../strings/index.js';
import type { Cost } from '../model/costs.js';
import { simulatedCost } from '../model/simulated-costs.js';
import { Button } from '../parts/Button.js';
import { protocolName } from '../parts/protocol-names.js';
import { useScreen } from '../screen.js';
import { countCost, countedCommands, type Uncounted } from './count-cost.js';

/**
 * Compares the cost of one command under each protocol measured in this room, with the simulator's figures
 * below each.
 */
export function Costs() {
  const screen = useScreen();
  const done = useSignal<number | null>(null);
  const trouble = useSignal<Uncounted | null>(null);
  const { quorate, status } = screen.app;
  const { protocol, voters } = status.value;
  const text = runStrings.value.costs;
  const rows = screen.costs.value;
  const count = async (): Promise<void> => {
    if (protocol === null) return;
    done.value = 0;
    trouble.value = null;
    const isElsewhere = quorate.status().leader !== screen.self?.id;
    try {
      const cost = await countCost(quorate, isElsewhere, (counted) => {
        done.value = counted;
      });
      if (typeof cost === 'string') trouble.value = cost;
      else screen.keepCost({ protocol, nodes: voters.length, isElsewhere, cost });
    } finally {
      done.value = null;
    }
  };
  const off = done.value === null ? screen.sendOff() : text.counting(done.value, countedCommands);
  return (
    <section class="panel logs costs" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      <p>
        <Button kind="quiet" off={off} onClick={() => screen.act(count)}>
          {done.value === null ? text.count(countedCommands) : text.counting(done.value, countedCommands)}
        </Button>{' '}
        <span class="soft">{text.hint}</span>
      </p>
      {trouble.value !== null && (
        <p class="trouble" role="alert">
          {text[trouble.value]}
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
          {rows.map(({ protocol: name, nodes, isElsewhere, cost }) => {
            const simulated = simulatedCost(name, nodes, isElsewhere);
            return (
              <tbody key={`${name} ${nodes} ${isElsewhere}`}>
                <tr>
                  <th scope="row">
                    {text.of(protocolName(name), nodes)}
                    {isElsewhere && <span class="soft"> {text.elsewhere}</span>}
                  </th>
                  <Figures cost={cost} />
                </tr>
                {simulated !== undefined && (
                  <tr class="soft">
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

function Figures({ cost }: { readonly cost: Cost }) {
  return (
    <>
      <td>{num(cost.messages)}</td>
      <td>{num(cost.bytes)}</td>
      <td>{num(cost.writes)}</td>
      <td>{num(cost.delays)}</td>
    </>
  );
}
