import { findManifest } from '@quorate/shared/manifest';
import { NodeIdSchema } from '@quorate/shared/wire';
import * as v from 'valibot';
import { maxVoters } from '../api/limits.js';
import type { ObservedMembership, ObservedRun } from './observed-run.js';

/**
 * Returns a run's current membership as reported by its leader. Any server can forge that report, so the
 * initial voters are returned if it is malformed or the protocol does not support membership changes.
 */
export function getRunMembership(
  run: { readonly protocol: string; readonly voters: readonly string[] } | null,
  observed: ObservedRun | null,
): ObservedMembership {
  const initial = { voters: run?.voters ?? [], incoming: [], learners: [] };
  if (observed === null || findManifest(run?.protocol ?? '')?.voters.canChange !== true) return initial;
  const reported = observed.membership(initial.voters);
  const { voters, incoming, learners } = reported;
  const isValid =
    Math.max(voters.length, incoming.length) <= maxVoters &&
    [voters, incoming, learners].every(areDistinctNodeIds);
  return isValid ? reported : initial;
}

function areDistinctNodeIds(ids: readonly string[]): boolean {
  return new Set(ids).size === ids.length && ids.every((id) => v.is(NodeIdSchema, id));
}
