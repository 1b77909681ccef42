import { hasChangedQuorum, readRuleChanges } from '@quorate/protocols/core';
import type { GroupActivity } from '../../../api/groups.js';
import type { RunEntry } from './document.js';
import { getAssignedVoterCount } from './spares.js';

/**
 * Returns whether a group's run has other rules than those that the teacher has locked: the activity's under its own
 * protocol, and the standard ones under any other. A changed quorum is locked together with its number of voters.
 */
export function breaksRuleLock(
  activity: GroupActivity | undefined,
  { protocol, options, servers, voters }: RunEntry,
): boolean {
  if (activity?.kind !== 'protocol' || !activity.locksRules) return false;
  const locked = protocol === activity.protocol ? activity.options : {};
  const count = getAssignedVoterCount(activity);
  return (
    JSON.stringify(readRuleChanges(options)) !== JSON.stringify(readRuleChanges(locked)) ||
    (hasChangedQuorum(locked) && (voters.length !== count || servers.length !== count))
  );
}
