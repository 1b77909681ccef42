import { assert, type MessageDisplayInfo, type NodeId } from '@quorate/protocols/core';
import { capture, type Link, nameOf, readReply, studentNodeId } from '../../../activities/quiz/set-up.js';
import type { Stage } from '../../../activities/stage/stage.js';

/** Returns the value that a node proposes. Each node proposes a different value. */
export type ProposedValues = (node: NodeId) => string;

type Proposal = { readonly ballot: number; readonly value: string };

/** A Prepare or Accept message, the acceptor's state just before it arrived, and the acceptor's reply. */
export type AcceptorSituation = {
  readonly from: string;
  readonly ballot: number;
  /** The proposed value, or null for a Prepare message. */
  readonly value: string | null;
  /** The highest ballot that the acceptor has promised, or 0 if none. */
  readonly promised: number;
  readonly accepted: Proposal | null;
  readonly answer: 'yes' | 'no';
};

const choices = ['own', 'first', 'second'] as const;

/** A proposer's quorum of promises, and the value that it then proposed. */
export type ProposerSituation = {
  readonly ballot: number;
  /** The accepted proposals that the two other nodes reported in their promises. */
  readonly reports: readonly (Proposal & { readonly from: string })[];
  /** The possible answers: the proposer's own value, and the values in the first and second of `reports`. */
  readonly values: { readonly [choice in (typeof choices)[number]]: string };
  readonly answer: (typeof choices)[number];
};

/**
 * Calls `cause` to trigger a Prepare or Accept message, and runs the cluster until the learner's node has
 * replied. Returns the message, the node's prior state and its reply.
 */
export async function captureRequest(
  stage: Stage,
  link: Omit<Link, 'to'>,
  valueFor: ProposedValues,
  cause: () => Promise<void> | void,
): Promise<AcceptorSituation> {
  const captured = await capture(stage, { ...link, to: studentNodeId }, cause);
  const { promised, accepted, acceptedValue } = captured.stateBefore.detail;
  return {
    from: nameOf(stage, link.from),
    ballot: captured.message.epoch,
    value: readValue(captured.message, valueFor),
    promised: Number(promised),
    accepted: acceptedValue === undefined ? null : { ballot: Number(accepted), value: String(acceptedValue) },
    answer: readReply(captured),
  };
}

/** Reads the promises that the learner's node has received, and the value that it has proposed. */
export function readProposal(stage: Stage, valueFor: ProposedValues): ProposerSituation {
  const reports = stage.events().flatMap((event) => {
    if (event.type !== 'delivered' || event.node !== studentNodeId || event.info.kind !== 'Promise')
      return [];
    const value = readValue(event.info, valueFor);
    const ballot = Number(event.info.summary['accepted']);
    return value === null ? [] : { from: nameOf(stage, event.from), ballot, value };
  });
  // Sort by name, so that the order does not reveal the answer.
  const [first, second] = reports.sort((one, other) => one.from.localeCompare(other.from));
  assert(first !== undefined && second !== undefined, 'two promises must report a value');
  const values = { own: valueFor(studentNodeId), first: first.value, second: second.value };
  // A proposer's own acceptor is the first to accept its proposal.
  const { accepted, acceptedValue } = stage.observe(studentNodeId)?.detail ?? {};
  const answer = choices.find((choice) => values[choice] === acceptedValue);
  assert(answer !== undefined, "the learner's node must have proposed a value");
  return { ballot: Number(accepted), reports, values, answer };
}

/**
 * Returns the value that a message carries, or null if it has none. The trace records only which node first
 * proposed the value, so the value is looked up with `valueFor`.
 */
function readValue({ summary: { by } }: MessageDisplayInfo, valueFor: ProposedValues): string | null {
  return typeof by === 'string' ? valueFor(by) : null;
}
