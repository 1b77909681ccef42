import { NodeRow } from '../../../protocols/common/node-table.js';
import { useDisplayedRun } from '../../../screens/use-displayed-run.js';
import { challengesText } from '../text.js';
import '../../../protocols/common/node-table.css';
import './challenge.css';

/** The number of columns that fit on a phone. */
const maxColumns = 4;

/**
 * Shows the latest commands that each node has delivered, in order, and highlights the positions at which
 * correct nodes disagree.
 */
export function DeliveredCommands() {
  const run = useDisplayedRun();
  const { deliveries } = run.state;
  const text = challengesText.value;
  const rows = run.members.map((member) => ({
    member,
    commands: deliveries.get(member.id)?.shown.map(({ preview }) => preview) ?? [],
  }));
  const correctRows = rows.filter(({ member }) => member.byzantineStrategies === null);
  const positions = [...Array(Math.max(0, ...rows.map(({ commands }) => commands.length))).keys()];
  const hasDiverged = (position: number): boolean =>
    new Set(correctRows.flatMap(({ commands }) => commands[position] ?? [])).size > 1;
  const first = Math.min(positions.find(hasDiverged) ?? Infinity, Math.max(0, positions.length - maxColumns));
  return (
    <section class="panel delivered-commands" aria-label={text.delivered}>
      <header>
        <h2>{text.delivered}</h2>
      </header>
      <div class="strips">
        <table>
          <tbody>
            {rows.map(({ member, commands }) => (
              <NodeRow key={member.id} run={run} member={member}>
                {positions.slice(first, first + maxColumns).map((position) => (
                  <td key={position}>
                    {commands[position] !== undefined &&
                      (member.byzantineStrategies === null && hasDiverged(position) ? (
                        <mark>{commands[position]}</mark>
                      ) : (
                        <span>{commands[position]}</span>
                      ))}
                  </td>
                ))}
              </NodeRow>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
}
