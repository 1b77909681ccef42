import { getProtocolKind } from '../../../cluster/cluster.js';
import { deliveriesText } from '../../../protocols/common/broadcast/text.js';
import { useCluster, useRoster } from '../../../stores/index.js';
import { redact } from '../../../ui/redaction/redact.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import type { ClusterMember } from '../../members.js';
import { inspectorText } from './text.js';
import './inspector.css';

const indexNames = ['lastIndex', 'commitIndex', 'appliedIndex'] as const;

/** Lists every field of the state that a node's protocol reports. */
export function NodeStateFields(props: { readonly member: ClusterMember }) {
  const cluster = useCluster();
  const roster = useRoster();
  const text = inspectorText.value;
  const { hiddenFields = [] } = props.member.protocol;
  const { fields, fieldValues, indices, wording } = props.member.protocol.text.value;
  const observation = props.member.node?.observation ?? null;
  if (observation === null) return null;
  const nameIfNode = (value: string | number | boolean | null): string => {
    if (typeof value === 'number') return formatNumber(value);
    if (typeof value !== 'string') return value === null ? '–' : String(value);
    // The value may be a node id or a space-separated list of ids.
    const tokens = value.split(' ');
    return tokens.every((token) => roster.tab(token) !== undefined)
      ? tokens.map((id) => roster.nameOf(id)).join(', ')
      : redact(value);
  };
  const known = (name: string, value: string | number | boolean | null): string | undefined =>
    fieldValues?.[name]?.[String(value)];
  const details = Object.entries(observation.detail).filter(([name]) => !hiddenFields.includes(name));
  // A broadcast protocol keys its per-sender counts by node id, so replace the id with a name.
  const named = (name: string): string => {
    const origin = /^delivered of (\S+)$/.exec(name)?.[1];
    return origin === undefined ? name : deliveriesText.value.deliveredFrom(roster.nameOf(origin));
  };
  const detailRows = details.map(
    ([name, value]) => [fields[name] ?? named(name), known(name, value) ?? nameIfNode(value)] as const,
  );
  const ofLog: readonly (readonly [string, string])[] = [
    [wording.epoch, formatNumber(observation.epoch)],
    [wording.leader, nameIfNode(observation.leader)],
    ...indexNames.flatMap((index): readonly (readonly [string, string])[] => {
      const name = indices?.[index];
      return name === undefined ? [] : [[name, formatNumber(observation[index])]];
    }),
    ...detailRows,
    [text.digest, props.member.node?.digest?.slice(0, 8) ?? '–'],
  ];
  const rows = getProtocolKind(cluster) === 'log' ? ofLog : detailRows;
  return (
    <div class="part">
      <h3>{text.details}</h3>
      <dl class="fields">
        {rows.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
}
