import { getOwn, majority, type Observation } from '@quorate/shared/core';
import type { Member } from '../../model/membership/member.js';
import type { ProtocolSpecificText, Wording } from '../protocol-text.js';
import type { NodeStatus } from '../protocol-view.js';

/** The text that every consensus protocol must define. */
export type ConsensusText = ProtocolSpecificText &
  Required<Pick<ProtocolSpecificText, 'roles' | 'legend' | 'indices' | 'roleCard'>> & {
    readonly wording: Pick<Wording, 'epochLabel'>;
    /** The label of a node that has `yes` of the `needed` votes for a new epoch. */
    readonly electionStatus?: (role: string, epoch: number, yes: number, needed: number) => string;
  };

/** Describes a node by its epoch and role and, while it collects votes, by their count. */
export function describeVoter(text: ConsensusText, { node }: Member): NodeStatus {
  const { role = '', epoch = 0, votesNeeded }: Partial<Observation> = node?.observation ?? {};
  const name = getOwn(text.roles, role) ?? role;
  const tally = node?.observation ? countVotes(node.id, node.observation) : null;
  if (tally === null) return { number: epoch, isPending: false, role: name };
  const { yes, needed } = tally;
  const status = text.electionStatus?.(name, epoch, yes, needed) ?? `${name} · ${yes}/${needed}`;
  return { number: epoch, isPending: votesNeeded !== undefined, role: status };
}

/** Returns how many votes a node has and needs, or null if it collects none or needs two majorities. */
function countVotes(
  self: string,
  { votes, votesNeeded, voters, incoming }: Observation,
): { readonly yes: number; readonly needed: number } | null {
  if (votesNeeded !== undefined)
    return { yes: Object.values(votes ?? {}).filter((vote) => vote === 'yes').length, needed: votesNeeded };
  if (votes === undefined || voters === undefined || incoming !== undefined) return null;
  // A Raft candidate reports its own vote only once that is on disk.
  const yes = voters.filter((voter) => voter === self || votes[voter] === 'yes').length;
  return { yes, needed: majority(voters.length) };
}
