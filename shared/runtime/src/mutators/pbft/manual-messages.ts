import { computeBatchDigest, computeViewChangeDigest } from '@quorate/protocols/pbft/digests.js';
import type {
  Batch,
  PbftMessage,
  ProposalBody,
  SignedViewChange,
  ViewChangeBody,
} from '@quorate/protocols/pbft/messages.js';
import { computeNewViewContents } from '@quorate/protocols/pbft/new-view.js';
import { getSortedSlots } from '@quorate/protocols/pbft/slots.js';
import type { PbftState } from '@quorate/protocols/pbft/state.js';
import { viewTimerName } from '@quorate/protocols/pbft/step.js';
import type { KnownRequest, ManualMessageBuilder, ManualMessageContext } from '../../faults/index.js';
import { describeEntry } from '../../store/index.js';
import { createOwnStatement } from './fake-statements.js';

/** Maximum number of pending requests that a player can choose from. */
const maxOfferedRequests = 16;

/** Builds the messages of a replica that is played by hand. */
export const pbftManualMessages: ManualMessageBuilder<PbftMessage> = {
  suspicionTimer: viewTimerName,

  listRequests(message, state) {
    const { waiting = [] } = (state as PbftState | undefined) ?? {};
    const batches: Batch[] = waiting.slice(0, maxOfferedRequests).map(({ request }) => [request]);
    if (message?.type === 'request') batches.push([message.request]);
    if (message?.type === 'prePrepare') batches.push(message.batch);
    return batches.flatMap(describeBatch);
  },

  create(phase, context) {
    const body = getProposal(context);
    switch (phase) {
      case 'PrePrepare':
        return createPrePrepare(context);
      case 'Prepare':
        return [{ type: 'prepare', prepare: createOwnStatement(context, 'prepare', body) }];
      case 'Commit':
        return [{ type: 'commit', ...body }];
      case 'ViewChange':
        return createViewChange(context);
      case 'NewView':
        return createNewView(context);
    }
  },

  isWithheld(message, { slot, holdsAll }) {
    const proposals = listProposals(message);
    if (holdsAll) return proposals.length > 0 || message.type === 'viewChange' || message.type === 'newView';
    return proposals.some(({ view, sequence }) => view === slot?.epoch && sequence === slot.sequence);
  },

  asksForRetransmission: (message, { epoch, sequence }) =>
    message.type === 'status' && message.view === epoch && message.open <= sequence,
};

function describeBatch(batch: Batch): readonly KnownRequest[] {
  const [first] = batch;
  if (first === undefined) return [];
  const [operation] = first.body.operations;
  const value = (operation && describeEntry(operation)?.text) ?? null;
  return [{ digest: computeBatchDigest(batch), client: first.signer, value, batch }];
}

function getProposal({ epoch: view, sequence, digest }: ManualMessageContext): ProposalBody {
  return { view, sequence, digest };
}

/** A PRE-PREPARE carries the client's signed request, which a replica cannot forge. */
function createPrePrepare(context: ManualMessageContext): readonly PbftMessage[] {
  if (context.request === undefined) return [];
  const prePrepare = createOwnStatement(context, 'pre-prepare', getProposal(context));
  return [{ type: 'prePrepare', prePrepare, batch: context.request.batch as Batch }];
}

function createViewChange(context: ManualMessageContext): readonly PbftMessage[] {
  const state = context.state as PbftState | undefined;
  const view = context.epoch;
  if (state === undefined || view === 0) return [];
  const prepared = getSortedSlots(state).flatMap((slot) =>
    slot.prepared !== null && slot.prepared.prePrepare.body.view < view ? slot.prepared : [],
  );
  return [
    { type: 'viewChange', viewChange: signViewChange({ view, stable: state.stable, prepared }, context) },
  ];
}

function signViewChange(body: ViewChangeBody, context: ManualMessageContext): SignedViewChange {
  const prepared = body.prepared.filter(
    ({ prePrepare }) => !context.hidesCertificate || prePrepare.body.sequence !== context.sequence,
  );
  return createOwnStatement(context, 'view-change', { ...body, prepared });
}

/**
 * Starts the view with the chosen request at the slot, once the node's correct code has a quorum of VIEW-CHANGEs. The
 * NEW-VIEW is valid if their certificates require that request, or leave the sequence number free.
 */
function createNewView(context: ManualMessageContext): readonly PbftMessage[] {
  const { self, epoch: view, sequence } = context;
  const record = (context.state as PbftState | undefined)?.newViewRecord;
  if (record?.newView.signer !== self || record.newView.body.view !== view) return [];
  const viewChanges = record.viewChanges.map((each) =>
    each.signer === self ? signViewChange(each.body, context) : each,
  );
  const newView = createOwnStatement(context, 'new-view', {
    view,
    viewChanges: viewChanges.map((each) => [each.signer, computeViewChangeDigest(each)] as const),
    prePrepares: computeNewViewContents(view, viewChanges).proposals.map((body) =>
      createOwnStatement(context, 'pre-prepare', body.sequence === sequence ? getProposal(context) : body),
    ),
  });
  return [
    ...viewChanges.map((viewChange): PbftMessage => ({ type: 'viewChange', viewChange })),
    { type: 'newView', newView },
    // It assigns a free sequence number, or supplies the request of which the NEW-VIEW has only the digest.
    ...createPrePrepare(context),
  ];
}

function listProposals(message: PbftMessage): readonly ProposalBody[] {
  switch (message.type) {
    case 'prePrepare':
      return [message.prePrepare.body];
    case 'prepare':
      return [message.prepare.body];
    case 'commit':
      return [message];
    case 'commitReport':
      return message.proposals;
    default:
      return [];
  }
}
