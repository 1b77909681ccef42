import { findManifest } from '@quorate/shared/manifest';
import { maxVoters } from '../../api/limits.js';
import type { ObservedMembership, ObservedRun } from './observed-run.js';

/**
 * Returns a run's current membership as reported by its leader. Any server can forge that report, so the
 * voters that the document implies are returned if it is malformed, if it lists a node that is not one of the run's servers, or if
 * the protocol does not support membership changes.
 */
export function getRunMembership(
  run: {
    readonly protocol: string;
    readonly voters: readonly string[];
    readonly servers: readonly string[];
    readonly retired?: readonly string[];
  } | null,
  observed: ObservedRun | null,
): ObservedMembership {
  const { servers = [], retired = [] } = run ?? {};
  const assumed =
    retired.length === 0 ? (run?.voters ?? []) : servers.filter((node) => !retired.includes(node));
  const initial = { voters: assumed, incoming: [], learners: [] };
  if (observed === null || findManifest(run?.protocol ?? '')?.voters.canChange !== true) return initial;
  const reported = observed.membership(initial.voters);
  const { voters, incoming, learners } = reported;
  const areDistinctServers = (ids: readonly string[]): boolean =>
    new Set(ids).size === ids.length && ids.every((id) => run?.servers.includes(id));
  const isValid =
    voters.length > 0 &&
    Math.max(voters.length, incoming.length) <= maxVoters &&
    [voters, incoming, learners].every(areDistinctServers);
  return isValid ? reported : initial;
}
