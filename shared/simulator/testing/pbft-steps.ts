/* Reads facts off a PBFT replica's step for the oracle of its reasons, without the protocol's own predicates. */

import {
  byzantineFaultsTolerated,
  byzantineQuorumSize,
  isRuleDisabled,
  type NodeId,
} from '@quorate/protocols/core';
import { computeViewChangeDigest } from '@quorate/protocols/pbft/digests.js';
import type { PbftMessage, ProposalBody } from '@quorate/protocols/pbft/messages.js';
import type { PbftState } from '@quorate/protocols/pbft/state.js';
import type { ObservedStep } from './reasons.js';

export type Step = ObservedStep<PbftState, PbftMessage>;
type MessageType = PbftMessage['type'];

export const is = <Type extends MessageType>(
  message: PbftMessage | undefined,
  ...types: Type[]
): message is Extract<PbftMessage, { type: Type }> => types.some((type) => type === message?.type);

const quorumAt = ({ group, options }: PbftState): number =>
  options.quorumSize || byzantineQuorumSize(group.replicas.length);
export const quorumOf = ({ before }: Step): number => quorumAt(before);
/** Returns f + 1, the smallest number of replicas that includes a correct one. */
export const witnessesOf = ({ before }: Step): number =>
  byzantineFaultsTolerated(before.group.replicas.length) + 1;
export const primaryOf = ({ before: { group } }: Step, view: number): NodeId | undefined =>
  group.replicas[view % group.replicas.length];
export const isPrefix = (short: string | null, digest: string | undefined): boolean =>
  short === digest?.slice(0, 8);
export const sends = ({ sent }: Step, type: MessageType): boolean => sent.some((each) => each.type === type);
export const notes = ({ effects }: Step, code: string): boolean =>
  effects.some((each) => each.type === 'note' && each.code === code);

/** Returns the signer, view, sequence number and digest of the delivered message, as far as it has them. */
export function readMessage({
  message,
  from,
}: Step): Partial<ProposalBody> & { readonly signer?: NodeId | undefined } {
  if (is(message, 'commit')) return { ...message, signer: from };
  if (is(message, 'prePrepare')) return { ...message.prePrepare.body, signer: message.prePrepare.signer };
  if (is(message, 'prepare')) return { ...message.prepare.body, signer: message.prepare.signer };
  if (is(message, 'viewChange'))
    return { view: message.viewChange.body.view, signer: message.viewChange.signer };
  if (is(message, 'newView')) return { view: message.newView.body.view, signer: message.newView.signer };
  return is(message, 'request') ? { signer: message.request.signer } : {};
}

/** Returns the proposal that the replica has accepted in the view in which it is voting. */
export function acceptedAt(state: PbftState, sequence = 0): ProposalBody | undefined {
  const body = state.slots[sequence]?.accepted?.body;
  return state.isActive && body?.view === state.view ? body : undefined;
}

export const isPreparedAt = (state: PbftState, sequence = 0): boolean =>
  state.isActive && state.slots[sequence]?.prepared?.prePrepare.body.view === state.view;

export function listVotes(state: PbftState, phase: 'prepare' | 'commit', sequence = 0) {
  const { prepares = {}, commits = {} } = state.slots[sequence] ?? {};
  return new Map<NodeId | undefined, Omit<ProposalBody, 'sequence'>>(
    phase === 'commit'
      ? Object.entries(commits)
      : Object.entries(prepares).map(([id, { body }]) => [id, body]),
  );
}

/** Counts the votes for the accepted proposal. In the prepare phase, that includes the PRE-PREPARE. */
export function countVotes(state: PbftState, phase: 'prepare' | 'commit', sequence = 0): number {
  const accepted = acceptedAt(state, sequence);
  const matching = [...listVotes(state, phase, sequence).values()].filter(
    ({ view, digest }) => view === accepted?.view && digest === accepted.digest,
  );
  return matching.length + Number(phase === 'prepare');
}

export const isCommittedAt = (state: PbftState, sequence = 0): boolean =>
  isPreparedAt(state, sequence) &&
  state.slots[sequence]?.isPreparedDurable === true &&
  (countVotes(state, 'commit', sequence) >= quorumAt(state) || isRuleDisabled(state, 'commit-phase'));

export const knowsOutcome = (state: PbftState, sequence = 0): boolean =>
  isCommittedAt(state, sequence) ||
  Boolean(state.slots[sequence]?.learned ?? state.slots[sequence]?.executedProposal);

/** Returns whether the step delivered a vote of this phase that raised the count for the accepted proposal by one. */
export function addsVote(step: Step, phase: 'prepare' | 'commit'): boolean {
  const { sequence } = readMessage(step);
  return (
    is(step.message, phase) &&
    countVotes(step.after, phase, sequence) === countVotes(step.before, phase, sequence) + 1
  );
}

/** Returns the latest view that each replica has asked for. */
export const listAskedViews = ({ viewChanges }: PbftState): readonly number[] =>
  Object.values(viewChanges).map(({ latest }) => latest.body.view);

/** Returns the digest that the VIEW-CHANGEs cited by a delivered NEW-VIEW report from the highest view, if any. */
export function findReportedDigest(
  { message, before, from = '' }: Step,
  sequence: number,
): string | undefined {
  if (!is(message, 'newView')) return undefined;
  const { view, viewChanges } = message.newView.body;
  const known = [
    ...(before.viewChangesBySender[from] ?? []),
    ...Object.values(before.viewChanges).flatMap(({ latest, earlier }) =>
      earlier ? [latest, earlier] : latest,
    ),
  ];
  return viewChanges
    .flatMap(
      ([signer, digest]) =>
        known.find(
          (each) =>
            each.signer === signer && each.body.view === view && computeViewChangeDigest(each) === digest,
        )?.body.prepared ?? [],
    )
    .map(({ prePrepare }) => prePrepare.body)
    .filter((body) => body.sequence === sequence)
    .sort((a, b) => b.view - a.view)[0]?.digest;
}
