import { num, runStrings } from '../../strings/index.js';
import { type Member, stateText } from '../members.js';
import { wordsOf } from '../parts/protocol-words.js';
import { useScreen } from '../screen.js';

/** A visually hidden table of the cluster's nodes, for screen readers. */
export function ClusterTable(props: { readonly members: readonly Member[] }) {
  const text = runStrings.value;
  const { profile } = useScreen();
  const words = wordsOf(profile);
  return (
    <div class="unseen">
      <table>
        <caption>{text.cluster.asTable}</caption>
        <thead>
          <tr>
            {words.columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.members.map((member) => {
            const observation = member.node?.observation ?? null;
            const numbers = observation === null ? [] : profile.tableOf(observation);
            const role = observation?.role ?? '';
            return (
              <tr key={member.id}>
                <th scope="row">{member.name}</th>
                <td>{text.roles[role] ?? role}</td>
                {words.columns.slice(2, -1).map((column, i) => (
                  <td key={column}>{num(numbers[i] ?? 0)}</td>
                ))}
                <td>{stateText(member)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
