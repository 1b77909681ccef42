import type { NodeId } from '../../../core/index.js';
import {
  digestAnswersMax,
  digestRangesMax,
  digestStreamsMax,
  repairBytesMax,
  repairMessagesMax,
} from '../limits.js';
import {
  type Digest,
  type DigestPart,
  type Missed,
  type Repair,
  type StreamDigest,
  streamKey,
} from '../messages.js';
import { contains, lacksAny } from '../receipt/ranges.js';
import { findStream, hearOfLife, isForgotten, sortedStreams } from '../receipt/streams.js';
import type { Receipt } from '../state.js';
import { jittered, type OverlayStep, oneOf, send, setTimer, timers } from '../step.js';
import { isNeighbour } from './links.js';
import { forgetMissing } from './missing.js';
import { takeIn } from './push.js';
import { mayAnswer } from './quota.js';

export function setAntiEntropyTimer(step: OverlayStep): void {
  const { tree, options } = step.state;
  if (options.antiEntropyMs === 0) return;
  setTimer(step, timers.antiEntropy, jittered(tree.random, options.antiEntropyMs));
}

/** Sends a digest of the received messages to a random neighbour. */
export function onAntiEntropyTimeout(step: OverlayStep): void {
  const { tree } = step.state;
  setAntiEntropyTimer(step);
  const peer = oneOf(tree.random, [...tree.eager, ...tree.lazy]);
  if (peer !== null) sendDigest(step, peer);
}

/** Sends a digest of as many streams as fit, by default continuing after the previous digest. */
export function sendDigest(step: OverlayStep, to: NodeId, after = step.state.tree.digested.upTo): void {
  const { tree, receipt } = step.state;
  const digest = digestWithin(receipt, { after, upTo: null });
  tree.digested = { after, upTo: digest.upTo };
  send(step, to, { type: 'digest', ...digest, isReply: false });
}

/**
 * Builds a digest of the streams in the given range. It covers fewer if they do not all fit, but always at
 * least one.
 */
function digestWithin(receipt: Receipt, within: DigestPart): DigestPart & Pick<Digest, 'streams'> {
  const all = sortedStreams(receipt).filter(([key]) => isWithin(key, within));
  let rangeCount = 0;
  const end = all.findIndex(([, { ranges }], i) => {
    rangeCount += ranges.length;
    return i > 0 && (i >= digestStreamsMax || rangeCount > digestRangesMax);
  });
  const part = end < 0 ? all : all.slice(0, end);
  const upTo = end < 0 ? within.upTo : (part.at(-1)?.[0] ?? null);
  return { after: within.after, upTo, streams: part.map(([, stream]) => digestOf(stream)) };
}

function digestOf({ origin, incarnation, ranges }: StreamDigest): StreamDigest {
  return { origin, incarnation, ranges: ranges.map(([first, last]) => [first, last]) };
}

/**
 * Handles a digest: sends the messages that the peer lacks, and replies with a digest of the same range if
 * this node lacks any.
 */
export function onDigest(step: OverlayStep, from: NodeId, digest: Digest): void {
  const { tree, receipt } = step.state;
  if (!isNeighbour(tree, from) || !mayAnswer(step, from, 'digests', digestAnswersMax)) return;
  for (const stream of digest.streams) hearOfLife(receipt, stream);
  const theirs = new Map(digest.streams.map((stream) => [streamKey(stream), stream.ranges]));
  const missed: Missed[] = [];
  let bytes = 0;
  let more = false;
  for (const key of receipt.order) {
    const stored = receipt.stored[key];
    if (stored === undefined) continue;
    const { message } = stored;
    const stream = streamKey(message);
    if (!isWithin(stream, digest) || contains(theirs.get(stream) ?? [], message.sequence)) continue;
    more = missed.length >= repairMessagesMax || bytes + message.payload.length > repairBytesMax;
    if (more) break;
    missed.push({ message, round: stored.round });
    bytes += message.payload.length;
  }
  if (missed.length > 0) send(step, from, { type: 'repair', messages: missed, more });
  if (digest.isReply || !lacksOf(step, digest)) return;
  send(step, from, { type: 'digest', ...digestWithin(receipt, digest), isReply: true });
}

function isWithin(key: string, { after, upTo }: DigestPart): boolean {
  return (after === null || key > after) && (upTo === null || key <= upTo);
}

function lacksOf({ state }: OverlayStep, { streams }: Digest): boolean {
  return streams.some((stream) => {
    if (isForgotten(state.receipt, stream)) return false;
    return lacksAny(findStream(state.receipt, stream)?.ranges ?? [], stream.ranges);
  });
}

/**
 * Delivers recovered messages and pushes them along the tree, because nodes downstream have probably missed
 * them too.
 */
export function onRepair(step: OverlayStep, from: NodeId, { messages, more }: Repair): void {
  let taken = false;
  for (const { message, round } of messages) {
    if (!takeIn(step, from, { message, round, isRepair: true })) continue;
    forgetMissing(step.state.tree, message);
    taken = true;
  }
  // Request the rest of the same range. If nothing was new, that request has already been made.
  if (more && taken) sendDigest(step, from, step.state.tree.digested.after);
}
