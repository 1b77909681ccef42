import type { NodeId } from '@quorate/shared/core';
import { findManifest } from '@quorate/shared/manifest';
import { QuorateError } from '../api/error.js';
import { findVoterSetWithoutMajority } from '../api/majorities.js';
import type { ObservedRun, ReportedLogPosition } from './observed-run.js';

/**
 * Chooses the survivor with the most up-to-date log as the `source` of an unsafe recovery. `survivors` are the
 * voters of the new run, starting with the source.
 *
 * Throws `unsupported` if the protocol cannot change its voters, `majority-present` if no recovery is needed,
 * and `unreachable` if no surviving log is known.
 */
export function chooseRecoverySource(
  { protocol, voters }: { readonly protocol: string; readonly voters: readonly NodeId[] },
  observed: ObservedRun | null,
  survives: (node: NodeId) => boolean,
): { readonly source: ReportedLogPosition; readonly survivors: readonly NodeId[] } {
  const limits = findManifest(protocol)?.voters;
  if (limits?.canChange !== true)
    throw new QuorateError(
      'unsupported',
      'This protocol cannot change its voters. Stop the run and start a new one.',
    );
  const members = observed?.membership(voters) ?? { voters, incoming: [], learners: [] };
  if (findVoterSetWithoutMajority(members, survives) === null) {
    throw new QuorateError(
      'majority-present',
      'A majority of the voters is present, so no recovery is needed.',
    );
  }
  // Any node that has the log may have the best copy, including learners.
  const holders = [...members.voters, ...members.incoming, ...members.learners].filter(survives);
  const source = observed?.mostAdvanced(holders) ?? null;
  if (source === null) throw new QuorateError('unreachable', 'No surviving voter has a known log.');
  const survivors = [...new Set([source.node, ...holders])].slice(0, limits.max);
  return { source, survivors };
}
