import { assert, type MessageDisplayInfo, type NodeId } from '@quorate/protocols/core';
import { type CapturedMessage, capture, hasSent, nameOf } from '../../../activities/quiz/set-up.js';
import type { Stage } from '../../../activities/stage/stage.js';

/** The paper's names for the kinds of message in the trace. */
const messageNames = {
  PrePrepare: 'PRE-PREPARE',
  Prepare: 'PREPARE',
  Commit: 'COMMIT',
  ViewChange: 'VIEW-CHANGE',
} as const;
type Kind = keyof typeof messageNames;

export type Message = {
  readonly type: (typeof messageNames)[Kind];
  /** The sender's name, or null if the learner's own node sent the message. */
  readonly from: string | null;
  readonly view: number;
  /** The sequence number and the digest, or null for a VIEW-CHANGE. */
  readonly request: { readonly sequence: number; readonly digest: string } | null;
};

/** An incoming message, the backup's state just before it arrived, and whether the backup then took the next step. */
export type PbftSituation = {
  readonly message: Message;
  readonly view: number;
  readonly primary: string;
  /** The last sequence number that the backup has executed. */
  readonly executed: number;
  /** The earlier messages with the same sequence number or, for a VIEW-CHANGE, the earlier ones of that type. */
  readonly log: readonly Message[];
  readonly answer: 'yes' | 'no';
};

/** For each kind of message, whether the learner's node took the step that the message can trigger. */
const hasAdvanced: { readonly [kind in Kind]: (captured: CapturedMessage) => boolean } = {
  PrePrepare: ({ after }) => hasSent(after, 'Prepare'),
  Prepare: ({ after }) => hasSent(after, 'Commit'),
  Commit: ({ after }) => after.some(({ type }) => type === 'delivery'),
  ViewChange: ({ after }) => hasSent(after, 'ViewChange'),
};

/** Calls `cause`, and runs until `to`, the learner's node, has handled a message from `from`. */
export async function captureMessage(
  stage: Stage,
  link: { readonly kind: Kind; readonly from: NodeId; readonly to: NodeId },
  cause: () => Promise<void> | void,
): Promise<PbftSituation> {
  const captured = await capture(stage, link, cause);
  const { epoch: view, leader, detail } = captured.stateBefore;
  const message = readMessage(captured.message, nameOf(stage, link.from));
  assert(message !== null && leader !== null, 'a backup in an active view must receive a protocol message');
  const earlier = captured.before.flatMap((event) => {
    if (event.type === 'delivered') return readMessage(event.info, nameOf(stage, event.from)) ?? [];
    // A multicast appears once for each receiver.
    return event.type === 'sent' && event.to === leader ? (readMessage(event.info, null) ?? []) : [];
  });
  const log = toLog(earlier.filter(({ request }) => request?.sequence === message.request?.sequence));
  // Letters are easier to compare than hashes.
  const digests = [...new Set([...log, message].map(({ request }) => request?.digest))];
  const abbreviate = ({ request, ...rest }: Message): Message => ({
    ...rest,
    request: request && { ...request, digest: 'ABCD'.charAt(digests.indexOf(request.digest)) },
  });
  return {
    message: abbreviate(message),
    view,
    primary: nameOf(stage, leader),
    executed: Number(detail['executed']),
    log: log.map(abbreviate),
    answer: hasAdvanced[link.kind](captured) ? 'yes' : 'no',
  };
}

/** Removes retransmitted copies, and sorts the messages by phase. */
function toLog(messages: readonly Message[]): readonly Message[] {
  const distinct = [...new Map(messages.map((each) => [JSON.stringify(each), each])).values()];
  return Object.values(messageNames).flatMap((type) => distinct.filter((each) => each.type === type));
}

/** Converts a traced message for display in a question. Returns null if the quiz never shows its kind. */
function readMessage(
  { kind, epoch: view, summary }: MessageDisplayInfo,
  from: string | null,
): Message | null {
  const type = Object.entries(messageNames).find(([each]) => each === kind)?.[1];
  if (type === undefined) return null;
  const request = {
    sequence: Number(summary['sequence']),
    digest: String(summary['digest']),
  };
  return { type, from, view, request: type === 'VIEW-CHANGE' ? null : request };
}
