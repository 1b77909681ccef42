import type { ComponentChildren } from 'preact';
import type { Member } from '../../model/membership/member.js';
import { ByzantineIcon } from '../../ui/byzantine-marks.js';
import { CrownIcon } from '../../ui/icons.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import type { PanelProps } from '../protocol-view.js';
import './node-table.css';

/** The header cell of a node's row in a results table. Clicking it selects the node. */
export function NodeRowHeader(
  props: PanelProps & {
    readonly member: Member;
    readonly isLeader: boolean;
    readonly children?: ComponentChildren;
  },
) {
  const { run, member } = props;
  return (
    <th scope="row">
      <button
        type="button"
        class="row-name"
        aria-pressed={run.inspectedNode === member.id}
        onClick={() => run.toggleInspector(member.id)}
      >
        <span class={`dot ${member.look}`} style={{ '--epoch': getEpochColourCssVar(member.tint) }} />
        <span class="clip">{member.name}</span>
        {props.isLeader && <CrownIcon epoch={member.tint} />}
        {member.byzantineStrategies !== null && <ByzantineIcon />}
        {props.children}
      </button>
    </th>
  );
}
