import type { NodeId } from '../../core/index.js';
import {
  maxBroadcastsPerRepair,
  maxBytesPerRepair,
  maxDigestRepliesPerWindow,
  maxRangesPerDigest,
  maxStreamsPerDigest,
} from '../limits.js';
import {
  type AntiEntropyDigest,
  type AntiEntropyRepairMessage,
  type DigestKeyRange,
  getStreamKey,
  type MissedMessage,
  type StreamDigest,
} from '../messages.js';
import { isMissingIntegersOfOtherSet, rangesContain } from '../receipt/ranges.js';
import {
  findStream,
  getSortedStreams,
  isIncarnationTooOld,
  recordSenderIncarnation,
} from '../receipt/streams.js';
import type { MessageStore } from '../state.js';
import {
  addJitter,
  gossipTimerNames,
  type OverlayStepContext,
  pickRandomOrNull,
  send,
  setTimer,
} from '../step.js';
import { isNeighbour, tryConsumeReplyQuota } from './links.js';
import { stopTrackingMissingMessage } from './missing.js';
import { deliverAndForward } from './push.js';

export function setAntiEntropyTimer(step: OverlayStepContext): void {
  const { tree, options } = step.state;
  if (options.antiEntropyMs === 0) return;
  setTimer(step, gossipTimerNames.antiEntropy, addJitter(tree.random, options.antiEntropyMs));
}

/** Sends a digest of the received messages to a random neighbour. */
export function onAntiEntropyTimeout(step: OverlayStepContext): void {
  const { tree } = step.state;
  setAntiEntropyTimer(step);
  const peer = pickRandomOrNull(tree.random, [...tree.eager, ...tree.lazy]);
  if (peer !== null) sendDigest(step, peer);
}

/**
 * Sends a peer a digest of the received messages. If there are too many senders for one digest, each call
 * covers the next group of senders.
 */
export function sendDigest(
  step: OverlayStepContext,
  to: NodeId,
  after = step.state.tree.lastDigestRange.upTo,
): void {
  const { tree, store } = step.state;
  const digest = digestWithin(store, { after, upTo: null });
  tree.lastDigestRange = { after, upTo: digest.upTo };
  send(step, to, { type: 'digest', ...digest, isReply: false });
}

/**
 * Builds a digest of the messages received from the senders in the given key range. If they do not all fit,
 * it covers only the first senders, and always at least one.
 */
function digestWithin(
  store: MessageStore,
  within: DigestKeyRange,
): DigestKeyRange & Pick<AntiEntropyDigest, 'streams'> {
  const all = getSortedStreams(store).filter(([key]) => isWithin(key, within));
  let rangeCount = 0;
  const end = all.findIndex(([, { ranges }], i) => {
    rangeCount += ranges.length;
    return i > 0 && (i >= maxStreamsPerDigest || rangeCount > maxRangesPerDigest);
  });
  const part = end < 0 ? all : all.slice(0, end);
  const upTo = end < 0 ? within.upTo : (part.at(-1)?.[0] ?? null);
  return { after: within.after, upTo, streams: part.map(([, stream]) => digestOf(stream)) };
}

function digestOf({ origin, originIncarnation, ranges }: StreamDigest): StreamDigest {
  return { origin, originIncarnation, ranges: ranges.map(([first, last]) => [first, last]) };
}

/**
 * Handles a digest: sends the messages that the peer lacks, and replies with a digest of the same range if
 * this node lacks any.
 */
export function onDigest(step: OverlayStepContext, from: NodeId, digest: AntiEntropyDigest): void {
  const { tree, store } = step.state;
  if (!isNeighbour(tree, from) || !tryConsumeReplyQuota(step, from, 'digests', maxDigestRepliesPerWindow))
    return;
  for (const stream of digest.streams) recordSenderIncarnation(store, stream);
  const theirs = new Map(digest.streams.map((stream) => [getStreamKey(stream), stream.ranges]));
  const missed: MissedMessage[] = [];
  let bytes = 0;
  let more = false;
  for (const key of store.order) {
    const stored = store.stored[key];
    if (stored === undefined) continue;
    const { message } = stored;
    const stream = getStreamKey(message);
    if (!isWithin(stream, digest) || rangesContain(theirs.get(stream) ?? [], message.sequence)) continue;
    more = missed.length >= maxBroadcastsPerRepair || bytes + message.payload.length > maxBytesPerRepair;
    if (more) break;
    missed.push({ message, round: stored.round });
    bytes += message.payload.length;
  }
  if (missed.length > 0) send(step, from, { type: 'repair', messages: missed, more });
  if (digest.isReply || !isMissingAnyOf(step, digest)) return;
  send(step, from, { type: 'digest', ...digestWithin(store, digest), isReply: true });
}

function isWithin(key: string, { after, upTo }: DigestKeyRange): boolean {
  return (after === null || key > after) && (upTo === null || key <= upTo);
}

function isMissingAnyOf({ state }: OverlayStepContext, { streams }: AntiEntropyDigest): boolean {
  return streams.some((stream) => {
    if (isIncarnationTooOld(state.store, stream)) return false;
    return isMissingIntegersOfOtherSet(findStream(state.store, stream)?.ranges ?? [], stream.ranges);
  });
}

/**
 * Delivers recovered messages and pushes them along the tree, because nodes downstream have probably missed
 * them too.
 */
export function onRepairMessage(
  step: OverlayStepContext,
  from: NodeId,
  { messages, more }: AntiEntropyRepairMessage,
): void {
  let taken = false;
  for (const { message, round } of messages) {
    if (!deliverAndForward(step, from, { message, round, isRepair: true })) continue;
    stopTrackingMissingMessage(step.state.tree, message);
    taken = true;
  }
  // Request the rest of the same range. If nothing was new, that request has already been made.
  if (more && taken) sendDigest(step, from, step.state.tree.lastDigestRange.after);
}
