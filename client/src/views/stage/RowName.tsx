import type { ComponentChildren } from 'preact';
import type { Member } from '../members.js';
import { Crown } from '../parts/icons.js';
import { LieMark } from '../parts/lie-marks.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';

/** The header cell of a node's row in a results table. Clicking it selects the node. */
export function RowName(props: {
  readonly member: Member;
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
        aria-pressed={screen.pressed.value === member.id}
        onClick={() => screen.press(member.id)}
      >
        <span class={`dot ${member.look}`} style={{ '--reign': reignVar(member.tint) }} />
        <span class="clip">{member.name}</span>
        {props.isLeader && <Crown class="small" reign={member.tint} />}
        {member.lie !== null && <LieMark />}
        {props.children}
      </button>
    </th>
  );
}
