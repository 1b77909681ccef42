import { majority, readRuleChanges } from '@quorate/protocols/core';
import { getBallotOwner } from '@quorate/protocols/paxos';
import { isTyped } from '../../cluster/state/narration/command-entry.js';
import { listCurrentStates } from '../../cluster/state/narration/current-state.js';
import type { Claim, ExplainedClaim } from '../claim.js';
import { describeCommand } from '../common/log/author.js';
import { describeMinority, describeMissingQuorum } from '../common/quorum.js';
import type { Episode, NarratedRun, Progress } from '../protocol-view.js';
import {
  getPaxosNodeState,
  isSamePaxosValue,
  type PaxosNodeState,
  type ReportedPaxosValue,
  toRequest,
} from './ballots.js';

/** Describes the chosen value, or the progress towards one. */
export function describePaxos(given: NarratedRun, episode: Episode): Progress {
  const { narration } = given.state;
  const states = new Map(
    [...narration.nodeTable].flatMap(([node, { observation }]) =>
      observation ? [[node, getPaxosNodeState(observation)]] : [],
    ),
  );
  // A node that only proposes does not count towards a quorum.
  const voters = given.quorum.voters.filter((node) => states.get(node)?.isAcceptor !== false);
  const [needed = given.quorum.needed] = voters.flatMap((node) => states.get(node)?.quorum ?? []);
  const { options } = given.status;
  const promisesNeeded = readRuleChanges(options).quorumSizes.phase1QuorumSize ?? majority(voters.length);
  // Unless a proposer is past phase 1, a decision takes the quorums of both phases.
  const isInPhase2 = listCurrentStates(narration).some(([, { role }]) => role === 'proposing');
  const run = {
    ...given,
    quorum: { voters, needed: isInPhase2 ? needed : Math.max(promisesNeeded, needed) },
  };
  const acceptors = voters.flatMap(
    (node) => (narration.nodeTable.get(node)?.kind === 'up' && states.get(node)) || [],
  );
  const accepted = acceptors.flatMap((each) => each.accepted ?? []).sort((a, b) => b.ballot - a.ballot);
  const [chosen] = [...states.values()].flatMap((each) => each.chosen ?? []);
  if (chosen !== undefined) {
    // An acceptor that is down keeps its acceptance on disk, and a majority has accepted even if their reports are late.
    const holders = voters.flatMap((node) => states.get(node)?.accepted?.value ?? []);
    const votes = Math.max(needed, holders.filter((each) => isSamePaxosValue(each, chosen)).length);
    const value = chosen.text;
    const tally = { count: votes, of: voters.length };
    return {
      stage: 'decided',
      text: describeCommand('chosen', run, { ...toRequest(chosen), text: value }),
      why: [
        explainContest(run, episode, chosen, acceptors) ?? { kind: 'majority-accepted', value, ...tally },
      ],
    };
  }
  const blocked = describeMissingQuorum(run, episode, episode.ownCommand);
  if (blocked !== null) return blocked;
  const proposers = listCurrentStates(narration)
    .filter(([, { role }]) => role === 'preparing' || role === 'proposing')
    .sort(([, a], [, b]) => b.epoch - a.epoch)
    .map(([node]) => node);
  const [proposer, preempted] = proposers.filter((node) => !episode.withholding.includes(node));
  if (proposer !== undefined)
    return (
      describeMinority(run, proposer) ?? {
        stage: 'working',
        ...describeBallot(run, acceptors, proposer, preempted),
      }
    );
  const text = { kind: 'nothing-chosen' } as const;
  if (proposers.length > 0) return { stage: 'blocked', text, why: [{ kind: 'silent-proposer' }] };
  return accepted[0] === undefined
    ? { stage: 'idle', text, why: [{ kind: 'any-may-propose' }] }
    : {
        stage: 'idle',
        text: { kind: 'accepted', value: accepted[0].value.text },
        why: [{ kind: 'no-proposer' }],
      };
}

/** Says what became of the highest ballot of another proposer. Returns null if that is unknown, or there was none. */
function explainContest(
  { state: { narration }, status }: NarratedRun,
  { withholding }: Episode,
  chosen: ReportedPaxosValue,
  acceptors: readonly PaxosNodeState[],
): Claim | null {
  const value = chosen.text;
  const won = narration.events.find((event) => event.kind === 'chosen')?.epoch;
  if (won === undefined) return null;
  const findRival = (ballot: number): string | undefined =>
    status.voters.find((node) => node !== chosen.by && node === getBallotOwner(ballot, status.voters));
  const highest = Math.max(won, ...acceptors.map(({ promised }) => promised));
  const rival = findRival(highest);
  if (rival !== undefined) {
    // A silent node's ballot was never sent.
    if (withholding.includes(rival)) return null;
    const hasAdopted = narration.events.some(
      (each) =>
        each.kind === 'proposes' && each.epoch === highest && each.isBound && each.value === chosen.text,
    );
    if (hasAdopted) return { kind: isTyped(toRequest(chosen)) ? 'inherited' : 'adopted', value, node: rival };
    return highest > won ? { kind: 'too-late', value, node: rival, epoch: highest } : null;
  }
  // A lower ballot may have failed for another reason, such as a crash.
  const refused = Math.max(
    ...narration.notes.flatMap(({ data }) => (data['promised'] === won ? Number(data['ballot']) : [])),
  );
  const loser = highest === won && refused > 0 ? findRival(refused) : undefined;
  return loser === undefined || isTyped(toRequest(chosen))
    ? null
    : { kind: 'outbid', value, node: chosen.by, epoch: won, other: loser, otherEpoch: refused };
}

/** Describes a proposer's ballot. The running `acceptors` reject the lower ballot of the `preempted` one. */
function describeBallot(
  { state: { narration }, quorum }: NarratedRun,
  acceptors: readonly PaxosNodeState[],
  node: string,
  preempted: string | undefined,
): ExplainedClaim {
  const of = quorum.voters.length;
  const { role, epoch: ballot = 0 } = narration.nodeTable.get(node)?.observation ?? {};
  const proposal = narration.events.findLast(
    (event) => event.kind === 'proposes' && event.node === node && event.epoch === ballot,
  );
  if (role !== 'proposing') {
    const count = acceptors.filter(({ promised }) => promised === ballot).length;
    return {
      text: preempted ? { kind: 'prepares-higher', node, other: preempted } : { kind: 'prepares', node },
      why: [{ kind: 'promised', count, of, epoch: ballot }],
    };
  }
  const count = acceptors.filter(({ accepted }) => accepted?.ballot === ballot).length;
  const why = [{ kind: 'acceptances', count, needed: quorum.needed, of }] as const;
  // Only the proposer's trace has the value, and its summary may arrive first.
  if (proposal?.kind !== 'proposes') return { text: { kind: 'sends-accept', node }, why };
  const { value } = proposal;
  return proposal.isBound
    ? { text: { kind: 'must-propose', node, value }, why: [{ kind: 'may-be-chosen', value, count, of }] }
    : { text: { kind: 'proposes', node, value }, why };
}
