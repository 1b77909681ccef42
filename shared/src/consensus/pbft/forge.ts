import {
  type Forgery,
  forgetOldest,
  type LiarContext,
  type Lie,
  type NodeId,
  nextInt,
  otherBytes,
  type RandomState,
  type Reign,
  type Word,
} from '../../core/index.js';
import { writtenIn } from '../../store/index.js';
import { batchDigest } from './digests.js';
import { forgeNewView, forgeViewChange, learnForViews } from './forge-views.js';
import { anyDigest, own, unsigned } from './made-up.js';
import {
  type Batch,
  type Digest,
  nullBatch,
  type PbftMessage,
  type PrePrepareMessage,
  type ProposalBody,
  type ReplyMessage,
} from './messages.js';

/** The message mutator that Byzantine nodes use to corrupt PBFT messages. */
export const forgery: Forgery<PbftMessage> = { wordOf, learn, forge, agree, impersonate };

function wordOf(message: PbftMessage, voters: readonly NodeId[]): Word {
  const leaderOf = (view: Reign): NodeId | null => voters[view % voters.length] ?? null;
  switch (message.type) {
    case 'prePrepare':
      return { kind: 'proposal', leader: leaderOf(message.prePrepare.body.view) };
    case 'prepare':
      return { kind: 'vote', leader: leaderOf(message.prepare.body.view) };
    case 'commit':
      return { kind: 'vote', leader: leaderOf(message.view) };
    case 'viewChange':
      return { kind: 'view-change', leader: leaderOf(message.viewChange.body.view) };
    case 'newView':
      return { kind: 'new-view', leader: leaderOf(message.newView.body.view) };
    case 'checkpoint':
      return { kind: 'checkpoint', leader: null };
    case 'reply':
    case 'readReply':
      return { kind: 'reply', leader: null };
    default:
      return { kind: 'other', leader: null };
  }
}

function learn(message: PbftMessage, context: LiarContext<PbftMessage>): void {
  learnForViews(message, context);
  const { otherOrders } = context;
  const note = (body: ProposalBody, other: Digest): void => {
    const key = orderKey(body);
    if (otherOrders.has(key)) return;
    otherOrders.set(key, other);
    forgetOldest(otherOrders, ordersMax);
  };
  if (message.type === 'prePrepare') {
    if (isHeldBack(message)) context.kept.set(heldKey(message.prePrepare.body), message);
    note(message.prePrepare.body, batchDigest(inOtherOrder(message, context)));
  }
  // Every replica recomputes a NEW-VIEW's pre-prepares, so they cannot be equivocated. Voting for another
  // digest would only stall some replicas.
  if (message.type === 'newView')
    for (const { body } of message.newView.body.prePrepares) note(body, body.digest);
}

/** Returns the key of a proposal in the table of conflicting digests. The key includes the view. */
function orderKey({ view, sequence, digest }: ProposalBody): string {
  return `${view}/${sequence}/${digest}`;
}

/** Maximum number of proposals for which a Byzantine replica remembers a conflicting digest. */
const ordersMax = 1_024;

/**
 * Builds the conflicting batch that an equivocating primary sends, using only real requests signed by their
 * clients. A batch of several requests is reversed. Of two consecutive single requests, the first is
 * postponed until after the second. A single request that follows a larger batch is duplicated.
 */
function inOtherOrder(message: PrePrepareMessage, { kept, isColluding }: LiarContext<PbftMessage>): Batch {
  const { batch, prePrepare } = message;
  // Colluders may have joined or restarted at different times, so they cannot rely on earlier proposals. They
  // replace a batch with the null request, and skip session maintenance so that the first conflict is about a
  // user's command.
  if (isColluding === true) return hasWrite(batch) ? nullBatch : batch;
  if (batch.length > 1) return [...batch].reverse();
  if (isHeldBack(message)) return nullBatch;
  const { view, sequence } = prePrepare.body;
  const before = kept.get(heldKey({ view, sequence: sequence - 1 }));
  return [...batch, ...(before?.type === 'prePrepare' ? before.batch : batch)];
}

function hasWrite(batch: Batch): boolean {
  return batch.some(({ body }) => body.operations.some((operation) => writtenIn(operation) !== null));
}

/** Returns whether an equivocating primary postpones this request: a single request at an odd sequence number. */
function isHeldBack({ batch, prePrepare }: PrePrepareMessage): boolean {
  return batch.length === 1 && prePrepare.body.sequence % 2 === 1;
}

function heldKey({ view, sequence }: Pick<ProposalBody, 'view' | 'sequence'>): string {
  return `held back ${view}/${sequence}`;
}

function forge(message: PbftMessage, lie: Lie, context: LiarContext<PbftMessage>): PbftMessage | null {
  switch (message.type) {
    case 'prePrepare':
      return forgeProposal(message, lie, context);
    case 'prepare': {
      const { signer, body } = message.prepare;
      const changed = signer === context.self ? changedProposal(body, lie, context) : null;
      return changed === null ? null : { type: 'prepare', prepare: own(context, 'prepare', changed) };
    }
    case 'commit': {
      const { view, sequence, digest } = message;
      const changed = changedProposal({ view, sequence, digest }, lie, context);
      return changed === null ? null : { type: 'commit', ...changed };
    }
    case 'viewChange':
      return lie === 'left-out' ? forgeViewChange(message, context) : null;
    case 'newView':
      return lie === 'left-out' ? forgeNewView(message, context) : null;
    case 'checkpoint': {
      if (lie !== 'other-state') return null;
      const lies = message.checkpoints.map(({ signer, body, ...rest }) =>
        signer === context.self
          ? own(context, 'checkpoint', { ...body, digest: anyDigest(context.random) })
          : { signer, body, ...rest },
      );
      return { type: 'checkpoint', checkpoints: lies };
    }
    case 'reply':
      return lie === 'other-result' ? forgeReply(message, context.random) : null;
    case 'readReply':
      return lie === 'other-result'
        ? { ...message, result: otherBytes(message.result, context.random) }
        : null;
    default:
      return null;
  }
}

function forgeProposal(
  message: PrePrepareMessage,
  lie: Lie,
  context: LiarContext<PbftMessage>,
): PbftMessage | null {
  const { prePrepare } = message;
  if (prePrepare.signer !== context.self) return null;
  if (lie !== 'other-order') {
    const changed = changedProposal(prePrepare.body, lie, context);
    return changed === null ? null : { ...message, prePrepare: own(context, 'pre-prepare', changed) };
  }
  const batch = inOtherOrder(message, context);
  const body = { ...prePrepare.body, digest: batchDigest(batch) };
  if (context.otherOrders.get(orderKey(prePrepare.body)) === prePrepare.body.digest) return null;
  return { type: 'prePrepare', prePrepare: own(context, 'pre-prepare', body), batch };
}

function changedProposal(
  body: ProposalBody,
  lie: Lie,
  context: LiarContext<PbftMessage>,
): ProposalBody | null {
  const { random, otherOrders } = context;
  switch (lie) {
    case 'other-order': {
      const digest = otherOrders.get(orderKey(body));
      return digest === undefined || digest === body.digest ? null : { ...body, digest };
    }
    case 'other-digest':
      return { ...body, digest: anyDigest(random) };
    case 'other-sequence':
      return { ...body, sequence: Math.max(1, body.sequence + nextInt(random, -3, 3)) };
    default:
      return null;
  }
}

function forgeReply(message: ReplyMessage, random: RandomState): PbftMessage {
  const results = message.results.map(({ at, result }) => ({ at, result: otherBytes(result, random) }));
  return { ...message, results };
}

/**
 * Returns a PREPARE and a COMMIT for any proposal seen in a PRE-PREPARE or PREPARE, without validating it.
 */
function agree(message: PbftMessage, context: LiarContext<PbftMessage>): readonly PbftMessage[] {
  const body =
    message.type === 'prePrepare'
      ? message.prePrepare.body
      : message.type === 'prepare'
        ? message.prepare.body
        : null;
  if (body === null) return [];
  return [
    { type: 'prepare', prepare: own(context, 'prepare', body) },
    { type: 'commit', ...body },
  ];
}

function impersonate(message: PbftMessage, as: NodeId): PbftMessage | null {
  switch (message.type) {
    case 'prePrepare':
      return { ...message, prePrepare: unsigned(as, 'pre-prepare', message.prePrepare.body) };
    case 'prepare':
      return { ...message, prepare: unsigned(as, 'prepare', message.prepare.body) };
    case 'viewChange':
      return { ...message, viewChange: unsigned(as, 'view-change', message.viewChange.body) };
    case 'checkpoint':
      return {
        ...message,
        checkpoints: message.checkpoints.map(({ body }) => unsigned(as, 'checkpoint', body)),
      };
    default:
      return null;
  }
}
