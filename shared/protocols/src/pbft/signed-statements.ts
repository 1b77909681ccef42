import { byzantineQuorumSize, type Signed } from '../core/index.js';
import type { PbftMessage, SignedViewChange } from './messages.js';
import { maxBatchRequests } from './messages.js';

/** Returns the parts of a message to sign and verify, including nested ones, outermost first. */
export function getSignedStatements(message: PbftMessage): readonly Signed<unknown>[] {
  switch (message.type) {
    case 'request':
      return [message.request];
    case 'prePrepare':
      return [message.prePrepare, ...message.batch];
    case 'prepare':
      return [message.prepare];
    case 'checkpoint':
      return message.checkpoints;
    case 'viewChange':
      return viewChangeParts(message.viewChange);
    case 'newView':
      return [message.newView, ...message.newView.body.prePrepares];
    case 'state':
      return message.checkpoint.proof;
    case 'batch':
    case 'commit':
    case 'commitReport':
    case 'reply':
    case 'status':
    case 'fetch':
      return [];
  }
}

function viewChangeParts(viewChange: SignedViewChange): readonly Signed<unknown>[] {
  const { stable, prepared } = viewChange.body;
  const certified = prepared.flatMap(({ prePrepare, prepares }) => [prePrepare, ...prepares]);
  return [viewChange, ...stable.proof, ...certified];
}

/**
 * Returns the maximum number of signatures that one valid message can contain. The worst case is either a
 * VIEW-CHANGE full of certificates or a full batch of signed requests.
 */
export function computeMaxSignaturesPerMessage(
  voters: number,
  { window, quorumSize }: { readonly window: number; readonly quorumSize?: number },
): number {
  return 1 + Math.max((quorumSize || byzantineQuorumSize(voters)) * (window + 1), maxBatchRequests);
}
