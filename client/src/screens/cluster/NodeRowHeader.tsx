import type { ComponentChildren } from 'preact';
import { useSelection } from '../../stores/index.js';
import { CrownIcon } from '../../ui/icons.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import type { ClusterMember } from '../members.js';
import { ByzantineIcon } from '../parts/byzantine-marks.js';

/** The header cell of a node's row in a results table. Clicking it selects the node. */
export function NodeRowHeader(props: {
  readonly member: ClusterMember;
  readonly isLeader: boolean;
  readonly children?: ComponentChildren;
}) {
  const selection = useSelection();
  const { member } = props;
  return (
    <th scope="row">
      <button
        type="button"
        class="row-name"
        aria-pressed={selection.inspectedNode.value === member.id}
        onClick={() => selection.toggleInspector(member.id)}
      >
        <span class={`dot ${member.look}`} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
        <span class="clip">{member.name}</span>
        {props.isLeader && <CrownIcon class="small" epoch={member.tint} />}
        {member.byzantineStrategies !== null && <ByzantineIcon />}
        {props.children}
      </button>
    </th>
  );
}
