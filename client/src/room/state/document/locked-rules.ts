import { countQuorumMembers, hasChangedQuorum, readRuleChanges } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { GroupActivity } from '../../../api/groups.js';
import type { RunEntry } from './document.js';
import { getAssignedVoterCount } from './spares.js';

/**
 * Returns whether a group's run has other rules than those that the teacher has locked: the activity's under its own
 * protocol, and the standard ones under any other. A changed quorum is locked together with its number of voters,
 * and with how many of them count towards it.
 */
export function breaksRuleLock(
  activity: GroupActivity | undefined,
  { protocol, options, servers, voters }: RunEntry,
): boolean {
  if (activity?.kind !== 'protocol' || !activity.locksRules) return false;
  const locked = protocol === activity.protocol ? activity.options : {};
  if (JSON.stringify(readRuleChanges(options)) !== JSON.stringify(readRuleChanges(locked))) return true;
  const [manifest, count] = [findManifest(protocol), getAssignedVoterCount(activity)];
  if (manifest === null || !hasChangedQuorum(locked)) return false;
  return (
    voters.length !== count ||
    servers.length !== count ||
    countQuorumMembers(manifest, count, options) !== countQuorumMembers(manifest, count, locked)
  );
}
