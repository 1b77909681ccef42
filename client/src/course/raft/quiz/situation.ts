import {
  getEpochAtIndex,
  type MessageDisplayInfo,
  type NodeId,
  type Observation,
} from '@quorate/protocols/core';
import { capture, nameOf, readReply, studentNodeId } from '../../../activities/quiz/set-up.js';
import type { Stage } from '../../../activities/stage/stage.js';

/** A log entry. Its value is null for the no-op entry of a new leader. */
export type Entry = { readonly index: number; readonly term: number; readonly value: string | null };

type Request = {
  readonly kind: 'RequestVote' | 'AppendEntries';
  readonly term: number;
  /** The candidate's last entry for RequestVote, or the entry before the new ones for AppendEntries. */
  readonly last: { readonly index: number; readonly term: number };
  readonly entries: readonly Entry[];
};

/** A request, the state of the learner's node just before it arrived, and that node's reply. */
export type RaftSituation = {
  readonly from: string;
  readonly request: Request;
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly currentTerm: number;
  readonly votedFor: string | null;
  /** The most recent entries of the log. */
  readonly log: readonly Entry[];
  readonly answer: 'yes' | 'no';
};

/** Maximum number of log entries included in a question. */
const maxShownEntries = 8;

/**
 * Calls `cause` to trigger a RequestVote or AppendEntries, and runs the cluster until the learner's node has
 * replied. Returns the request, the node's prior state and its reply.
 */
export async function captureRequest(
  stage: Stage,
  kind: Request['kind'],
  from: NodeId,
  cause?: () => Promise<void> | void,
): Promise<RaftSituation> {
  const captured = await capture(stage, { kind, from, to: studentNodeId }, cause);
  const { epoch, role, lastIndex, detail } = captured.stateBefore;
  const count = Math.min(maxShownEntries, lastIndex);
  return {
    from: nameOf(stage, from),
    request: readRequest(stage, kind, captured.message),
    role: role === 'leader' || role === 'candidate' ? role : 'follower',
    currentTerm: epoch,
    votedFor: typeof detail['votedFor'] === 'string' ? nameOf(stage, detail['votedFor']) : null,
    log: readEntries(stage, captured.stateBefore, lastIndex - count, count),
    answer: readReply(captured),
  };
}

function readRequest(stage: Stage, kind: Request['kind'], message: MessageDisplayInfo): Request {
  const { epoch: term, summary } = message;
  if (kind === 'RequestVote') {
    const last = { index: Number(summary['lastLogIndex']), term: Number(summary['lastLogTerm']) };
    return { kind, term, last, entries: [] };
  }
  const last = { index: Number(summary['prevLogIndex']), term: Number(summary['prevLogTerm']) };
  // A leader creates entries only in its own term, and the cases capture only its newest ones.
  const entries = readEntries(stage, { logEpochs: [[last.index + 1, term]] }, last.index, message.entries);
  return { kind, term, last, entries };
}

/**
 * Returns `count` entries of a log, starting after index `after`. Their values are looked up in the trace.
 */
function readEntries(
  stage: Stage,
  log: Pick<Observation, 'logEpochs'>,
  after: number,
  count: number,
): readonly Entry[] {
  const reported = stage.events().flatMap((event) => (event.type === 'entryText' ? event.entries : []));
  return Array.from({ length: count }, (_, i) => {
    const index = after + 1 + i;
    const term = getEpochAtIndex(log, index);
    const value = reported.find((entry) => entry[0] === index && entry[1] === term)?.[3] ?? null;
    return { index, term, value };
  });
}
