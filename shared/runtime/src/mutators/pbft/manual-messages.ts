import { computeBatchDigest } from '@quorate/protocols/pbft/digests.js';
import type { PbftMessage, ProposalBody } from '@quorate/protocols/pbft/messages.js';
import type { ManualMessageBuilder } from '../../faults/index.js';
import { createOwnStatement } from './fake-statements.js';

/** Builds the messages of a replica that is played by hand. Each of its batches holds one request. */
export const pbftManualMessages: ManualMessageBuilder<PbftMessage> = {
  getRequestDigest: (message) => (message.type === 'request' ? computeBatchDigest([message.request]) : null),

  create(self, phase, { epoch: view, sequence, digest }, received) {
    const body: ProposalBody = { view, sequence, digest };
    switch (phase) {
      case 'PrePrepare': {
        // A PRE-PREPARE carries the client's signed request, which a replica cannot forge.
        if (received?.type !== 'request') return null;
        const prePrepare = createOwnStatement({ self }, 'pre-prepare', body);
        return { type: 'prePrepare', prePrepare, batch: [received.request] };
      }
      case 'Prepare':
        return { type: 'prepare', prepare: createOwnStatement({ self }, 'prepare', body) };
      case 'Commit':
        return { type: 'commit', ...body };
    }
  },

  concernsSlot: (message, slot) =>
    listProposals(message).some(({ view, sequence }) => view === slot.epoch && sequence === slot.sequence),

  asksForRetransmission: (message, { epoch, sequence }) =>
    message.type === 'status' && message.view === epoch && message.open <= sequence,
};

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
