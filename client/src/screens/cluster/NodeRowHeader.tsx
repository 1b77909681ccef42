import type { ComponentChildren } from 'preact';
import { CrownIcon } from '../../ui/icons.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import type { ClusterMember } from '../members.js';
import { ByzantineIcon } from '../parts/byzantine-marks.js';
import { useScreen } from '../screen.js';

/** The header cell of a node's row in a results table. Clicking it selects the node. */
export function NodeRowHeader(props: {
  readonly member: ClusterMember;
  readonly isLeader: boolean;
  readonly children?: ComponentChildren;
}) {
  const screen = useScreen();
  const { member } = props;
  return (
    <th scope="row">
      <button
        type="button"
        class="row-name"
        aria-pressed={screen.inspectedNode.value === member.id}
        onClick={() => screen.toggleInspector(member.id)}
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
