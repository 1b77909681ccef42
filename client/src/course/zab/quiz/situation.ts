import { assert, getEpochAtIndex, type NodeId } from '@quorate/protocols/core';
import { formatZxid } from '@quorate/protocols/zab';
import { capture, hasSent, nameOf } from '../../../activities/quiz/set-up.js';
import type { Stage } from '../../../activities/stage/stage.js';

/* A zxid is written as `(epoch, counter)`, such as `(2, 5)`. */

/** A NEWEPOCH message, the follower's state just before it arrived, and whether the follower accepted it. */
export type EpochSituation = {
  readonly from: string;
  readonly epoch: number;
  readonly acceptedEpoch: number;
  readonly lastZxid: string;
  readonly answer: 'yes' | 'no';
};

/** A PROPOSAL, the follower's state just before it arrived, and whether the follower acknowledged it. */
export type ProposalSituation = EpochSituation & {
  readonly zxid: string;
  readonly isLastCommitted: boolean;
};

const modes = ['diff', 'trunc', 'snap'] as const;

/** A follower's last zxid, the leader's log, and how the leader synchronized the follower. */
export type SynchronizationSituation = {
  readonly from: string;
  readonly epoch: number;
  readonly lastZxid: string;
  /** The zxids of the transactions that the leader has not compacted. */
  readonly log: readonly string[];
  readonly answer: (typeof modes)[number];
};

/**
 * An ACK for the leader's last proposal, the nodes that had already acknowledged it, and whether the leader
 * then committed it.
 */
export type AckSituation = {
  readonly from: string;
  readonly epoch: number;
  readonly zxid: string;
  readonly ackedBy: readonly string[];
  readonly answer: 'yes' | 'no';
};

/** Calls `cause`, and runs until `to`, the learner's node, has handled a message from `from`. */
type Capturer<Situation> = (
  stage: Stage,
  link: { readonly from: NodeId; readonly to: NodeId },
  cause: () => Promise<void> | void,
) => Promise<Situation>;

export const captureNewEpoch: Capturer<EpochSituation> = async (stage, link, cause) => {
  const { message, stateBefore, after } = await capture(stage, { ...link, kind: 'LeaderInfo' }, cause);
  return {
    from: nameOf(stage, link.from),
    epoch: message.epoch,
    acceptedEpoch: stateBefore.epoch,
    lastZxid: String(stateBefore.detail['lastZxid']),
    answer: hasSent(after, 'AckEpoch') ? 'yes' : 'no',
  };
};

export const captureProposal: Capturer<ProposalSituation> = async (stage, link, cause) => {
  const { message, stateBefore, after } = await capture(stage, { ...link, kind: 'Propose' }, cause);
  return {
    from: nameOf(stage, link.from),
    epoch: message.epoch,
    zxid: String(message.summary['zxid']),
    acceptedEpoch: stateBefore.epoch,
    lastZxid: String(stateBefore.detail['lastZxid']),
    isLastCommitted: stateBefore.commitIndex === stateBefore.lastIndex,
    answer: hasSent(after, 'Ack') ? 'yes' : 'no',
  };
};

export const captureEpochAck: Capturer<SynchronizationSituation> = async (stage, link, cause) => {
  const { message, stateBefore, after } = await capture(stage, { ...link, kind: 'AckEpoch' }, cause);
  const { epoch, firstIndex, lastIndex } = stateBefore;
  const note = after.find((event) => event.type === 'note' && event.code === 'synchronizes');
  const answer = modes.find((mode) => note?.type === 'note' && note.data['mode'] === mode.toUpperCase());
  assert(answer !== undefined, 'the leader must synchronize the follower');
  const indexes = Array.from({ length: lastIndex - firstIndex + 1 }, (_, i) => firstIndex + i);
  return {
    from: nameOf(stage, link.from),
    epoch,
    lastZxid: String(message.summary['last']),
    log: indexes.map((index) => findZxid(stage, getEpochAtIndex(stateBefore, index), index)),
    answer,
  };
};

export const captureAck: Capturer<AckSituation> = async (stage, link, cause) => {
  const { stateBefore, after } = await capture(stage, { ...link, kind: 'Ack' }, cause);
  const { epoch, lastIndex, detail, progress = {} } = stateBefore;
  return {
    from: nameOf(stage, link.from),
    epoch,
    zxid: String(detail['lastZxid']),
    ackedBy: Object.entries(progress).flatMap(([node, { match }]) =>
      match === lastIndex ? nameOf(stage, node) : [],
    ),
    answer: hasSent(after, 'Commit') ? 'yes' : 'no',
  };
};

/** Returns the zxid at a log index, by counting from the first proposal of its epoch. */
function findZxid(stage: Stage, epoch: number, index: number): string {
  const first = stage
    .events()
    .find(
      (event) =>
        event.type === 'sent' &&
        event.info.summary['zxid'] === formatZxid({ epoch, counter: 1 }) &&
        event.info.kind === 'Propose',
    );
  assert(first?.type === 'sent', 'every transaction in the log has been proposed');
  return formatZxid({ epoch, counter: index - Number(first.info.summary['index']) + 1 });
}
