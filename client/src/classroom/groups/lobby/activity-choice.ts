import { signal } from '@preact/signals';
import type { GroupActivity } from '../../../api/types.js';
import { chooseProtocol, getChosenOptions } from '../../../workbench/setup/protocol-choice.js';

const chosen = signal<GroupActivity>({ kind: 'lab', id: 'crash-raft' });

/** Returns the activity that this tab has selected. A protocol has the same options as for the whole class. */
export function getChosenActivity(groupSize?: number): GroupActivity {
  const activity = chosen.value;
  return activity.kind === 'protocol'
    ? { ...activity, options: getChosenOptions(activity.protocol, groupSize) }
    : activity;
}

export function chooseActivity(activity: GroupActivity): void {
  chosen.value = activity;
  if (activity.kind === 'protocol') chooseProtocol(activity.protocol);
}

/** Returns a string that identifies an activity in a form. */
export function getActivityKey(activity: GroupActivity): string {
  return `${activity.kind}/${activity.kind === 'protocol' ? activity.protocol : activity.id}`;
}
