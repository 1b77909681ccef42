import { useCluster } from '../../../stores/index.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import { type ClusterMember, describeMemberState } from '../../members.js';
import { getRunProtocol, getRunText } from '../../run-protocol.js';
import { diagramText } from './text.js';

/** A visually hidden table of the cluster's nodes, for screen readers. */
export function ClusterTable(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const { tableColumnsOf } = getRunProtocol(cluster);
  const { columns, roles } = getRunText(cluster);
  return (
    <div class="visually-hidden">
      <table>
        <caption>{diagramText.value.asTable}</caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {props.members.map((member) => {
            const observation = member.node?.observation ?? null;
            const numbers = observation === null ? [] : tableColumnsOf(observation);
            const role = observation?.role ?? '';
            return (
              <tr key={member.id}>
                <th scope="row">{member.name}</th>
                <td>{roles[role] ?? role}</td>
                {columns.slice(2, -1).map((column, i) => (
                  <td key={column}>{formatNumber(numbers[i] ?? 0)}</td>
                ))}
                <td>{describeMemberState(member)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}
