import { maxGroups, type TabGroupAssignment } from '../../api/plan-groups.js';
import type { TabInfo } from '../../api/types.js';
import { groupChoice } from '../../screens/lobby/group-choice.js';
import { groupText } from '../../stores/text.js';
import { groupsText } from './text.js';
import './group-choice.css';

const watches = 'watches';

/** A drop-down with which the host assigns a tab to a group before a run starts. */
export function GroupSelect(props: { readonly tab: TabInfo; readonly plan: TabGroupAssignment }) {
  const text = groupsText.value;
  const { tab, plan } = props;
  const at = plan.groups.findIndex((members) => members.includes(tab.id));
  const { length } = plan.groups;
  return (
    <select
      class="button group-select"
      aria-label={text.groupOf(tab.name)}
      value={at < 0 ? watches : String(at)}
      onChange={({ currentTarget: { value } }) =>
        groupChoice.move(plan, tab.id, value === watches ? null : Number(value))
      }
    >
      {plan.groups.map((_, i) => (
        <option key={i} value={String(i)}>
          {groupText.value.name(i + 1)}
        </option>
      ))}
      {length < maxGroups && <option value={String(length)}>{text.newGroup}</option>}
      <option value={watches}>{text.watches}</option>
    </select>
  );
}
