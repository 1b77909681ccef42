import {
  type Epoch,
  evictOldest,
  type NodeId,
  nextInt,
  pickRandom,
  type RandomState,
} from '@quorate/protocols/core';
import { computeBatchDigest } from '@quorate/protocols/pbft/digests.js';
import {
  type Batch,
  type Digest,
  nullRequestBatch,
  type PbftMessage,
  type PrePrepareMessage,
  type ProposalBody,
  type ReplyMessage,
} from '@quorate/protocols/pbft/messages.js';
import type { PbftState } from '@quorate/protocols/pbft/state.js';
import type { MessageMutator, MutationContext, MutationKind } from '../../faults/index.js';
import { describeEntry } from '../../store/index.js';
import { haveDifferentValues } from '../values.js';
import { createForgedStatement, createOwnStatement, randomDigest } from './fake-statements.js';
import { pbftManualMessages } from './manual-messages.js';
import { mutateNewView, mutateViewChange, rememberMessageForFakeViewChange } from './mutate-views.js';

/** The message mutator that Byzantine nodes use to corrupt PBFT messages. */
export const pbftMutator: Required<Omit<MessageMutator<PbftMessage>, 'isCopyAltered'>> = {
  equivocate: (message, context) => mutate(message, 'reorder', context),
  recordProposal,
  findProposer,
  impersonate,
  corrupt: mutate,
  manual: pbftManualMessages,
};

function findProposer(message: PbftMessage, voters: readonly NodeId[]): NodeId | null {
  const primaryOf = (view: Epoch): NodeId | null => voters[view % voters.length] ?? null;
  switch (message.type) {
    case 'prePrepare':
      return primaryOf(message.prePrepare.body.view);
    case 'prepare':
      return primaryOf(message.prepare.body.view);
    case 'commit':
      return primaryOf(message.view);
    default:
      return null;
  }
}

function recordProposal(message: PbftMessage, context: MutationContext<PbftMessage>): void {
  rememberMessageForFakeViewChange(message, context);
  rememberRequest(message, context);
  const { reorderedDigests } = context;
  const note = (body: ProposalBody, other: Digest): void => {
    const key = orderKey(body);
    if (reorderedDigests.has(key)) return;
    reorderedDigests.set(key, other);
    evictOldest(reorderedDigests, maxRememberedProposals);
  };
  if (message.type === 'prePrepare') {
    if (isHeldBack(message)) context.savedMessages.set(heldKey(message.prePrepare.body), message);
    note(message.prePrepare.body, computeBatchDigest(conflictingBatch(message, context)));
  }
  // Every replica recomputes a NEW-VIEW's pre-prepares, so they cannot be equivocated. Voting for another
  // digest would only stall some replicas.
  if (message.type === 'newView')
    for (const { body } of message.newView.body.prePrepares) note(body, body.digest);
}

/** The keys under which a Byzantine replica saves the first write requests of two different clients. */
const requestKeys = ['first request', 'second request'];

function listSavedRequests({ savedMessages }: MutationContext<PbftMessage>): Batch {
  return requestKeys.flatMap((key) => {
    const saved = savedMessages.get(key);
    return saved?.type === 'request' ? [saved.request] : [];
  });
}

function rememberRequest(message: PbftMessage, context: MutationContext<PbftMessage>): void {
  if (message.type !== 'request') return;
  const key = requestKeys.find((each) => !context.savedMessages.has(each));
  const isNewClient = listSavedRequests(context).every(({ signer }) => signer !== message.request.signer);
  if (key !== undefined && isNewClient && hasWrite([message.request]))
    context.savedMessages.set(key, message);
}

/**
 * Returns another client's request to propose in place of the run's first write. At later sequence numbers, a saved
 * request may already have been executed.
 */
function findRivalRequest(
  { batch, prePrepare }: PrePrepareMessage,
  context: MutationContext<PbftMessage>,
): Batch[number] | undefined {
  if (prePrepare.body.sequence !== 1 || !hasWrite(batch)) return undefined;
  return listSavedRequests(context).find((saved) => batch.every(({ signer }) => signer !== saved.signer));
}

/**
 * Returns the latest request before a proposal that has another value, in a run without batches. It comes from the
 * replica's log, so colluders find the same one.
 */
function findEarlierRequest(
  { batch, prePrepare }: PrePrepareMessage,
  { state, isUnbatched }: MutationContext<PbftMessage>,
): Batch[number] | undefined {
  const [operation] = batch[0]?.body.operations ?? [];
  if (isUnbatched !== true || operation === undefined) return undefined;
  return Object.values((state as PbftState | undefined)?.slots ?? {})
    .filter(({ sequence }) => sequence < prePrepare.body.sequence)
    .flatMap((slot) => slot.learned?.batch ?? slot.batch ?? [])
    .findLast(({ body }) => body.operations.some((each) => haveDifferentValues(operation, each)));
}

/** Returns a map key that identifies a proposal by its view, sequence number and digest. */
function orderKey({ view, sequence, digest }: ProposalBody): string {
  return `${view}/${sequence}/${digest}`;
}

/** Maximum number of proposals for which a Byzantine replica remembers a conflicting digest. */
const maxRememberedProposals = 1_024;

/**
 * Builds the second, conflicting batch that an equivocating primary proposes for a sequence number. The
 * primary cannot forge client signatures, so it omits, swaps, reorders, postpones or duplicates real requests.
 */
function conflictingBatch(message: PrePrepareMessage, context: MutationContext<PbftMessage>): Batch {
  const { savedMessages, isColluding } = context;
  const { batch, prePrepare } = message;
  const rival = findRivalRequest(message, context) ?? findEarlierRequest(message, context);
  if (rival !== undefined) return [rival];
  // Colluders may have joined or restarted at different times, so they cannot rely on saved messages. They
  // replace a batch with the null request, and skip invalid operations so that the first conflict is about a
  // user's command.
  if (isColluding === true) return hasWrite(batch) ? nullRequestBatch : batch;
  if (context.isUnbatched === true) return nullRequestBatch;
  if (batch.length > 1) return [...batch].reverse();
  if (isHeldBack(message)) return nullRequestBatch;
  const { view, sequence } = prePrepare.body;
  const before = savedMessages.get(heldKey({ view, sequence: sequence - 1 }));
  return [...batch, ...(before?.type === 'prePrepare' ? before.batch : batch)];
}

function hasWrite(batch: Batch): boolean {
  return batch.some(({ body }) => body.operations.some((operation) => describeEntry(operation) !== null));
}

/**
 * Returns whether an equivocating primary postpones this batch in order to swap it with the next one. It does
 * so for one-request batches at odd sequence numbers.
 */
function isHeldBack({ batch, prePrepare }: PrePrepareMessage): boolean {
  return batch.length === 1 && prePrepare.body.sequence % 2 === 1;
}

function heldKey({ view, sequence }: Pick<ProposalBody, 'view' | 'sequence'>): string {
  return `held back ${view}/${sequence}`;
}

function mutate(
  message: PbftMessage,
  mutation: MutationKind | 'reorder',
  context: MutationContext<PbftMessage>,
): PbftMessage | null {
  switch (message.type) {
    case 'prePrepare':
      return mutatePrePrepare(message, mutation, context);
    case 'prepare': {
      const { signer, body } = message.prepare;
      const changed = signer === context.self ? mutateProposalBody(body, mutation, context) : null;
      return changed === null
        ? null
        : { type: 'prepare', prepare: createOwnStatement(context, 'prepare', changed) };
    }
    case 'commit': {
      const { view, sequence, digest } = message;
      const changed = mutateProposalBody({ view, sequence, digest }, mutation, context);
      return changed === null ? null : { type: 'commit', ...changed };
    }
    case 'commitReport':
      return {
        ...message,
        proposals: message.proposals.map((body) => mutateProposalBody(body, mutation, context) ?? body),
      };
    case 'viewChange':
      return mutation === 'omit' ? mutateViewChange(message, context) : null;
    case 'newView':
      return mutation === 'omit' ? mutateNewView(message, context) : null;
    case 'checkpoint': {
      if (mutation !== 'alter-state') return null;
      const mutated = message.checkpoints.map(({ signer, body, ...rest }) =>
        signer === context.self
          ? createOwnStatement(context, 'checkpoint', { ...body, digest: randomDigest(context.random) })
          : { signer, body, ...rest },
      );
      return { type: 'checkpoint', checkpoints: mutated };
    }
    case 'reply':
      return mutation === 'alter-result' ? mutateReply(message, context.random) : null;
    default:
      return null;
  }
}

function mutatePrePrepare(
  message: PrePrepareMessage,
  mutation: MutationKind | 'reorder',
  context: MutationContext<PbftMessage>,
): PbftMessage | null {
  const { prePrepare } = message;
  if (prePrepare.signer !== context.self) return null;
  if (mutation !== 'reorder') {
    const changed = mutateProposalBody(prePrepare.body, mutation, context);
    return changed === null
      ? null
      : { ...message, prePrepare: createOwnStatement(context, 'pre-prepare', changed) };
  }
  const batch = conflictingBatch(message, context);
  const body = { ...prePrepare.body, digest: computeBatchDigest(batch) };
  if (context.reorderedDigests.get(orderKey(prePrepare.body)) === prePrepare.body.digest) return null;
  return { type: 'prePrepare', prePrepare: createOwnStatement(context, 'pre-prepare', body), batch };
}

function mutateProposalBody(
  body: ProposalBody,
  mutation: MutationKind | 'reorder',
  context: MutationContext<PbftMessage>,
): ProposalBody | null {
  const { random, reorderedDigests } = context;
  switch (mutation) {
    case 'reorder': {
      const digest = reorderedDigests.get(orderKey(body));
      return digest === undefined || digest === body.digest ? null : { ...body, digest };
    }
    case 'alter-digest':
      return { ...body, digest: randomDigest(random) };
    case 'alter-sequence':
      return { ...body, sequence: Math.max(1, body.sequence + nextInt(random, -3, 3)) };
    default:
      return null;
  }
}

function mutateReply(message: ReplyMessage, random: RandomState): PbftMessage {
  const results = message.results.map(({ at, result }) => ({ at, result: corruptBytes(result, random) }));
  return { ...message, results };
}

/** Returns a copy of `bytes` with one random bit flipped. */
function corruptBytes(bytes: Uint8Array, random: RandomState): Uint8Array {
  const other = bytes.slice();
  const at = other.length === 0 ? 0 : nextInt(random, 0, other.length - 1);
  other[at] = (other[at] ?? 0) ^ pickRandom(random, [1, 2, 4, 8]);
  return other;
}

function impersonate(message: PbftMessage, as: NodeId): PbftMessage | null {
  switch (message.type) {
    case 'prePrepare':
      return { ...message, prePrepare: createForgedStatement(as, 'pre-prepare', message.prePrepare.body) };
    case 'prepare':
      return { ...message, prepare: createForgedStatement(as, 'prepare', message.prepare.body) };
    case 'viewChange':
      return { ...message, viewChange: createForgedStatement(as, 'view-change', message.viewChange.body) };
    case 'checkpoint':
      return {
        ...message,
        checkpoints: message.checkpoints.map(({ body }) => createForgedStatement(as, 'checkpoint', body)),
      };
    default:
      return null;
  }
}
